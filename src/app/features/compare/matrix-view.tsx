/** The matrix in the tab *Compare*: every variant in each situation, or in all figures of one. */
import { useLayoutEffect, type ReactNode } from 'react';
import { findAxis } from '../../../compare/shared/axes';
import { rowsOf, YOUR_FAULTS, type Plan } from '../../../compare/shared/comparison';
import { capitalised } from '../../../compare/shared/figure-text';
import { markdownOf } from '../../../compare/shared/markdown';
import { columnOf, figuresOf, type Column } from '../../../compare/shared/matrix';
import {
  describeAssumptions,
  describeExtent,
  describeSeeds,
  MARKS_LEGEND,
} from '../../../compare/shared/text';
import type { ComparePlace } from '../../../scenario/lab/compare-path';
import { announceOnMount } from '../../../ui/announce';
import { Button } from '../../../ui/button';
import { useWindowWidth } from '../../../ui/use-media';
import { showInCompare } from '../../state/compare-tab';
import { useLab } from '../../state/run/store';
import { Caption, ColumnNotice } from './caption';
import { choose, opensAtCurve, setGuessing, useChoices, useIsGuessing, type Choices } from './choices';
import styles from './compare-tab.module.css';
import { CopyMarkdown } from './copy-markdown';
import { AllSituations, Heading, NextLab, Notes, Scroller, type PageLinkProps } from './frame';
import { guessingOf } from './guess';
import { FigureHeading, SituationHeading } from './headings';
import { Legend } from './legend';
import { MatrixTable } from './matrix-table';
import { columnsOf } from './plan';
import { StoppedRuns } from './stopped-runs';
import { SystemsSwitch } from './systems-view';
import { widthOfTable } from './table-width';
import { useResults } from './use-results';
import { watchCell } from './watch-cell';

/** The margins of the page on both sides. */
const MARGINS_PX = 32;

/** Brings the column of a cell that a link has named on screen, also in *Guess first*. */
function useShownCell(labId: string, column: number): void {
  useLayoutEffect(() => {
    if (column < 0) return;
    setGuessing(labId, false);
    choose(labId, { column });
  }, [labId, column]);
}

export function MatrixView({
  plan,
  place,
  pageLink,
}: PageLinkProps & { plan: Plan; place: ComparePlace }): ReactNode {
  const [{ comparison }, { cell: pointed, figures }] = [plan, place];
  const { results, problem, retry, confirm } = useResults(comparison, true);
  const labId = useLab((state) => state.labId);
  const [choices, isGuessing, width] = [useChoices(labId), useIsGuessing(), useWindowWidth()];
  const onChoose = (changes: Choices): void => {
    choose(labId, changes);
  };
  const indexOf = (id?: string): number => comparison.situations.findIndex((one) => one.id === id);
  useShownCell(labId, indexOf(pointed?.situation));
  const situation = comparison.situations.find(({ id }) => id === figures);
  const columns = situation
    ? figuresOf(comparison, results, situation).map((one) => columnOf(comparison, results, situation, one))
    : columnsOf(comparison, results, choices.figure);
  const opened = situation && columns[0];
  const shownIndex = Math.min(choices.column ?? 0, columns.length - 1);
  const showsAll = width >= widthOfTable(columns.length) + MARGINS_PX;
  const shown = showsAll ? columns : columns.slice(shownIndex, shownIndex + 1);
  const guessing = isGuessing && !opened ? guessingOf({ columns, shown, choices, onChoose }) : undefined;
  const isDone = columns.every(({ wanted }) => wanted.length === 0);
  const isBusy = problem === null && !isDone;
  const headingOf = (column: Column): ReactNode => {
    if (opened) return <FigureHeading column={column} />;
    const { id } = column.situation;
    const open = (): void => {
      onChoose({ column: 0 });
      const hasCurve = opensAtCurve(column.situation) && findAxis(plan, column.situation).ok;
      showInCompare(hasCurve ? { curve: { situation: id } } : { figures: id });
    };
    return (
      <SituationHeading
        column={column}
        figures={id === YOUR_FAULTS ? figuresOf(comparison, results, column.situation) : []}
        isEditable
        onConfirm={confirm.bind(null, column.situation)}
        onOpen={guessing?.cover.isHidden(column) ? undefined : open}
        onFigure={(figure) => {
          onChoose({ figure });
        }}
      />
    );
  };
  const copyButton = !pageLink && (
    <CopyMarkdown plan={plan} write={isDone ? (link) => markdownOf(plan, columns, link) : null} />
  );
  const footer = (
    <footer className={styles.footer}>
      {problem !== null ? (
        <StoppedRuns {...{ problem, retry }} />
      ) : (
        <p title={MARKS_LEGEND}>
          <span role="status" ref={announceOnMount}>
            {isBusy ? 'Running…' : describeSeeds(comparison)}
          </span>{' '}
          <span data-screen-only>
            {isBusy ? progressOf(plan, columns) : hintOn(columns, !pageLink, !opened)}
          </span>{' '}
          <Legend columns={shown} />
        </p>
      )}
      {!showsAll && copyButton}
      {pageLink ?? <NextLab />}
    </footer>
  );
  return (
    <>
      <Header {...{ plan, labId, opened }} isEmbedded={Boolean(pageLink)}>
        {showsAll && copyButton}
      </Header>
      {opened && <Details column={opened} onConfirm={confirm.bind(null, opened.situation)} />}
      {!showsAll && columns.length > 1 && (
        <ColumnChooser {...{ columns, shownIndex, onChoose }} areFigures={opened !== undefined} />
      )}
      <Scroller isEmbedded={Boolean(pageLink)}>
        <MatrixTable
          plan={plan}
          columns={shown}
          headingOf={headingOf}
          onWatch={pageLink ? undefined : (column, cell) => void watchCell(plan, column, cell)}
          cover={guessing?.cover}
          hasWhy
          isOfOneSituation={opened !== undefined}
          pointed={opened ? undefined : pointed}
          isBusy={isBusy}
        />
        {!showsAll && footer}
      </Scroller>
      {guessing && (
        <div className={styles.guess}>
          <p role="status" ref={announceOnMount}>
            {guessing.status}
          </p>
          {guessing.button}
        </div>
      )}
      {showsAll && footer}
    </>
  );
}

