import type { Clash, ClashPicture } from '../../../nodes/serving/view';
import { NONE } from '../../state/run/store';
import { usePictures } from './use-pictures';

export type NodeClash = ClashPicture & { id: string };

/** The servers whose logs have parted from another one. */
export function useClashes(): NodeClash[] {
  const glances = usePictures<Clash>('clash', null) ?? NONE;
  return glances.flatMap(({ id, picture }) => (picture ? [{ ...picture, id }] : []));
}
