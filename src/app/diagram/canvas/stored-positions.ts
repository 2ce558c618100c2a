/** Persists the positions to which the user has dragged the nodes of a lab. */
import { create } from 'zustand';
import { OWN_LAB } from '../../../scenario/system/types';
import { fieldsOf, loadFields, saveFields, type StorageFormat } from '../../state/storage/storage';
import type { Point } from '../../../drawing/geometry';

const KEY_PREFIX = 'faultline.layout.';
/** Early releases wrote the same fields without a version. */
const FORMAT: StorageFormat = { subject: 'layout', version: 1, migrations: { 0: (old) => old } };

type Positions = Readonly<Record<string, Point>>;

/** Positions in a custom system. They are kept with its drawing, not under a storage key of their own. */
export const useCustomPositions = create<Positions>(() => ({}));

/** All custom systems share one lab id, so the positions of one would otherwise reach the next. */
export function forgetCustomPositions(): void {
  useCustomPositions.setState({}, true);
}

/** The positions that the user has chosen for nodes of a lab. Invalid stored data give none. */
export function loadPositions(labId: string): Positions {
  if (labId === OWN_LAB) return useCustomPositions.getState();
  const entries = Object.entries(loadFields(KEY_PREFIX + labId, FORMAT)).filter(
    (entry): entry is [string, Point] => {
      const { x, y } = fieldsOf(entry[1]);
      return Number.isFinite(x) && Number.isFinite(y);
    },
  );
  return Object.fromEntries(entries);
}

/** Stores the positions of moved nodes. Positions that another tab has changed meanwhile are kept. */
export function savePositions(labId: string, moved: Positions): void {
  if (labId === OWN_LAB) useCustomPositions.setState(moved);
  else saveFields(KEY_PREFIX + labId, FORMAT, { ...loadPositions(labId), ...moved });
}
