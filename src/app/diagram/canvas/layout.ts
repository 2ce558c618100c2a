/** The places that the user has given to nodes of a lab. */
import { create } from 'zustand';
import { OWN_LAB } from '../../../scenario/types';
import { fieldsOf, loadFields, saveFields, type StorageFormat } from '../../state/storage/storage';
import type { Point } from './geometry';

const NAME = 'faultline.layout.';
/** The first pages wrote the same fields without a version. */
const FORM: StorageFormat = { subject: 'layout', version: 1, migrations: { 0: (old) => old } };

type Places = Readonly<Record<string, Point>>;

/** The moves in the run of an own system. Its drawing keeps them. */
export const useOwnPlaces = create<Places>(() => ({}));

/** The positions that the user has chosen for nodes of a lab. Invalid stored data give none. */
export function storedPlaces(labId: string): Places {
  if (labId === OWN_LAB) return useOwnPlaces.getState();
  const entries = Object.entries(loadFields(NAME + labId, FORM)).filter((entry): entry is [string, Point] => {
    const { x, y } = fieldsOf(entry[1]);
    return Number.isFinite(x) && Number.isFinite(y);
  });
  return Object.fromEntries(entries);
}

/** Stores the positions of moved nodes. Positions that another tab has changed meanwhile are kept. */
export function storePlaces(labId: string, moved: Places): void {
  if (labId === OWN_LAB) useOwnPlaces.setState(moved);
  else saveFields(NAME + labId, FORM, { ...storedPlaces(labId), ...moved });
}
