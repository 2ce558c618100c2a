/** A hook that polls the servers for conflicts between their logs. */
import type { Clash, ClashPicture } from '../../../nodes/serving/view';
import { NONE } from '../../state/run/store';
import { usePictures } from './use-pictures';

export type NodeClash = ClashPicture & { id: string };

/** The servers whose log has diverged from another server's. */
export function useClashes(): NodeClash[] {
  const glances = usePictures<Clash>('clash', null) ?? NONE;
  return glances.flatMap(({ id, picture }) => (picture ? [{ ...picture, id }] : []));
}
