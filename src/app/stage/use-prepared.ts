import { useEffect, useState } from 'react';
import { preloadLetters } from '../canvas/letter/parts';
import { Plot } from '../charts/lazy-plot';
import { CardInside, Wires } from '../inside/parts';
import { loadDrawers } from '../instruments/drawers';
import { loadMenus } from '../loading/menu-code';
import { controller } from '../run/controller';
import { useLab } from '../run/store';
import { useShare } from '../share/state';
import { VIEWS } from '../views/views';
import { planTalk } from './talk';

/**
 * Loads all that a talk can need, so that it goes on without a network.
 * @returns whether the loading is over
 */
export function usePrepared(): boolean {
  const isOpen = useShare(({ hasArrived }) => hasArrived);
  const [isPrepared, setPrepared] = useState(false);
  useEffect(() => {
    if (!isOpen) return;
    const { lab, opened } = useLab.getState();
    loadMenus();
    void Promise.allSettled([
      controller.ask('prepare', {}),
      planTalk(),
      Plot.preload(),
      preloadLetters(),
      CardInside.preload(),
      Wires.preload(),
      loadDrawers('all'),
      controller.look('insides', {
        cards: opened?.nodes.filter(({ hasInside }) => hasInside).map(({ id }) => ({ id })) ?? [],
        names: {},
      }),
      import('../commands/palette'),
      ...(lab?.views ?? []).map(async (id) => VIEWS[id]?.preload()),
      document.fonts.load(`1em ${getComputedStyle(document.body).getPropertyValue('--mono')}`),
    ]).then(() => {
      setPrepared(true);
    });
  }, [isOpen]);
  return isPrepared;
}
