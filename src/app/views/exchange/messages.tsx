/** Shows one HTTP request and its response. */
import type { ExchangeView } from '../../../nodes/display/view';
import { formatMoment } from '../../../drawing/text/format';
import { announceOnMount } from '../../../ui/announce';
import { findBearerToken } from './draft';
import styles from './exchange.module.css';
import { toneOf } from './tone';

const NO_RESPONSE_TEXT = {
  'under way': 'The request is in flight. The response comes while the run plays.',
  'no answer': 'No response came.',
};

/** One exchange in wire format. The response comes first, because it is what the user is waiting for. */
export function Messages({ exchange, isTyped }: { exchange: ExchangeView; isTyped: boolean }) {
  const { atUs, request, response, status } = exchange;
  const [first, ...rest] = response.split('\n');
  const token = findBearerToken(request);
  return (
    <>
      <div role="status" ref={announceOnMount} aria-label="Response">
        {typeof status === 'string' ? (
          <p data-tone={toneOf(exchange)}>{NO_RESPONSE_TEXT[status]}</p>
        ) : (
          <pre className={styles.rawMessage}>
            <b data-tone={toneOf(exchange)}>{first}</b>
            {`\n${rest.join('\n')}`}
          </pre>
        )}
      </div>
      <h3>
        {isTyped ? 'Your request' : 'The request'}, sent at {formatMoment(atUs)}
      </h3>
      <pre className={styles.rawMessage}>{request}</pre>
      {token && (
        <p>
          Its token says <code>{token.claims}</code>
        </p>
      )}
    </>
  );
}
