import { navigate } from 'wouter/use-hash-location';
import { useShare } from '../../state/share';

/** Goes to the page of another lab, and does something there once its run is open. */
export function goToLab(lab: string, then: () => void): void {
  const end = useShare.subscribe(({ home, hasArrived }, before) => {
    if (!hasArrived || before.hasArrived) return;
    end();
    if (home?.id === lab) then();
  });
  navigate(`/${lab}`);
}
