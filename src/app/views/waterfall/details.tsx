/** The panel with the details of the selected call in the waterfall. */
import type { Hop, Journey } from '../../../protocol/messages';
import { Button } from '../../../ui/button';
import { formatMoment } from '../../../drawing/text/format';
import { controller } from '../../state/run/controller';
import { nodeButtonProps } from '../../diagram/canvas/node-button';
import { select } from '../../state/run/store';
import { WhyButton } from '../why-button';
import styles from './waterfall.module.css';
import { describeHop } from './describe';

/** Describes the call, with buttons that seek to its phases, and that select its message or its callee. */
export function CallDetails({
  hop,
  journey,
  onPin,
}: {
  hop: Hop;
  journey: Journey;
  /** Keeps this request in the view, so that seeking does not replace it. */
  onPin: (request: number) => void;
}) {
  const { to, sentUs, arrivedUs, answeredUs, endedUs, message } = hop;
  const goTo = async (us: number): Promise<void> => {
    onPin(journey.request);
    await controller.seek(us);
  };
  const phases = [
    ['Sent', sentUs],
    ['Arrives', arrivedUs],
    ['Response', answeredUs],
    ['Ends', endedUs],
  ] as const;
  return (
    <div className={styles.details} role="region" aria-label="The chosen call">
      <p>{describeHop(hop, journey)}.</p>
      <div className={styles.actions}>
        {phases.map(
          ([title, us]) =>
            us !== null && (
              <Button key={title} size="small" onClick={() => void goTo(us)}>
                {title} {formatMoment(us)}
              </Button>
            ),
        )}
        <Button
          size="small"
          onClick={() => {
            void goTo(sentUs).then(() => {
              select({ kind: 'message', ...message });
            });
          }}
        >
          Its message
        </Button>
        <Button size="small" {...nodeButtonProps(to)}>
          Select {to}
        </Button>
        <WhyButton
          ask={{ about: 'request', request: journey.request }}
          about={`Trace of request ${journey.request}`}
        />
      </div>
    </div>
  );
}
