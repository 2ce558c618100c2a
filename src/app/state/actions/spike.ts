/** The traffic spike that the *Spike* button, its key and the menus start, with the size and length that the user chose. */
import { create } from 'zustand';
import { ownNodes } from '../lesson/unused';
import { isTrafficOff } from '../run/active-faults';
import { controller } from '../run/controller';
import { notify, useLab, type LabState } from '../run/store';
import type { Action } from './action';

const US_PER_S = 1_000_000;

export interface SpikeChoice {
  factor: number;
  seconds: number;
  /** The chosen group of clients. A variant that lacks it takes its first one. */
  clients: string | null;
}

export const useSpike = create<SpikeChoice>(() => ({ factor: 10, seconds: 5, clients: null }));

export function chooseSpike(choice: Partial<SpikeChoice>): void {
  useSpike.setState(choice);
}

/** The groups of the variant's traffic sources. A source without a group is its own. */
export function clientGroups(state: LabState): string[] {
  const sources = ownNodes(state).filter(({ isSource, present }) => isSource && present);
  return [...new Set(sources.map(({ group }) => group))];
}

/** The clients that the button and its key hit: a whole group, so that its traffic rises by the factor. */
export function spikedClients(state: LabState, { clients }: SpikeChoice): string | undefined {
  const groups = clientGroups(state);
  return groups.find((group) => group === clients) ?? groups.at(0);
}

/** Multiplies the traffic of a source or a group of them for a while. */
export function scaleTraffic(target: string, factor: number, seconds: number): void {
  if (isTrafficOff(useLab.getState())) notify('Traffic is off: turn it up with the Traffic slider first.');
  else void controller.act({ action: 'spike', target, args: [factor], lastsUs: seconds * US_PER_S });
}

export function spikeAction(clients: string): Action {
  const { factor, seconds } = useSpike.getState();
  return {
    id: `spike ${clients}`,
    title: `Spike ×${factor} for ${seconds} s`,
    run: () => {
      scaleTraffic(clients, factor, seconds);
    },
  };
}
