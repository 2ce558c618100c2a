/** A grid with one cell for each seed of a check, which shows its result and opens its run. */
import { memo, useEffect, useRef, useState, type KeyboardEvent } from 'react';
import type { Checking } from '../../../exercises/shared/types';
import { useSize } from '../../../ui/use-size';
import { watchSeed } from './run-check';

const STATUS_LABELS = { waits: 'not run', held: 'no failure', failed: 'fails', unsure: 'no result' };
/** Up to this many failures are emphasized. More would distract from the verdict. */
const MAX_EMPHASIZED_FAILURES = 15;

/** The grid is a single tab stop, and arrow keys move within it. */
export function SeedStrip({
  now: { seeds, firstSeed },
  shownSeed,
}: {
  now: Checking;
  shownSeed: number | null;
}) {
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  const columns = width > 640 && seeds.length > 25 ? 50 : width > 400 ? 25 : 20;
  const [focused, setFocused] = useState(0);
  const row = Math.floor(seeds.findLastIndex((status) => status !== 'waits') / columns);
  useEffect(() => {
    const strip = box.current;
    const cell = strip?.querySelectorAll('button')[row * columns];
    if (cell && !strip.matches(':hover, :focus-within'))
      strip.scrollTop = cell.offsetTop - cell.offsetHeight - 3;
  }, [row, columns]);
  const moveFocus = (event: KeyboardEvent): void => {
    const offset = {
      ArrowLeft: -1,
      ArrowRight: 1,
      ArrowUp: -columns,
      ArrowDown: columns,
      Home: -Infinity,
      End: Infinity,
    }[event.key];
    if (offset === undefined) return;
    event.preventDefault();
    const next = Math.max(0, Math.min(seeds.length - 1, focused + offset));
    box.current?.querySelectorAll('button')[next]?.focus();
  };
  return (
    <div
      ref={box}
      className="code-seeds"
      data-few-failures={seeds.filter((status) => status === 'failed').length <= MAX_EMPHASIZED_FAILURES}
      role="toolbar"
      aria-label="Seeds"
      style={{ gridTemplateColumns: `auto repeat(${columns}, 1fr)` }}
      onKeyDown={moveFocus}
    >
      {seeds.map((status, index) => (
        <Cell
          key={index}
          {...{ is: status, index, setFocused }}
          seed={firstSeed + index}
          startsRow={index % columns === 0}
          isShown={firstSeed + index === shownSeed}
          isTabStop={index === focused}
        />
      ))}
    </div>
  );
}

interface CellProps {
  /** The result of this seed. */
  is: keyof typeof STATUS_LABELS;
  index: number;
  seed: number;
  startsRow: boolean;
  isShown: boolean;
  isTabStop: boolean;
  setFocused: (index: number) => void;
}

const Cell = memo(function Cell({
  is: status,
  index,
  seed,
  startsRow,
  isShown,
  isTabStop: isStop,
  setFocused,
}: CellProps) {
  const name = `Seed ${seed}: ${STATUS_LABELS[status]}`;
  return (
    <>
      {startsRow && <span aria-hidden="true">{seed}</span>}
      <button
        type="button"
        title={name}
        aria-label={name}
        aria-current={isShown}
        aria-disabled={status === 'waits'}
        data-is={status}
        tabIndex={isStop ? 0 : -1}
        onFocus={() => {
          setFocused(index);
        }}
        onClick={() => {
          watchSeed(seed);
        }}
      />
    </>
  );
});
