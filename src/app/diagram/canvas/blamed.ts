/**
 * The nodes and links that took part in breaking an invariant.
 * They are lit while somebody points at it, in the narration or on its badge: lit unasked, they look broken.
 */
import { useEffect } from 'react';
import { create } from 'zustand';
import { usePointed } from '../../state/pointed';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { litBy, type Lit } from '../../state/why/lit';

export const useBlamed = create<{ blamed: Lit | null }>(() => ({ blamed: null }));

/** Keeps the lit set in step with the pointer. */
export function useBlaming(isWanted: boolean): void {
  const broken = useLab(({ invariants }) =>
    invariants.flatMap(({ brokenAtUs, brokenAtEvent }) => (brokenAtUs >= 0 ? [brokenAtEvent] : [])).join(' '),
  );
  const event = usePointed(({ at }) =>
    at && 'event' in at && broken.split(' ').includes(String(at.event)) ? at.event : undefined,
  );
  useEffect(() => {
    if (!isWanted || event === undefined) return;
    let isTold = true;
    void controller.ask('why', { about: 'event', event }).then((chain) => {
      if (isTold && chain)
        useBlamed.setState({ blamed: litBy(chain, useLab.getState().opened?.links ?? []) });
    });
    return () => {
      isTold = false;
      useBlamed.setState({ blamed: null });
    };
  }, [isWanted, event]);
}
