/** The nodes and links that took part in breaking a promise. They are lit for as long as the line tells of it. */
import { useEffect } from 'react';
import { create } from 'zustand';
import { useHeldLine } from '../line/held-line';
import { controller } from '../run/controller';
import { useLab } from '../run/store';
import { litBy, type Lit } from '../why/lit';

export const useBlamed = create<{ blamed: Lit | null }>(() => ({ blamed: null }));

/** Keeps the lit set in step with the line. */
export function useBlaming(isWanted: boolean): void {
  const broken = useLab(({ invariants }) =>
    invariants.flatMap(({ brokenAtUs, brokenAtEvent }) => (brokenAtUs >= 0 ? [brokenAtEvent] : [])).join(' '),
  );
  const event = useHeldLine(({ held }) =>
    held?.told?.parts
      .flatMap(({ link }) => (link && 'event' in link ? [link.event] : []))
      .find((told) => broken.split(' ').includes(String(told))),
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
