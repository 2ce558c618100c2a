/** The page of design challenges: their list, or one challenge in the builder. */
import { useEffect, useState } from 'react';
import { useLocation } from 'wouter';
import type { Checked } from '../../../patterns/reading/checked';
import { TipProvider } from '../../../ui/tip-provider';
import { lazyComponent } from '../../state/loading/lazy-component';
import { parseChallengeRoute, type ChallengeRoute } from './address';
import { ChallengeList } from './list';

const Solving = lazyComponent('The challenge', async () => (await import('./solving')).Solving);

export function ChallengesPage() {
  const [path] = useLocation();
  const [parsed, setParsed] = useState<{ path: string; route: Checked<ChallengeRoute> }>();
  useEffect(() => {
    let isNewest = true;
    void parseChallengeRoute(path).then((route) => {
      if (isNewest) setParsed({ path, route });
    });
    return () => {
      isNewest = false;
    };
  }, [path]);
  if (/^\/challenges\/?$/.test(path)) return <ChallengeList />;
  if (parsed?.path !== path) return null;
  if (!parsed.route.ok) return <ChallengeList problem={parsed.route.problem} />;
  return (
    <TipProvider>
      <Solving key={path} {...parsed.route.value} />
    </TipProvider>
  );
}
