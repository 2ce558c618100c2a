/** The curve of a situation in the tab *Compare*, with its menus. */
import { useMemo, useState, type ReactNode } from 'react';
import { axesOf, lineSettingsOf } from '../../../compare/shared/axes';
import { curveOf, type Curve, type CurvePlan } from '../../../compare/shared/curve';
import { capitalised, directionOf } from '../../../compare/shared/figure-text';
import { curveMarkdownOf } from '../../../compare/shared/markdown';
import { figuresOf } from '../../../compare/shared/matrix';
import { formatNumber } from '../../../compare/shared/numbers';
import { describeExtent, describeNotices, MARKS_LEGEND } from '../../../compare/shared/text';
import type { CurveId } from '../../../scenario/lab/compare-path';
import type { SituationFigure } from '../../../scenario/lab/situations';
import { useMedia } from '../../../ui/use-media';
import { showInCompare, useCompareTab } from '../../state/compare-tab';
import { Caption, ColumnNotice } from './caption';
import tabStyles from './compare-tab.module.css';
import { CopyMarkdown } from './copy-markdown';
import { CurveFigure } from './curve-figure';
import { figureScaleOf } from './curve-layout';
import styles from './curve.module.css';
import { AllSituations, Heading, Notes, Scroller, type PageLinkProps } from './frame';
import { Distances } from './headings';
import { Why } from './matrix-table';
import { NumberField } from './number-field';
import { StoppedRuns } from './stopped-runs';
import { SystemsSwitch } from './systems-view';
import { useResults } from './use-results';
import { watchCell } from './watch-cell';

export function CurveView({ curvePlan, pageLink }: PageLinkProps & { curvePlan: CurvePlan }): ReactNode {
  const { plan, situation, axis } = curvePlan;
  const { results, problem, retry, confirm } = useResults(curvePlan, true);
  const curve = curveOf(curvePlan, results);
  const [{ column }, isEmbedded] = [curve.marked, Boolean(pageLink)];
  const isNarrow = useMedia('(max-width: 699px)');
  const copyButton = !isEmbedded && (
    <CopyMarkdown plan={plan} write={curve.findings && ((link) => curveMarkdownOf(curvePlan, curve, link))} />
  );
  return (
    <>
      <header className={`${tabStyles.header} ${styles.header}`}>
        <AllSituations {...{ plan, situation }} />
        <Heading isEmbedded={isEmbedded}>{situation.title}</Heading>
        <p>
          <Caption situation={situation} isEditable hasAllNumbers /> <Distances column={column} />
        </p>
        {!isNarrow && copyButton}
        {plan.comparison.situations.length === 1 && !isEmbedded && <SystemsSwitch plan={plan} />}
      </header>
      <Scroller isEmbedded={isEmbedded}>
        <div className={styles.page}>
          <CurveFigure
            {...{ curvePlan, curve }}
            heading={<Menus curvePlan={curvePlan} figures={figuresOf(plan.comparison, results, situation)} />}
            rowsHeading={<PresentValue curvePlan={curvePlan} />}
            isEditable
            onWatch={isEmbedded ? undefined : (one, cell) => void watchCell(curvePlan.whole, one, cell)}
          >
            <ColumnNotice column={column} onConfirm={confirm.bind(null, situation)} />
            <p>
              <Why column={column} />
            </p>
            <button
              type="button"
              className={styles.link}
              data-screen-only
              onClick={() => {
                showInCompare({ figures: situation.id });
              }}
            >
              All figures and assumptions at {formatNumber(axis.unit, axis.value)}
            </button>
            <Notes plan={plan} />
          </CurveFigure>
          <footer className={`${tabStyles.footer} ${styles.footer}`}>
            {problem === null ? (
              <p title={MARKS_LEGEND}>
                {methodOf(curvePlan, curve)}{' '}
                <span data-screen-only>
                  Drag the marker to your own value.{!isEmbedded && ' Select a row to watch its run.'}
                </span>
              </p>
            ) : (
              <StoppedRuns {...{ problem, retry }} />
            )}
            {isNarrow && copyButton}
            {pageLink}
          </footer>
        </div>
      </Scroller>
    </>
  );
}

