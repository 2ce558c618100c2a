/** The cost of a search: a Zab cluster elects a leader, which crashes at once, and then the next one. */
import { Simulation } from '../../kernel/simulation';
import { lab } from '../../labs/zab/lab';
import { buildModel } from '../../scenario/model/build';
import { builtIn } from '../../scenario/model/parts';
import { rateOf, sized } from './measure';

const RUNS = 2_000;

/** Runs on until a server is ready to take writes. @returns its id */
function untilLeader(sim: Simulation, former: string): string {
  for (;;) {
    for (const { id, mode } of sim.world.nodes) if (mode === 'leader' && id !== former) return id;
    if (sim.advance(Infinity, Infinity, true) === 0) throw new Error('A cluster has come to a halt.');
  }
}

/** Elections of five servers a second, each with discovery and synchronisation, the trace hash and all invariants. */
export function zabElections(): number {
  const model = buildModel(builtIn, lab.scenario, { 'clients.sessions': 0 }, 1, lab.invariants);
  const millions = rateOf(() => {
    for (let seed = 1; seed <= sized(RUNS); seed++) {
      const sim = new Simulation(model, { without: ['windows'], seed });
      const target = untilLeader(sim, '');
      const atUs = sim.world.nowUs + 1;
      sim.setInputs([{ id: 'crash', atUs, untilUs: null, action: 'crash', target, args: [], muted: false }]);
      untilLeader(sim, target);
      if (sim.activity.invariantsBroken > 0) throw new Error('A promise was broken.');
    }
    return 2 * sized(RUNS);
  });
  return millions * 1e6;
}
