/** Navigation to another lab, with a callback for when its run is open. */
import { navigate } from 'wouter/use-hash-location';
import { useShare } from '../../state/share';

export function goToLab(lab: string, then: () => void): void {
  const end = useShare.subscribe(({ home, hasArrived }, before) => {
    if (!hasArrived || before.hasArrived) return;
    end();
    if (home?.id === lab) then();
  });
  navigate(`/${lab}`);
}
