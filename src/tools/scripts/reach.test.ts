/** The test commands, on the files of this checkout. */
import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { dependsOn } from './imports.mjs';
import { isUnitTest, testFiles } from './files.mjs';
import { reachedBy } from './reach.mjs';

describe('a change', () => {
  it('of an algorithm reaches its kinds, their labs, and the tests over all labs for those alone', () => {
    const { unit, browser, labs } = reachedBy(['src/patterns/gossip/member.ts']);
    expect(labs).toEqual(['gossip']);
    const wanted = [
      'src/labs/gossip/lab.test.ts',
      'src/labs/golden.test.ts',
      'src/tools/architecture-tests/layers.test.ts',
    ];
    expect(unit).toEqual(expect.arrayContaining(wanted));
    expect(unit).not.toContain('src/labs/saga/lab.test.ts');
    expect(browser).toContain('e2e/labs.spec.ts');
  });

  it.each([
    ['saga/saga-participant/index.ts', ['saga']],
    ['gossip/gossip-member/detail.ts', ['gossip']],
    ['raft/invariants/raft-linearizable.ts', ['paxos', 'raft']],
  ])('of %s reaches only the labs that name it', (file, labs) => {
    expect(reachedBy([`src/nodes/${file}`]).labs).toEqual(labs);
  });

  it('of a story reaches its lab', () => {
    expect(reachedBy(['src/labs/saga/story.md']).unit).toContain('src/labs/saga/lab.test.ts');
  });

  it('of a view reaches the browser tests of its labs, and no test of a lab', () => {
    const { unit, browser } = reachedBy(['src/drawing/views/ring/words.ts']);
    expect(browser).toContain('e2e/raft.spec.ts');
    expect(unit.filter((file) => file.startsWith('src/labs/'))).toEqual([]);
  });

  it('of the kernel reaches every lab, and one of the build every test', () => {
    expect(reachedBy(['src/kernel/events/queue.ts']).labs).toBeNull();
    expect(reachedBy(['vite.config.ts']).unit.toSorted()).toEqual(testFiles().filter(isUnitTest).toSorted());
  });

  it('of a page of the manual reaches the test of links', () => {
    expect(reachedBy(['docs/how-to/teach-a-class.md']).unit).toContain(
      'src/tools/architecture-tests/links.test.ts',
    );
  });

  it('of an example reaches the test that runs it', () => {
    expect(reachedBy(['docs/systems/chat.scenario.json']).unit).toContain('src/labs/systems.test.ts');
  });
});

it('the kinds are loaded only for a test that imports their registry, also through helpers', () => {
  const needsKinds = (name: string) => dependsOn(resolve(`src/${name}.test.ts`), ['src/nodes/index.ts']);
  expect(['kernel/shared/time', 'nodes/kinds', 'labs/saga/lab'].map(needsKinds)).toEqual([false, true, true]);
});
