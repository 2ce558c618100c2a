/**
 * The tests that `test:changed` runs: those of the changed labs and features, and the main journeys. Nearly every change
 * can reach every browser test, so this is a part of what `reach.mjs` finds, and a fault may show only in the rest.
 */
import { isBrowserTest, isTest, testFiles } from './files.mjs';
import { PAGE, readProject, spread } from './project.mjs';
import { directUsers, isStory, labOf, reachedBy, setsUpAll, unitTestsUsing } from './reach.mjs';
import { relatedSpecs } from './related-specs.mjs';
import { selectTier } from './tiers.mjs';

/** @typedef {import('./project.mjs').Project} Project */
/** @typedef {import('./tiers.mjs').Selection} Selection */

const NOT_LONG = '^(?!.*@long\\b)';
/** Code that more labs use is about none of them. */
const FEW_LABS = 3;
/** Tests that `FAULTLINE_LABS` limits. */
const OF_EACH_LAB = /\btestedLabs\b/;
/** Code that takes the text of a story from an opened lab. */
const TAKES_STORY = /\.story\b|[{,] story[, ].*\}( =|:|\))/;

/** @param {import('./tiers.mjs').Tier} tier */
const filesOf = (tier) => selectTier(tier).flatMap(({ files }) => files);
const journeys = filesOf('quick');
const notAllLong = new Set([...journeys, ...filesOf('full'), ...filesOf('slow')]);
const long = new Set(testFiles().filter((file) => !notAllLong.has(file)));

/**
 * These files and all that import them, without the step from the page to every spec.
 * @param {string[]} files
 * @param {Project} project
 */
const importersOf = (files, { importers }) => spread(files, (file) => (file === PAGE ? [] : importers(file)));

/**
 * The labs and outages that a file is a part of, or that use it.
 * @param {string} file
 * @param {Project} project
 */
function labsUsing(file, project) {
  const users = [...spread([file], (one) => directUsers(one, project))];
  return [...new Set(users.flatMap((one) => labOf(one) ?? []))].filter((id) =>
    ['labs', 'labs/outages'].some((folder) => project.code.has(`src/${folder}/${id}/lab.ts`)),
  );
}

/**
 * A story changes no run, so of the tests of its lab it needs only those that read it.
 * @param {string} story
 * @param {Project} project
 */
function testsReading(story, { code, importers, globbers, readers }) {
  const takers = [...code].flatMap(([file, text]) => (TAKES_STORY.test(text) ? file : []));
  const viaHelpers = takers.filter((file) => file.includes('/testing/')).flatMap(importers);
  // The tests of the commands have such paths only as examples.
  const reading = readers(story).filter((file) => !file.startsWith('src/tools/scripts/'));
  return [...importers(story), ...globbers(story), ...reading, ...takers, ...viaHelpers];
}

/** @param {string[]} changed @param {Project} project */
function selectUnitTests(changed, project) {
  const stories = changed.filter(isStory);
  const reading = new Set(stories.flatMap((story) => testsReading(story, project)));
  const ofStories = reachedBy(stories, project).unit.filter((test) => reading.has(test));
  const others = changed.filter((file) => !isStory(file));
  return [...new Set([...unitTestsUsing(others, project), ...ofStories])];
}

/**
 * @param {string[]} changed
 * @param {Project} project
 * @returns {{ whole: string[], ofLabs: string[], labs: string[] }} of the files `ofLabs`, only the tests of these labs
 */
function selectSpecs(changed, project) {
  const { code, readers } = project;
  const related = relatedSpecs(project);
  const starts = [...changed, ...changed.flatMap((file) => (labOf(file) ? [] : readers(file)))];
  const importing = importersOf(starts, project);
  const source = changed.filter(
    (file) => /^src\/(?!tools\/(?!vite-plugins))/.test(file) && !/\.test\.|\/testing\//.test(file),
  );
  /** @param {string[]} files */
  const labsOf = (files) => [
    ...new Set(
      files
        .map((file) => labsUsing(file, project))
        .filter(({ length }) => length <= FEW_LABS)
        .flat(),
    ),
  ];
  const whole = [
    ...[...importing].filter((file) => isTest(file) && isBrowserTest(file) && code.has(file)),
    ...source.flatMap((file) => related.ofFile(file)),
    ...labsOf(source).flatMap((id) => related.ofLab(id)),
  ];
  const labs = labsOf(source.filter((file) => !isStory(file)));
  const ofLabs = labs.length > 0 ? related.all.filter((spec) => OF_EACH_LAB.test(code.get(spec) ?? '')) : [];
  return { whole, ofLabs, labs };
}

/**
 * @param {string[]} changed paths from the root of the project
 * @param {Project} project
 * @returns {{ unit: Selection, whole: Selection, byTitle: Selection, labs: string[] | null }} the browser tests are
 * whole files, and journeys and tests of labs by their titles; `labs` is null for all of them
 */
export function selectFor(changed, project = readProject()) {
  const { browser } = reachedBy(changed, project);
  const specs = selectSpecs(changed, project);
  const whole = browser.filter((spec) => specs.whole.includes(spec));
  const byTitle = browser.filter(
    (spec) => !whole.includes(spec) && [...journeys, ...specs.ofLabs].includes(spec),
  );
  /** @param {string[]} files @param {string} titles */
  const selection = (files, titles = '') => ({
    files: files.filter((file) => !long.has(file)).sort(),
    titles: NOT_LONG + titles,
  });
  // What a test of each lab imports, such as the kernel, is part of the run of all labs.
  const isEveryLab =
    changed.some(setsUpAll) ||
    [...importersOf(changed, project)].some(
      (file) => isTest(file) && OF_EACH_LAB.test(project.code.get(file) ?? ''),
    );
  return {
    unit: selection(selectUnitTests(changed, project)),
    whole: selection(whole),
    byTitle: selection(byTitle, `.*(${['@quick', ...specs.labs.map((id) => `\\b${id}`)].join('|')})\\b`),
    labs: isEveryLab ? null : [...new Set(changed.flatMap((file) => labsUsing(file, project)))].sort(),
  };
}
