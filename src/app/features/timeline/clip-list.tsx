/** Lists all clips (inputs on the timeline), including those that others cover, for moving, muting and deleting. */
import { Eye, EyeOff, Trash2 } from 'lucide-react';
import type { ReactElement } from 'react';
import { US_PER_S } from '../../../kernel/shared/time';
import type { Clip } from '../../../protocol/messages';
import { IconButton } from '../../../ui/button';
import { NumberInput } from '../../../ui/number-input';
import { timelineRange } from '../../charts/slider/timeline-range';
import { useLab } from '../../state/run/store';
import { remove, setSpan, toggleMute } from './clip-actions';
import styles from './clip-list.module.css';
import { useClipGroups } from './use-timeline-clips';

export function ClipList(): ReactElement {
  const clips = useClipGroups().flatMap((group) => group.clips);
  if (clips.length === 0) return <p>This run has no faults or changes yet.</p>;
  // In the order of their creation, so that a row keeps its place when its time changes.
  clips.sort((a, b) => a.input.id.localeCompare(b.input.id, 'en', { numeric: true }));
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <th>What</th>
          <th>Start (s)</th>
          <th colSpan={2}>End (s)</th>
        </tr>
      </thead>
      <tbody>
        {clips.map((clip) => (
          <ClipRow key={clip.input.id} clip={clip} />
        ))}
      </tbody>
    </table>
  );
}

function ClipRow({ clip }: { clip: Clip }): ReactElement {
  const { input, words: label } = clip;
  return (
    <tr>
      <td>{input.muted ? <s>{label}</s> : label}</td>
      <td>
        <TimeField
          label={`Start of ${label}`}
          us={input.atUs}
          onChange={(atUs) => {
            if (atUs === null) return;
            setSpan(clip, {
              atUs,
              untilUs: input.untilUs === null ? null : input.untilUs + atUs - input.atUs,
            });
          }}
        />
      </td>
      <td>
        {clip.lasts && (
          <TimeField
            label={`End of ${label}`}
            us={clip.endsAtUs}
            onChange={(untilUs) => {
              setSpan(clip, { atUs: input.atUs, untilUs });
            }}
          />
        )}
      </td>
      <td>
        <IconButton
          label={`${input.muted ? 'Unmute' : 'Mute'} ${label}`}
          look="ghost"
          icon={input.muted ? <EyeOff size={14} /> : <Eye size={14} />}
          onClick={() => {
            toggleMute(clip);
          }}
        />
        <IconButton
          label={`Delete ${label}`}
          look="ghost"
          icon={<Trash2 size={14} />}
          onClick={() => {
            remove(clip);
          }}
        />
      </td>
    </tr>
  );
}

interface TimeFieldProps {
  label: string;
  /** Null is an empty field. */
  us: number | null;
  onChange: (us: number | null) => void;
}

/** Shows the run's own value again after an edit, so a rejected time does not stay in the field. */
function TimeField({ label, us, onChange }: TimeFieldProps): ReactElement {
  const rangeUs = useLab(timelineRange);
  return (
    <NumberInput
      unit="s"
      min={0}
      max={rangeUs / US_PER_S}
      aria-label={label}
      value={us === null ? null : Number((us / US_PER_S).toFixed(3))}
      onCommit={(sec) => {
        onChange(sec === null ? null : Math.round(sec * US_PER_S));
      }}
    />
  );
}
