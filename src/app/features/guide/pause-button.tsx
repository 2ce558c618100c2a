/** Play and Pause in a guide's card. Only a phone needs it: there the card takes the place of the transport. */
import type { ReactNode } from 'react';
import { Button } from '../../../ui/button';
import { useMedia } from '../../../ui/use-media';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { WIDE_SCREEN } from '../../state/sheet';

export function PauseButton(): ReactNode {
  const isRunning = useLab(({ life }) => life === 'running');
  if (useMedia(WIDE_SCREEN)) return null;
  return (
    <Button
      look="ghost"
      onClick={() => {
        controller.togglePlay();
      }}
    >
      {isRunning ? 'Pause' : 'Play'}
    </Button>
  );
}
