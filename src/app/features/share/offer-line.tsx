/** The banner that offers to restore an autosaved run from an earlier visit. */
import { Button } from '../../../ui/button';
import { DismissButton } from '../../../ui/dismiss-button';
import { openSavedRuns } from '../../state/dialogs';
import type { Draft } from '../../state/storage/drafts';
import { declineRun, openRun } from './kept';
import { Line } from './line';

export function OfferLine({ offer }: { offer: Draft & { line: string } }) {
  return (
    <Line text={offer.line}>
      <Button size="small" onClick={() => void openRun(offer)}>
        Open it
      </Button>
      <Button size="small" look="ghost" onClick={openSavedRuns}>
        All kept runs…
      </Button>
      <DismissButton label="Not now" onClick={declineRun} />
    </Line>
  );
}
