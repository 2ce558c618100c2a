/** What stands between the diagram and the transport: the narration, a guide's card, or an exercise's verdict. */
import type { ReactNode } from 'react';
import { GuideCard } from '../../features/guide/lazy-card';
import { NarrationBar } from '../../features/narration/narration-bar';
import { isGuideLeading, useGuide } from '../../state/guide';
import { ErrorGuard } from '../../state/loading/guard';

export function NarrationSlot({ verdict }: { verdict?: ReactNode }): ReactNode {
  const hasGuide = useGuide(({ guide }) => guide !== null);
  const isGuided = useGuide(isGuideLeading);
  return (
    <ErrorGuard what="The narration">
      {hasGuide && <GuideCard />}
      {verdict ?? (!isGuided && <NarrationBar />)}
    </ErrorGuard>
  );
}
