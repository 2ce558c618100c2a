/** The legend of the diagram: a popover that explains the marks for messages, links and cards. */
import type { ReactNode } from 'react';
import { standInRoleOf } from '../../../scenario/cards/stands-for';
import { MessageMark, type MarkName } from '../../../ui/message-mark';
import { PopoverButton } from '../../state/loading/popover-button';
import { useLab } from '../../state/run/store';
import footerStyles from './footer.module.css';
import styles from './legend.module.css';

const MESSAGES: readonly (readonly [MarkName, string])[] = [
  ['request', 'request'],
  ['reply', 'response'],
  ['failure', 'error response'],
  ['refusal', 'rejection: the message bounces off the node'],
  ['probe', 'health check'],
  ['loss', 'message lost here'],
  ['timeout', 'timeout: the sender stopped waiting'],
];

/** Explains the marks of the canvas. It is always available. */
export function Legend() {
  const hasStandIns = useLab(({ spec }) => spec?.scenario.nodes.some(standInRoleOf));
  return (
    <PopoverButton
      title="Legend"
      below={{ className: styles.legend, align: 'end' }}
      button={
        <button type="button" className={footerStyles.legendButton}>
          Legend
        </button>
      }
    >
      {MESSAGES.map(([mark, text]) => (
        <p key={mark} className={styles.row}>
          <MessageMark mark={mark} />
          {text}
        </p>
      ))}
      <hr className={styles.rule} />
      <Row mark={<path d="M1 8h14" stroke="var(--link)" strokeWidth="1.5" />}>link, hardly used</Row>
      <Row mark={<path d="M1 8h14" stroke="var(--link)" strokeWidth="5" />}>link, about 100 msg/s</Row>
      <Row mark={<path d="M1 8h4m6 0h4M6 6l4 4m0-4-4 4" stroke="var(--you)" strokeWidth="2" />}>
        cut by you
      </Row>
      <hr className={styles.rule} />
      <Row
        mark={
          <>
            <rect x="1" y="5" width="6" height="6" rx="2" fill="var(--acc)" />
            <rect x="9.5" y="5.5" width="5" height="5" rx="1.5" fill="none" stroke="var(--link)" />
          </>
        }
      >
        on a card: slots, busy and free. Their tooltip says what they hold
      </Row>
      <Row mark={<rect x="4.5" y="4.5" width="7" height="7" fill="none" stroke="var(--acc)" />}>
        in the chart: a pending request
      </Row>
      <hr className={styles.rule} />
      <Row
        mark={
          <text x="8" y="12" textAnchor="middle" fontSize="9" fontWeight="700" fill="var(--ink)">
            ×50
          </text>
        }
      >
        a bundle of 50 messages in flight
      </Row>
      <Row mark={<path d="M1 8h14" stroke="var(--acc)" strokeWidth="4" />}>
        flow: too many messages to draw. The number is their rate, without responses and control messages such
        as polls
      </Row>
      {hasStandIns && (
        <Row
          mark={
            <rect
              x="1"
              y="3"
              width="14"
              height="10"
              rx="3"
              fill="none"
              stroke="var(--ink2)"
              strokeDasharray="1 2"
            />
          }
        >
          a managed service or a database driver: not one of your servers
        </Row>
      )}
    </PopoverButton>
  );
}

function Row({ mark, children }: { mark: ReactNode; children: ReactNode }) {
  return (
    <p className={styles.row}>
      <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
        {mark}
      </svg>
      {children}
    </p>
  );
}
