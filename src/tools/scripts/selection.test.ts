/** What `test:changed` runs. */
import { describe, expect, it } from 'vitest';
import { isBrowserTest } from './files.mjs';
import { projectOf } from './project.mjs';
import { relatedSpecs } from './related-specs.mjs';
import { selectFor } from './selection.mjs';
import { selectTier } from './tiers.mjs';

const journeys = selectTier('quick').flatMap(({ files }) => files.filter(isBrowserTest));
const takes = ({ titles }: { titles: string }, title: string) => new RegExp(titles).test(title);

describe('the selection', () => {
  it('for a story has the tests that read it, and the main journeys', () => {
    const { unit, whole, byTitle, labs } = selectFor(['src/labs/saga/story.md']);
    expect(labs).toEqual(['saga']);
    const readers = ['saga/lab', 'story-numbers', 'variants', 'sources'].map(
      (name) => `src/labs/${name}.test.ts`,
    );
    expect(unit.files).toEqual(expect.arrayContaining(readers));
    expect(unit.files).not.toContain('src/labs/golden.test.ts');
    expect(unit.files).not.toContain('src/labs/raft/lab.test.ts');
    expect(whole.files).toContain('e2e/stories.spec.ts');
    expect(byTitle.files).toEqual(journeys.filter((file) => !whole.files.includes(file)).sort());
  });

  it('for an algorithm has its lab in the tests over all labs, also slow ones, and no long test', () => {
    const { unit, whole, byTitle, labs } = selectFor(['src/patterns/gossip/member.ts']);
    expect(labs).toEqual(['gossip']);
    expect(unit.files).toEqual(
      expect.arrayContaining(['src/labs/gossip/lab.test.ts', 'src/labs/golden.test.ts']),
    );
    expect([...whole.files, ...byTitle.files]).toContain('e2e/faults.spec.ts');
    const marked = (title: string, tier: string) => `${title} @${tier}`;
    const wanted = [marked('a journey', 'quick'), 'Crash works in gossip', marked('gossip: Reset', 'slow')];
    const long = marked('gossip plays', 'long');
    expect([...wanted, long, 'Crash works in saga'].filter((title) => takes(byTitle, title))).toEqual(wanted);
    for (const one of [unit, whole])
      expect([...wanted, long].filter((title) => takes(one, title))).toEqual(wanted);
  });

  it.each([
    ['nodes/saga/saga-participant/index.ts', ['saga']],
    ['nodes/gossip/gossip-member/detail.ts', ['gossip']],
    ['nodes/raft/invariants/raft-linearizable.ts', ['paxos', 'raft']],
    ['labs/outages/slack-2022/lab.ts', ['slack-2022']],
    ['kernel/events/queue.ts', null],
  ])('for %s has the labs %j', (file, labs) => {
    expect(selectFor([`src/${file}`]).labs).toEqual(labs);
  });

  it.each([
    ['src/app/features/film/film-dialog.tsx', 'e2e/films.spec.ts'],
    ['src/app/features/guide/dialogs.module.css', 'e2e/guides.spec.ts'],
    ['e2e/why.spec.ts', 'e2e/why.spec.ts'],
    ['e2e/fault-tools.ts', 'e2e/faults.spec.ts'],
    ['docs/tutorials/give-a-talk.md', 'e2e/tutorials.spec.ts'],
  ])('for %s has all of %s, and no spec of another feature', (file, spec) => {
    const { whole } = selectFor([file]);
    expect(whole.files).toContain(spec);
    expect(whole.files).not.toContain('e2e/mermaid.spec.ts');
  });

  it('for a unit test has no browser test', () => {
    const { unit, whole, byTitle } = selectFor(['src/labs/saga/lab.test.ts']);
    expect(unit.files).toContain('src/labs/saga/lab.test.ts');
    expect([...whole.files, ...byTitle.files]).toEqual([]);
  });
});

describe('a file of the page', () => {
  const closing = Array.from(
    { length: 7 },
    (_, at) => [`e2e/other${at}.spec.ts`, `click('Close');`] as const,
  );
  const texts = Object.entries({
    'e2e/diaries.spec.ts': '',
    'e2e/label.spec.ts': `page.getByRole('button', { name: /^Water all/ });`,
    'e2e/sentence.spec.ts': `expect(page).toContainText('has no leaves');`,
    'e2e/attribute.spec.ts': `page.locator('[data-pot="1"]');`,
    'src/app/features/diary/dates.ts': '',
    'src/app/features/a/button.tsx': `import css from './button.css';\n<button>Water all</button>`,
    'src/app/features/a/status.ts': 'const status = `The plant ${name} has no leaves left.`;',
    'src/app/features/a/item.tsx': '<li data-pot={id} />',
    'src/app/features/a/dialog.tsx': '<button>Close</button>',
  });
  const related = relatedSpecs(projectOf(new Map([...closing, ...texts])));

  it.each([
    ['the name of its folder', 'diary/dates.ts', ['diaries']],
    ['a label', 'a/button.tsx', ['label']],
    ['a part of a sentence', 'a/status.ts', ['sentence']],
    ['an attribute', 'a/item.tsx', ['attribute']],
    ['the module that imports it', 'a/button.css', ['label']],
    ['no word that many specs have', 'a/dialog.tsx', []],
  ])('is tied to a spec by %s', (_how, file, specs) => {
    expect(related.ofFile(`src/app/features/${file}`)).toEqual(specs.map((name) => `e2e/${name}.spec.ts`));
  });
});
