/** The menu of playback speeds, with the switch for adaptive speed. */
import { Button } from '../../../ui/button';
import type { MenuGroup } from '../../../ui/menu';
import { formatSpeed } from '../../../ui/format';
import { MenuButton } from '../../state/loading/menus';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { SPEEDS } from './speed';

export function SpeedMenu() {
  const speed = useLab((state) => state.speed);
  const adaptive = useLab((state) => state.adaptive);
  return (
    <MenuButton
      button={
        <Button look="ghost" aria-label={`Speed: ${formatSpeed(speed)}${adaptive ? ', adaptive' : ''}`}>
          {formatSpeed(speed)}
          {adaptive && <small>adaptive</small>}
        </Button>
      }
      side="top"
      groups={() => groupsOf(speed, adaptive)}
    />
  );
}

function groupsOf(speed: number, adaptive: boolean): MenuGroup[] {
  const adaptiveItem = {
    id: 'adaptive',
    title: 'Adaptive speed',
    note: 'slows down when much happens, speeds up when little does',
    chosen: { of: 'any', is: adaptive } as const,
    run: () => {
      useLab.setState({ adaptive: !adaptive });
    },
  };
  const speedItems = SPEEDS.toReversed().map((option) => ({
    id: String(option),
    title: formatSpeed(option),
    chosen: { of: 'one', is: option === speed } as const,
    run: () => {
      controller.setSpeed(option);
    },
  }));
  return [
    { title: '', items: [adaptiveItem] },
    { title: 'Simulated time per real time', items: speedItems },
  ];
}
