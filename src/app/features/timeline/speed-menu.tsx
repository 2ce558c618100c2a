/** The menu of playback speeds and timeline tools. Its button turns amber when the device cannot keep up. */
import { ChevronDown } from 'lucide-react';
import { useRef, type ReactElement } from 'react';
import { Button } from '../../../ui/button';
import { formatSpeed } from '../../../ui/format';
import type { MenuGroup } from '../../../ui/menu';
import { MenuButton } from '../../state/loading/menus';
import { controller } from '../../state/run/controller';
import { setAdaptiveSpeed, useLab } from '../../state/run/store';
import { describePace, isLagging, SPEEDS } from './speed';
import { toolItems } from './tool-items';
import { ToolPopovers } from './tool-popovers';
import { useTimeTools } from './tools';
import styles from './transport.module.css';

/** @param offersSteps tells whether the menu must stand in for the step buttons */
export function SpeedMenu({ offersSteps }: { offersSteps: () => boolean }): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  const speed = formatSpeed(useLab((state) => state.speed));
  const adaptive = useLab((state) => state.adaptive);
  const lags = useLab(isLagging);
  const pace = useLab(describePace);
  const focusButton = (): void => box.current?.querySelector('button')?.focus();
  return (
    <div ref={box} className={styles.speed}>
      <MenuButton
        button={
          <Button
            look="ghost"
            className={styles.word}
            data-lags={lags}
            aria-label={`Speed: ${speed}${adaptive ? ', adaptive' : ''}`}
            title={`${pace}. Opens speeds and timeline tools.`}
          >
            {adaptive ? 'Auto' : speed}
            <ChevronDown size={14} aria-hidden="true" />
          </Button>
        }
        side="top"
        align="end"
        groups={() => [...speedGroups(pace), { title: 'Timeline', items: toolItems(offersSteps()) }]}
        onClosed={() => {
          // Taking the focus from a tool that has just opened would close it.
          if (useTimeTools.getState().open === null && document.activeElement === document.body)
            focusButton();
        }}
      />
      <ToolPopovers onClosed={focusButton} />
    </div>
  );
}

function speedGroups(pace: string): MenuGroup[] {
  const { speed, adaptive } = useLab.getState();
  const adaptiveItem = {
    id: 'adaptive',
    title: 'Adaptive speed',
    note: 'slower when much happens, faster otherwise',
    chosen: { of: 'any', is: adaptive } as const,
    run: (): void => {
      setAdaptiveSpeed(!adaptive);
    },
  };
  const speedItems = SPEEDS.map((option) => ({
    id: String(option),
    title: formatSpeed(option),
    chosen: { of: 'one', is: option === speed } as const,
    run: (): void => {
      controller.setSpeed(option);
    },
  }));
  return [
    { title: pace, items: speedItems, isGrid: true },
    { title: '', items: [adaptiveItem] },
  ];
}
