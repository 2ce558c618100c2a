/** The banner that offers to restore an autosaved run from an earlier visit. */
import { Button } from '../../../ui/button';
import { DismissButton } from '../../../ui/dismiss-button';
import { openSavedRuns } from '../../state/dialogs';
import type { Draft } from '../../state/storage/drafts';
import { declineRestore, openRun } from './kept';
import { Banner } from './banner';

export function RestoreBanner({ offer }: { offer: Draft & { line: string } }) {
  return (
    <Banner text={offer.line}>
      <Button size="small" onClick={() => void openRun(offer)}>
        Open it
      </Button>
      <Button size="small" look="ghost" onClick={openSavedRuns}>
        All recent runs…
      </Button>
      <DismissButton label="Not now" onClick={declineRestore} />
    </Banner>
  );
}
