/** The simple panel of the event stream view: an account's balance, and how far each read model has got. */
import type { StreamPicture } from '../../../nodes/events/view';
import { NodeName } from '../rows/node-name';
import styles from './event-stream.module.css';
import type { Reader } from './text';

/** The balance as the sum of the events above it, and the nodes that keep a copy of it. */
export function BalancePanel({
  streamData: { state, lastVersion, events },
  readers,
}: {
  streamData: StreamPicture;
  readers: readonly Reader[];
}) {
  return (
    <section className={styles.balancePanel} aria-label="State at this version">
      <p>
        Balance = sum of {state.version === lastVersion ? 'all' : 'the first'} {state.version} events
        <strong>
          {events.find(({ version }) => version === state.version)?.balance ??
            state.fields.find(({ name }) => name === 'balance')?.value}
        </strong>
      </p>
      <ul aria-label="Progress of the read models">
        {readers.map(({ id, version }) => (
          <li key={id}>
            <NodeName id={id} /> has read {version}
          </li>
        ))}
      </ul>
    </section>
  );
}