function progressOf({ comparison }: Plan, columns: readonly Column[]): string {
  const running = columns.filter(({ held }) => !held);
  const ended = running.flatMap(({ cells }) => cells.flatMap(({ values }) => values));
  return `${ended.length} of ${running.length * rowsOf(comparison).length * comparison.seeds.length} runs`;
}

function hintOn(columns: readonly Column[], canWatch: boolean, canOpen: boolean): string {
  const hasNumbers = columns.some(({ situation }) => situation.numbers.length > 0);
  return [
    hasNumbers ? 'Change a number to try your own.' : 'Only clear differences are marked.',
    canWatch &&
      `Select a cell to watch its run${canOpen ? `, or a heading for ${hasNumbers ? 'its curve' : 'all its figures'}` : ''}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** The numbers and assumptions of the situation whose figures are shown. */
function Details({ column, onConfirm }: { column: Column; onConfirm: () => void }): ReactNode {
  const { situation } = column;
  return (
    <div className={styles.details}>
      <p>
        <Caption situation={situation} isEditable hasAllNumbers />
      </p>
      <small>
        {describeExtent(column)} {describeAssumptions(situation.assumptions)}
      </small>
      <ColumnNotice {...{ column, onConfirm }} />
    </div>
  );
}

interface ColumnChooserProps {
  columns: readonly Column[];
  shownIndex: number;
  areFigures: boolean;
  onChoose: (changes: Choices) => void;
}

function ColumnChooser({ columns, shownIndex, areFigures, onChoose }: ColumnChooserProps): ReactNode {
  return (
    <div className={styles.chooser} role="group" aria-label={areFigures ? 'Figure' : 'Situation'}>
      {columns.map(({ situation, figure }, column) => (
        <Button
          key={column}
          look={column === shownIndex ? 'chosen' : 'plain'}
          aria-pressed={column === shownIndex}
          onClick={() => {
            onChoose({ column });
          }}
        >
          {areFigures ? capitalised(figure.name) : situation.title}
        </Button>
      ))}
    </div>
  );
}

interface HeaderProps {
  plan: Plan;
  labId: string;
  /** The first column of the situation whose figures are shown. */
  opened?: Column;
  isEmbedded: boolean;
  children: ReactNode;
}

function Header({ plan, labId, opened, isEmbedded, children }: HeaderProps): ReactNode {
  const [{ comparison, given }, isGuessing] = [plan, useIsGuessing()];
  return (
    <header className={styles.header}>
      {opened && <AllSituations plan={plan} situation={opened.situation} />}
      <Heading key={opened?.situation.id} isEmbedded={isEmbedded}>
        {opened ? opened.situation.title : comparison.variants.question} <small>{given}</small>
      </Heading>
      <Notes plan={plan} />
      {opened && findAxis(plan, opened.situation).ok && (
        <Button
          onClick={() => {
            showInCompare({ curve: { situation: opened.situation.id } });
          }}
        >
          Show the curve
        </Button>
      )}
      {!opened && rowsOf(comparison).length > 1 && (
        <Button
          look={isGuessing ? 'chosen' : 'plain'}
          aria-pressed={isGuessing}
          data-guess-first
          onClick={() => {
            setGuessing(labId, !isGuessing);
          }}
        >
          Guess first
        </Button>
      )}
      {children}
      {(!opened || comparison.situations.length === 1) && !isEmbedded && <SystemsSwitch plan={plan} />}
    </header>
  );
}
