/** The detailed panel of the event stream view: the state that results from replaying the events. */
import type { StreamPicture } from '../../../nodes/events/view';
import { Button } from '../../../ui/button';
import { formatMoment } from '../../../drawing/text/format';
import { controller } from '../../state/run/controller';
import { NodeName } from '../rows/node-name';
import styles from './event-stream.module.css';
import { describeReplay, type Reader } from './text';

/** The state of the aggregate at the selected version, and the event that led to it. */
export function FoldedState({
  streamData,
  readers,
}: {
  streamData: StreamPicture;
  readers: readonly Reader[];
}) {
  const { state, stream, lastVersion, newestSchema } = streamData;
  const event = streamData.events.find(({ version }) => version === state.version);
  const atUs = state.atUs ?? -1;
  return (
    <section className={styles.state} tabIndex={0} aria-label="State at this version">
      <div className={styles.title}>
        <h3>
          {stream} at version {state.version}
          {state.version === lastVersion && ' (newest)'}
        </h3>
        <Button
          size="small"
          refusal={atUs < 0 ? 'This was before the start of the run.' : null}
          onClick={() => void controller.seek(atUs)}
        >
          {atUs < 0 ? 'Go to its moment' : `Go to ${formatMoment(atUs)}`}
        </Button>
      </div>
      <dl>
        {state.fields.map(({ name, value, before }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>
              {value}
              {before !== value && <span className={styles.previousValue}>was {before}</span>}
            </dd>
          </div>
        ))}
      </dl>
      <p>
        {describeReplay(state)}
        {event && ` Position ${event.position} in the store${formatOrigin(event.command)}.`}
      </p>
      {event && event.written !== '' && (
        <p>
          Written in schema {event.schema}: <code>{event.written}</code>. Upcast to schema {newestSchema}:{' '}
          <code>{event.text}</code>.
        </p>
      )}
      {readers.length > 0 && (
        <ul aria-label="Progress of the read models">
          {readers.map(({ id, version }) => (
            <li key={id}>
              <NodeName id={id} />{' '}
              {version === lastVersion ? 'up to date' : `at ${version} of ${lastVersion}`}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

function formatOrigin(command: number): string {
  return command > 0 ? `, by request ${command}` : '';
}
