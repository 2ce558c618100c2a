/** The time and the transport buttons of the *Why?* player. */
import { Pause, Play, StepBack, StepForward } from 'lucide-react';
import type { ReactNode } from 'react';
import { IconButton } from '../../../../ui/button';
import { formatMoment } from '../../../../drawing/text/format';
import { goToCaption, setPlaying, usePlayer } from '../../../state/why/player';

export function Clock({ count, className }: { count: number; className: string | undefined }): ReactNode {
  const { atUs, index, isPlaying } = usePlayer();
  return (
    <div className={className}>
      <span>{formatMoment(atUs)}</span>
      <IconButton
        label={isPlaying ? 'Pause the replay' : 'Play the replay'}
        shortcut="K"
        look="primary"
        icon={isPlaying ? <Pause size={16} /> : <Play size={16} />}
        onClick={() => {
          setPlaying(!isPlaying);
        }}
      />
      <IconButton
        label="Previous caption"
        shortcut="←"
        look="ghost"
        refusal={index === 0 ? 'This is the first one.' : null}
        icon={<StepBack size={16} />}
        onClick={() => {
          goToCaption(index - 1);
        }}
      />
      <IconButton
        label="Next caption"
        shortcut="→"
        look="ghost"
        refusal={index === count - 1 ? 'This is the last one.' : null}
        icon={<StepForward size={16} />}
        onClick={() => {
          goToCaption(index + 1);
        }}
      />
    </div>
  );
}
