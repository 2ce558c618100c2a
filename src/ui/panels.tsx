/**
 * Panels next to each other or one below the other. The user moves the separators between them with the mouse, or
 * with the arrow keys, Home and End. During the move the sizes are set on the elements directly, so React renders
 * nothing.
 */
import { createContext, useContext, useMemo, useRef, type PointerEvent, type ReactNode } from 'react';
import { classes } from './classes';
import styles from './panels.module.css';

/** Sizes of the panels of a group by their id, in percent. */
export type Layout = Readonly<Record<string, number>>;

interface GroupProps {
  orientation: 'horizontal' | 'vertical';
  /** Initial sizes, which replace those of the panels. */
  defaultLayout?: Layout;
  /** The user has moved a separator. */
  onLayoutChanged?: (layout: Layout) => void;
  children: ReactNode;
}

const GroupContext = createContext<Omit<GroupProps, 'children'>>({ orientation: 'horizontal' });

export function Group({ orientation, defaultLayout, onLayoutChanged, children }: GroupProps) {
  const group = useMemo(
    () => ({ orientation, defaultLayout, onLayoutChanged }),
    [orientation, defaultLayout, onLayoutChanged],
  );
  return (
    <div className={classes(styles.group, styles[orientation])}>
      <GroupContext value={group}>{children}</GroupContext>
    </div>
  );
}

interface PanelProps {
  id: string;
  /** A CSS length, which stays when the window changes. Panels without one share the remaining space. */
  defaultSize?: string;
  minSize?: string;
  maxSize?: string;
  children: ReactNode;
}

export function Panel({ id, defaultSize, minSize, maxSize, children }: PanelProps) {
  const { orientation, defaultLayout } = useContext(GroupContext);
  const share = defaultLayout?.[id];
  const basis = share === undefined ? defaultSize : `${share}%`;
  const flex = defaultSize === undefined ? `${share ?? 1} 1 0px` : `0 1 ${String(basis)}`;
  const limits =
    orientation === 'vertical'
      ? { minHeight: minSize, maxHeight: maxSize }
      : { minWidth: minSize, maxWidth: maxSize };
  return (
    <div className={styles.panel} data-panel={id} style={{ flex, ...limits }}>
      {children}
    </div>
  );
}

/** The distance that an arrow key moves a separator, as a share of the group. */
const KEY_SHARE = 0.05;

export function Separator({ 'aria-label': label }: { 'aria-label': string }) {
  const { orientation, onLayoutChanged } = useContext(GroupContext);
  const vertical = orientation === 'vertical';
  const drag = useRef<{ from: number; border: Border } | null>(null);
  const placeOf = (event: PointerEvent): number => (vertical ? event.clientY : event.clientX);
  const end = (): void => {
    if (drag.current) onLayoutChanged?.(layoutAround(drag.current.border));
    drag.current = null;
  };
  return (
    <div
      ref={(separator) => {
        if (separator) reportPlace(borderAt(separator, vertical));
      }}
      role="separator"
      tabIndex={0}
      className={styles.separator}
      aria-orientation={vertical ? 'horizontal' : 'vertical'}
      aria-label={label}
      aria-valuenow={0}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        drag.current = { from: placeOf(event), border: borderAt(event.currentTarget, vertical) };
      }}
      onPointerMove={(event) => {
        if (drag.current) move(drag.current.border, placeOf(event) - drag.current.from);
      }}
      onPointerUp={end}
      onPointerCancel={end}
      onKeyDown={(event) => {
        const border = borderAt(event.currentTarget, vertical);
        const by = wayOf(event.key, vertical) * border.whole;
        if (by === 0) return;
        event.preventDefault();
        event.stopPropagation();
        move(border, by);
        onLayoutChanged?.(layoutAround(border));
      }}
    />
  );
}

/** The distance that a key moves a separator, as a share of the group; 0 for other keys. */
function wayOf(key: string, vertical: boolean): number {
  if (key === 'Home') return -1;
  if (key === 'End') return 1;
  if (key === (vertical ? 'ArrowUp' : 'ArrowLeft')) return -KEY_SHARE;
  return key === (vertical ? 'ArrowDown' : 'ArrowRight') ? KEY_SHARE : 0;
}

/** A separator and the panels on both sides, with their lengths at the beginning of the move. */
interface Border {
  separator: HTMLElement;
  vertical: boolean;
  /** Length of the group. */
  whole: number;
  sides: readonly { panel: HTMLElement; length: number; least: number; most: number }[];
}

function lengthOf(element: Element, vertical: boolean): number {
  const { width, height } = element.getBoundingClientRect();
  return vertical ? height : width;
}

function borderAt(separator: HTMLElement, vertical: boolean): Border {
  const { parentElement: group, previousElementSibling, nextElementSibling } = separator;
  const whole = group ? lengthOf(group, vertical) : 0;
  const limit = (text: string, none: number): number => {
    const length = text.endsWith('%') ? (parseFloat(text) * whole) / 100 : parseFloat(text);
    return Number.isNaN(length) ? none : length;
  };
  const sides = [previousElementSibling, nextElementSibling]
    .filter((panel) => panel instanceof HTMLElement)
    .map((panel) => {
      const { minWidth, minHeight, maxWidth, maxHeight } = getComputedStyle(panel);
      const least = limit(vertical ? minHeight : minWidth, 0);
      const most = limit(vertical ? maxHeight : maxWidth, Infinity);
      return { panel, length: lengthOf(panel, vertical), least, most };
    });
  return { separator, vertical, whole, sides };
}

/** Moves a separator as far as the panels on both sides allow. */
function move(border: Border, by: number): void {
  const [before, after] = border.sides;
  if (!before || !after) return;
  const low = Math.max(before.least - before.length, after.length - after.most);
  const high = Math.min(before.most - before.length, after.length - after.least);
  const way = Math.min(high, Math.max(low, by));
  resize(before.panel, before.length + way);
  resize(after.panel, after.length - way);
  reportPlace(border);
}

function resize({ style }: HTMLElement, length: number): void {
  style.flex = style.flexGrow === '0' ? `0 1 ${length}px` : `${length} 1 0px`;
}

/** Reports the position of a separator between its panels, in percent. */
function reportPlace({ separator, vertical, sides }: Border): void {
  const [before = 0, after = 0] = sides.map(({ panel }) => lengthOf(panel, vertical));
  const place = before + after > 0 ? (100 * before) / (before + after) : 0;
  separator.setAttribute('aria-valuenow', String(Math.round(place)));
}

/** The sizes of all panels of the group. */
function layoutAround({ separator, vertical, whole }: Border): Layout {
  const panels = [...(separator.parentElement?.children ?? [])].flatMap((panel) => {
    const id = panel instanceof HTMLElement ? panel.dataset.panel : undefined;
    return id === undefined ? [] : [{ id, length: lengthOf(panel, vertical) }];
  });
  return Object.fromEntries(
    panels.map(({ id, length }) => [id, Number(((100 * length) / whole).toFixed(3))]),
  );
}
