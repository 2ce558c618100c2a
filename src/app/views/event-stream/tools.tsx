/** The toolbar of the event stream view. */
import { ChevronDown, ChevronUp, SkipForward } from 'lucide-react';
import type { StreamPicture } from '../../../nodes/events/view';
import { IconButton } from '../../../ui/button';
import { NumberInput } from '../../../ui/number-input';
import { DetailsSwitch } from '../rows/details-switch';
import styles from './event-stream.module.css';

/** The version or time of the requested state; null for the newest. */
export type StreamPosition = { version: number } | { us: number } | null;

/** Lets the user choose the stream and the version or time. */
export function Toolbar({
  streamData,
  at,
  isDetailed,
  onDetailed,
  onStream,
  onAt,
}: {
  streamData: StreamPicture;
  /** The selected version or time. */
  at: StreamPosition;
  isDetailed: boolean;
  onDetailed: (isOn: boolean) => void;
  onStream: (stream: string) => void;
  onAt: (at: StreamPosition) => void;
}) {
  const { version } = streamData.state;
  const asOf = at !== null && 'us' in at ? at.us / 1_000_000 : null;
  return (
    <div className={styles.tools}>
      <label>
        Events of
        <select
          aria-label="Stream"
          value={streamData.stream}
          onChange={({ target }) => {
            onStream(target.value);
          }}
        >
          {streamData.streams.map(({ id }) => (
            <option key={id} value={id}>
              {id}
            </option>
          ))}
        </select>
      </label>
      {(isDetailed || at !== null) && (
        <span className={styles.versionButtons}>
          <IconButton
            label="Previous version"
            size="small"
            icon={<ChevronUp size={14} />}
            refusal={version === 0 ? 'There is no event before the first.' : null}
            onClick={() => {
              onAt({ version: version - 1 });
            }}
          />
          <IconButton
            label="Next version"
            size="small"
            icon={<ChevronDown size={14} />}
            refusal={version >= streamData.lastVersion ? 'This is the newest version.' : null}
            onClick={() => {
              onAt({ version: version + 1 });
            }}
          />
          <IconButton
            label="Follow the newest"
            size="small"
            look={at === null ? 'chosen' : 'plain'}
            icon={<SkipForward size={14} />}
            onClick={() => {
              onAt(null);
            }}
          />
        </span>
      )}
      {isDetailed && (
        <label>
          As of
          <NumberInput
            unit="s"
            min={0}
            value={asOf}
            placeholder="now"
            onChange={(sec) => {
              onAt(sec === null ? null : { us: Math.round(sec * 1_000_000) });
            }}
          />
          s
        </label>
      )}
      <DetailsSwitch isOn={isDetailed} onChange={onDetailed} />
    </div>
  );
}
