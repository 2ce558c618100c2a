/** The shown functions of a lab, one below the other. */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useLayoutEffect, useMemo, useRef } from 'react';
import type { CodeCall } from '../../../protocol/messages';
import type { ShownFunction } from '../../../scenario/lab/shown-code';
import { IconButton } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { formatNumber } from '../../../drawing/text/format';
import { useSize } from '../../../ui/use-size';
import colours from './colours.module.css';
import { FunctionLines } from './function-lines';
import { countedLines, litLines, unlitLines } from './lines';
import styles from './listing.module.css';
import type { CodeView } from './use-code-view';
import type { FoundLine } from './use-line-search';

/** Glyphs may be rounded to whole pixels, so the width of a column is measured. */
const RULER = '0'.repeat(25);
/** The line numbers, and the margin at the right. */
const MARGIN_COLUMNS = 6;
const MIN_COLUMNS = 24;
const USUAL_COLUMNS = 78;

export interface ListedFunction {
  shown: ShownFunction;
  /** Its recorded calls in the event, and the index of the one that is lit. */
  calls: readonly CodeCall[];
  page: number;
}

interface ListingProps {
  functions: readonly ListedFunction[];
  view: CodeView;
  /** The line whose click led to this event. */
  found: FoundLine | null;
  onPage: (key: string, page: number) => void;
  onPick: (shown: ShownFunction, line: number) => void;
}

const DECIDED = '[data-tone="decided"]';

/** The heading is about the first function. If that one changes state and decides nothing, it stays in view. */
function decidingLine(scroller: HTMLElement): HTMLElement | null {
  const first = scroller.querySelector('[data-function]');
  const within = first?.querySelector('[data-changes]') ? first : scroller;
  let line = within.querySelector<HTMLElement>(DECIDED);
  while (line?.nextElementSibling?.matches(DECIDED)) line = line.nextElementSibling as HTMLElement;
  return line;
}

/** Scrolls no further from the top than it takes to show the line, and a little of what follows. */
function reveal(scroller: HTMLElement, found: FoundLine | null): void {
  const line = found
    ? scroller.querySelector<HTMLElement>(`[data-function="${found.key}"] [data-line="${found.line}"]`)
    : decidingLine(scroller);
  const bottom = line ? line.offsetTop + line.offsetHeight + scroller.clientHeight / 8 : 0;
  const nameHeight = scroller.querySelector<HTMLElement>('[data-name]')?.offsetHeight ?? 0;
  scroller.scrollTop = Math.min((line?.offsetTop ?? 0) - nameHeight, bottom - scroller.clientHeight);
}

/** Scrolls to the first function that has calls, unless the one in view has some. */
function revealCalled(scroller: HTMLElement): void {
  const all = [...scroller.querySelectorAll<HTMLElement>('[data-function]')];
  const readAt = scroller.scrollTop + scroller.clientHeight / 4;
  const inView = all.find(({ offsetTop, offsetHeight }) => offsetTop + offsetHeight > readAt);
  const called = all.filter((one) => !one.hasAttribute('data-idle'));
  if (inView && !called.includes(inView)) scroller.scrollTop = called.at(0)?.offsetTop ?? 0;
}

/** What to say of a function that has not been counted; null for any other, and while the run is paused. */
function idleLabel(view: CodeView, key: string): string | null {
  if (view.kind !== 'counts' || !view.counts || view.counts.functions[key]?.calls) return null;
  return view.counts.isSample ? 'not in the sample' : 'not called yet';
}

export function Listing({ functions, view, found, onPage, onPick }: ListingProps) {
  const scroller = useRef<HTMLDivElement>(null);
  const ruler = useRef<HTMLElement>(null);
  const { width = 0, height = 0 } = useSize(scroller) ?? {};
  const columnPx = (useSize(ruler)?.width ?? 0) / RULER.length;
  const columns =
    width > 0 && columnPx > 0
      ? Math.max(MIN_COLUMNS, Math.floor(width / columnPx) - MARGIN_COLUMNS)
      : USUAL_COLUMNS;
  const event = view.kind === 'event' ? view.event?.event : undefined;
  useLayoutEffect(() => {
    if (scroller.current && event !== undefined) reveal(scroller.current, found);
  }, [event, found, columns, height]);
  const hasCounts =
    view.kind === 'counts' && Object.values(view.counts?.functions ?? {}).some((counts) => counts?.calls);
  useLayoutEffect(() => {
    if (scroller.current && hasCounts) revealCalled(scroller.current);
  }, [hasCounts]);
  const isEarlier = view.kind === 'event' && view.isEarlier;
  return (
    <div ref={scroller} className={classes(colours.colours, styles.listing, isEarlier && styles.earlier)}>
      <code ref={ruler} className={styles.ruler} aria-hidden="true">
        {RULER}
      </code>
      {functions.map((listed, index) => (
        <FunctionListing
          key={listed.shown.key}
          {...{ ...listed, view, columns, onPage, onPick }}
          namesFile={index > 0 && listed.shown.file !== functions[index - 1]?.shown.file}
        />
      ))}
    </div>
  );
}

interface FunctionProps extends ListedFunction, Pick<ListingProps, 'view' | 'onPage' | 'onPick'> {
  columns: number;
  /** The footer names the file of the first function. */
  namesFile: boolean;
}

function FunctionListing({ shown, calls, page, view, columns, namesFile, onPage, onPick }: FunctionProps) {
  const call = calls.at(page);
  const event = view.kind === 'event' && call ? view.event : null;
  const counts = view.kind === 'counts' ? view : null;
  const lines = useMemo(() => {
    if (counts) return countedLines(shown, counts.counts?.functions[shown.key]);
    return call && event ? litLines(shown, call, event) : unlitLines(shown);
  }, [shown, call, event, counts]);
  const idle = idleLabel(view, shown.key);
  return (
    <div className={styles.function} data-function={shown.key} data-idle={idle === null ? undefined : ''}>
      <div className={styles.name} data-name>
        <b>
          <code>{shown.name}</code>
        </b>
        {idle !== null && <span>{idle}</span>}
        {namesFile && (
          <code className={styles.file}>
            <bdi>src/{shown.file}</bdi>
          </code>
        )}
      </div>
      {event && calls.length > 1 && (
        <Pager
          {...{ page, name: shown.name, kept: calls.length, all: event.called[shown.key] ?? calls.length }}
          onPage={(next) => {
            onPage(shown.key, next);
          }}
        />
      )}
      <code className={styles.summary}>{`/** ${shown.summary} */`}</code>
      <FunctionLines
        {...{ shown, lines, columns }}
        onPick={(line) => {
          onPick(shown, line);
        }}
      />
    </div>
  );
}

interface PagerProps {
  name: string;
  page: number;
  /** Only the first calls of an event are recorded. */
  kept: number;
  all: number;
  onPage: (page: number) => void;
}

function Pager({ name, page, kept, all, onPage }: PagerProps) {
  const button = (label: string, by: number, Icon: typeof ChevronLeft) => (
    <IconButton
      label={label}
      look="ghost"
      size="small"
      icon={<Icon size={14} />}
      onClick={() => {
        onPage((page + by + kept) % kept);
      }}
    />
  );
  return (
    <div className={styles.pager} role="group" aria-label={`Calls of ${name}`}>
      {button('Previous call in this event', -1, ChevronLeft)}
      {button('Next call in this event', 1, ChevronRight)}
      <span aria-live="polite">
        Call {page + 1} of {formatNumber(all)} in this event{all > kept && `; the first ${kept} are kept`}
      </span>
    </div>
  );
}
