/** The builder: the editor in which the user draws a system from components and links. */
import { useEffect, useMemo, type ReactNode } from 'react';
import { cardOf } from '../../../scenario/cards/cards';
import { breachOf, fitToChallenge, type Limits } from '../../../builder/limits';
import type { Edit } from '../../../builder/settle';
import type { Scenario } from '../../../scenario/system/types';
import { WIDE_SCREEN } from '../../state/sheet';
import { useMedia } from '../../../ui/use-media';
import { HelpButton } from '../shell/help-button';
import styles from './builder.module.css';
import { Canvas } from './canvas';
import { clearInteraction, BuilderContext, useBuilder, useInteraction, type BuilderApi } from './context';
import { useBuilderHistory } from '../../state/undo';
import { useKeys } from './keys';
import { kinds } from '../../state/kinds';
import { arrangeInLanes } from './arrange';
import { StatusLine, type RunOutcome } from './status-line';
import { DragLabel, Palette } from './palette';
import { Scroller } from './scroller';
import { Settings } from './settings';
import { Summary } from './summary';
import { TopBar, type BarProps } from './top-bar';

interface BuilderProps extends BarProps {
  scenario: Scenario;
  /** Called only after an edit, so merely opening a lab does not change it. */
  onChange: (next: Scenario) => void;
  /** The key of the undo history. Defaults to the title of the scenario. */
  id?: string;
  /** Replaces the load and cost summary in the right-hand column. */
  panel?: ReactNode;
  /** What a challenge allows. Edits that break these limits are rejected. */
  limits?: Limits;
  /** Shown on the canvas while it has no components. */
  empty?: ReactNode;
  /** Shown above the canvas. */
  banner?: ReactNode;
  outcome?: RunOutcome;
}

/** The full builder page. It needs a `TipProvider` around it. */
export function Builder({
  scenario: initialScenario,
  onChange,
  id = initialScenario.title,
  panel,
  limits,
  empty,
  banner,
  outcome,
  ...topBarProps
}: BuilderProps) {
  const scenario = useMemo(() => arrangeInLanes(kinds, initialScenario), [initialScenario]);
  const history = useBuilderHistory(id, initialScenario, (next) => {
    useInteraction.setState({ message: null, linking: null });
    onChange(next);
  });
  const isPhone = !useMedia(WIDE_SCREEN);
  const checkEdit = (edit: Edit): string | null =>
    edit.ok ? (limits ? breachOf(kinds, limits, scenario, edit.value) : null) : edit.problem;
  const apply = (edit: Edit): string | null => {
    const rejection = checkEdit(edit);
    if (rejection !== null || !edit.ok) return rejection;
    const next = fitToChallenge(limits, edit.value);
    if (JSON.stringify(next) !== JSON.stringify(scenario)) history.change(next);
    if (edit.says) useInteraction.setState({ message: { text: edit.says, isRejection: false } });
    return null;
  };
  const builder: BuilderApi = {
    scenario,
    limits,
    isPhone,
    isCramped: isPhone || panel !== undefined,
    rejectionOf: checkEdit,
    apply,
    replace: history.change,
  };
  useKeys(builder, history);
  useEffect(() => clearInteraction, []);
  return (
    <BuilderContext value={builder}>
      <div className={styles.builder}>
        <TopBar {...topBarProps} history={history} />
        <main className={styles.body}>
          {builder.isPhone && (
            <div className={styles.phoneHelp}>
              <HelpButton />
            </div>
          )}
          <Palette />
          <div className={styles.middle}>
            {banner && <div className={styles.banner}>{banner}</div>}
            <Canvas empty={empty} />
            {scenario.nodes.length > 0 && (
              <p className={styles.legend}>
                <span>For settings, click a component or the dot on a link.</span>{' '}
                <span>A port with a pink ring needs a link.</span>
              </p>
            )}
            <StatusLine outcome={outcome} />
          </div>
          <SidePanel panel={panel} />
        </main>
        <DragLabel />
      </div>
    </BuilderContext>
  );
}

function SidePanel({ panel }: { panel: ReactNode }) {
  const { scenario } = useBuilder();
  const cards = useInteraction((interaction) => interaction.cards).flatMap(
    (name) => cardOf(scenario, name) ?? [],
  );
  return (
    <div className={styles.side}>
      <div className={styles.overviewPanel} data-cramped={cards.length > 0 || undefined}>
        {panel ?? (
          <Scroller>
            <Summary />
          </Scroller>
        )}
      </div>
      {cards.length > 0 && (
        <div className={styles.selected} data-with-panel={panel !== undefined || undefined}>
          <Scroller>
            <Settings cards={cards} />
          </Scroller>
        </div>
      )}
    </div>
  );
}
