/** The search finds subtle bugs of Raft. `npm run test:long` prints a row for each. */
import { expect, it } from 'vitest';
import { checked } from './testing/checks';
import { PLANTED, raftWith, type PlantedBug } from './testing/planted';

const bugs = Object.keys(PLANTED) as PlantedBug[];

it(
  'finds all within 1,000 seeds, most within 15, and most within 100 with three faults or fewer @long',
  { timeout: 3_600_000 },
  async () => {
    let [early, simple] = [0, 0];
    for (const bug of bugs) {
      const { failure, drawnFaults } = await checked('raft', raftWith(bug), { seeds: 1_000 });
      if (!failure) throw new Error(`Not found: a Raft that ${bug}.`);
      process.stdout.write(`| ${bug} | ${failure.seed} | ${drawnFaults} | ${failure.inputs.length} |\n`);
      if (failure.seed <= 15) early++;
      if (failure.seed <= 100 && failure.inputs.length <= 3) simple++;
    }
    expect(early).toBeGreaterThan(bugs.length / 2);
    expect(simple).toBeGreaterThan(bugs.length / 2);
  },
);
