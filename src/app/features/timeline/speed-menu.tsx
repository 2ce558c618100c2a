/** The menu of playback speeds and timeline tools. Its button turns amber when the device cannot keep up. */
import { ChevronDown } from 'lucide-react';
import { useRef, type ReactElement } from 'react';
import { Button } from '../../../ui/button';
import { formatSpeed } from '../../../drawing/text/format';
import type { MenuGroup } from '../../../ui/menu';
import { speedOf } from '../../state/lesson/pace';
import { currentPace, currentSpan } from '../../state/lesson/paced';
import { currentLessonStep } from '../../state/lesson/store';
import { MenuButton } from '../../state/loading/menus';
import { controller } from '../../state/run/controller';
import { setAdaptiveSpeed, useLab, type LabState } from '../../state/run/store';
import { describePace, isLagging, SPEEDS } from './speed';
import { toolItems } from './tool-items';
import { ToolPopovers } from './tool-popovers';
import { useTimeTools } from './tools';
import styles from './transport.module.css';

/** @param offersSteps tells whether the menu must stand in for the step buttons */
export function SpeedMenu({ offersSteps }: { offersSteps: () => boolean }): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  const speed = formatSpeed(useLab((state) => state.speed));
  const adaptive = useLab((state) => state.adaptive || currentSpan(state) !== undefined);
  const lags = useLab((state) => isLagging(withStepSpeed(state)));
  const pace = useLab((state) => describePace(withStepSpeed(state)));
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

function withStepSpeed(state: LabState): Parameters<typeof describePace>[0] {
  const [{ life, speed, realSpeed, adaptive }, span] = [state, currentSpan(state)];
  return { life, speed, realSpeed, adaptive, stepSpeed: span && Number(speedOf(span).toPrecision(2)) };
}

function speedGroups(pace: string): MenuGroup[] {
  const state = useLab.getState();
  const { speed, adaptive, lab } = state;
  const isPaced = currentPace(state) !== null;
  const stepItem = lab &&
    currentLessonStep(state) && {
      id: 'step-pace',
      title: 'Pace of the step',
      note: 'slow motion around its key events',
      chosen: { of: 'any', is: isPaced } as const,
      run: (): void => {
        setAdaptiveSpeed(false);
        controller.setSpeed(lab.scenario.pace, isPaced);
      },
    };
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
    chosen: { of: 'one', is: option === speed && !currentSpan(state) } as const,
    run: (): void => {
      controller.setSpeed(option, true);
    },
  }));
  return [
    { title: pace, items: speedItems, isGrid: true },
    { title: '', items: stepItem ? [stepItem, adaptiveItem] : [adaptiveItem] },
  ];
}
