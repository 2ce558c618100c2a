/** The lines of one function. They are a single tab stop: the arrow keys choose a line, and Enter does what a click does. */
import { useEffect, useId, useRef, useState, type KeyboardEvent, type MouseEvent } from 'react';
import type { ShownFunction } from '../../../scenario/lab/shown-code';
import { NONE } from '../../state/run/store';
import { Line } from './line';
import type { PanelLine } from './lines';
import styles from './listing.module.css';

/** A click on the text waits this long, since it may be the first of a double click that selects a word. */
const DOUBLE_CLICK_MS = 250;

interface FunctionLinesProps {
  shown: ShownFunction;
  lines: readonly PanelLine[];
  columns: number;
  onPick: (line: number) => void;
}

export function FunctionLines({ shown, lines, columns, onPick }: FunctionLinesProps) {
  const id = useId();
  const [chosen, setChosen] = useState<number | null>(null);
  const active = chosen ?? lines.find(({ tone }) => tone === 'decided')?.number ?? shown.firstLine;
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const cancelClick = (): void => {
    clearTimeout(timer.current);
  };
  useEffect(() => cancelClick, []);
  const onKeyDown = (event: KeyboardEvent): void => {
    const numbers = lines.filter(({ text }) => text.trim() !== '').map(({ number }) => number);
    const at = numbers.indexOf(active);
    const moves = {
      ArrowUp: Math.max(0, at - 1),
      ArrowDown: Math.min(at + 1, numbers.length - 1),
      Home: 0,
      End: -1,
    };
    if (event.key === 'Enter') onPick(active);
    else if (Object.hasOwn(moves, event.key)) {
      const next = numbers.at(moves[event.key as keyof typeof moves]) ?? active;
      setChosen(next);
      document.getElementById(`${id}${next}`)?.scrollIntoView({ block: 'nearest' });
    } else return;
    event.preventDefault();
  };
  const onClick = ({ target, currentTarget, detail }: MouseEvent<HTMLElement>): void => {
    const line = target instanceof Element ? target.closest<HTMLElement>('[data-line]') : null;
    if (!line || detail > 1 || getSelection()?.isCollapsed === false) return;
    // With the focus here, Space and the arrow keys would no longer play and step.
    if (detail > 0) currentTarget.blur();
    const pick = (): void => {
      onPick(Number(line.dataset.line));
    };
    timer.current = setTimeout(pick, (target as Element).closest('[data-number]') ? 0 : DOUBLE_CLICK_MS);
  };
  return (
    <div
      role="listbox"
      tabIndex={0}
      className={styles.lines}
      aria-label={`Lines of ${shown.name}`}
      aria-description="Enter goes to the next event that runs the line."
      aria-activedescendant={`${id}${active}`}
      onKeyDown={onKeyDown}
      onMouseDown={cancelClick}
      onClick={onClick}
      onBlur={() => {
        setChosen(null);
      }}
    >
      {lines.map((line, index) => (
        <Line
          key={line.number}
          id={`${id}${line.number}`}
          line={line}
          tokens={shown.lines[index] ?? NONE}
          columns={columns}
          isActive={line.number === active}
        />
      ))}
    </div>
  );
}