function methodOf({ plan, axis }: CurvePlan, { points, marked, findings }: Curve): string {
  const [notices, { kind }] = [describeNotices(axis, points), figureScaleOf(points)];
  return [
    ...(findings?.intervals.length ? ['The change lies somewhere in the amber band.'] : []),
    `Mean of ${plan.comparison.seeds.length} random runs (seeds), whose range is shaded around the thick line${kind === 'linear' ? '' : `, on a ${kind} scale`}.`,
    `At the marker: ${describeExtent(marked.column).toLowerCase()}`,
    ...(notices.length > 0 ? ['The sentence ignores hollow points.', ...notices] : []),
  ].join(' ');
}

/** A number has its field in the caption, and a setting gets one here. */
function PresentValue({ curvePlan: { axis, situation } }: { curvePlan: CurvePlan }): ReactNode {
  const [problem, setProblem] = useState<string | null>(null);
  const isInCaption = situation.numbers.some(({ id }) => id === axis.id);
  return (
    <>
      {capitalised(axis.name)} at{' '}
      {isInCaption ? (
        <b>{formatNumber(axis.unit, axis.value)}</b>
      ) : (
        <NumberField key={axis.id} number={axis} onProblem={setProblem} />
      )}
      {problem !== null && (
        <span role="alert" className={tabStyles.problem}>
          {problem}
        </span>
      )}
    </>
  );
}

interface MenuProps {
  label: string;
  value: string;
  options: readonly (readonly [value: string, title: string])[];
  onChange: (value: string) => void;
}

/** As wide as its choice. */
function Menu({ label, value, options, onChange }: MenuProps): ReactNode {
  return (
    <span className={styles.menu}>
      <b aria-hidden="true">{options.find(([one]) => one === value)?.[1]} ▾</b>
      <select
        aria-label={label}
        value={value}
        onChange={({ target }) => {
          onChange(target.value);
        }}
      >
        {options.map(([one, title]) => (
          <option key={one} value={one}>
            {title}
          </option>
        ))}
      </select>
    </span>
  );
}

function Menus({
  curvePlan,
  figures,
}: {
  curvePlan: CurvePlan;
  figures: readonly SituationFigure[];
}): ReactNode {
  const { plan, whole, situation, axis, figure } = curvePlan;
  const id = useCompareTab((tab) => tab.place.curve) ?? { situation: situation.id };
  const [axes, lineSettings] = useMemo(
    () => [axesOf(plan, situation), lineSettingsOf(whole, situation)],
    [plan, whole, situation],
  );
  const show = (changes: Partial<CurveId>): void => {
    showInCompare({ curve: { ...id, ...changes } });
  };
  const idOf = (one: SituationFigure): string =>
    one !== situation.figure && 'signal' in one ? one.signal : '';
  const offered = figures.some((one) => idOf(one) === idOf(figure)) ? figures : [...figures, figure];
  const lines = lineSettings.filter(({ target }) => target !== axis.id);
  return (
    <>
      <Menu
        label="Figure"
        value={idOf(figure)}
        options={offered.map((one) => [idOf(one), capitalised(one.name)])}
        onChange={(signal) => {
          show({ figure: signal || undefined });
        }}
      />
      over
      <Menu
        label="Over"
        value={axis.id}
        options={(axes.some((one) => one.id === axis.id) ? axes : [axis, ...axes]).map((one) => [
          one.id,
          one.name,
        ])}
        onChange={(over) => {
          show({ over });
        }}
      />
      {lines.length > 0 && (
        <Menu
          label="Lines"
          value={id.lines ?? ''}
          options={[
            ['', 'add a second setting'],
            ...lines.map(({ target, title }) => [target, `by ${title}`] as const),
          ]}
          onChange={(target) => {
            show({ over: axis.id, lines: target || undefined });
          }}
        />
      )}
      <span className={styles.direction}>{directionOf(figure)}</span>
    </>
  );
}
