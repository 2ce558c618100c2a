/**
 * The browser tests that are about a file of the page. They do not import it, so words tie them to it: the names in its
 * path, and the texts and attributes that it shows and they look for. The rarer a word, the more it counts.
 */
import { isBrowserTest, isTest } from './files.mjs';
import { usersOf } from './project.mjs';

/** The most specs for one file or lab. */
const MOST = 3;
/** A word that more specs have, such as *Close*, says nothing of what they are about. */
const COMMON = 6;
/** A phrase that only one module and one spec have counts 1. */
const SCORE = { ofName: 2, least: 0.5 };

const NO_TEXT = /^import [^;]*;|^ *test(\.\w+)?\(.*/gm;
/** Strings, regular expressions and the text of JSX. */
const LITERAL = /'([^'\n]*)'|"([^"\n]*)"|`([^`]*)`|(?<=[(: ])\/([^/\n]+)\/|(?<!=)>([^<>=;]+)</g;
const PLACEHOLDER = /\$?\{[^}]*\}|\\\w/g;
const WORDS = /[A-Za-z][\w-]*(?: [\w-]+)*/g;
const ATTRIBUTE = /\bdata-[a-z-]+/g;

/**
 * Labels and attributes. A spec may quote a part of a longer text, so that counts as each three words in a row.
 * @param {string} code
 */
function phrasesIn(code) {
  const texts = [...code.replace(NO_TEXT, '').matchAll(LITERAL)].map((groups) => groups.slice(1).join(''));
  const runs = texts.flatMap((text) => text.replace(PLACEHOLDER, '|').match(WORDS) ?? []);
  const phrases = runs.flatMap((run) => {
    const words = run.split(' ');
    if (words.length > 3) return words.slice(2).map((_, at) => words.slice(at, at + 3).join(' '));
    // A single word in lower case is an identifier.
    return /^[A-Z]| /.test(run) ? run : [];
  });
  return [...phrases, ...(code.match(ATTRIBUTE) ?? [])];
}

/**
 * The words in a path, in the singular, so that `story.md` meets `stories.spec.ts`.
 * @param {string} path
 */
function namesIn(path) {
  const words = path.replace(/^(src|e2e)\/(app\/[^/]+\/(?=.*\/))?|\..*/g, '').split(/[/-]/);
  return words.map((word) => word.replace(/ies$/, 'y').replace(/s$/, ''));
}

/** @param {[spec: string, score: number][]} scores */
function best(scores) {
  const sorted = scores.toSorted(([a, ofA], [b, ofB]) => ofB - ofA || a.localeCompare(b));
  return sorted.slice(0, MOST).map(([spec]) => spec);
}

/**
 * The specs of other browsers are left out, because they need those to be installed.
 * @param {import('./project.mjs').Project} project
 */
export function relatedSpecs({ code, tests, importers, namers }) {
  const all = tests.filter((test) => isBrowserTest(test) && !test.startsWith('e2e/engines/'));
  const specs = new Map(all.map((spec) => [spec, code.get(spec) ?? '']));
  const source = new Map([...code].filter(([file]) => !/^e2e\/|\.test\.|\/testing\/|\.css$/.test(file)));
  const specsWithName = usersOf(specs, namesIn);
  const specsWith = usersOf(specs, (_spec, text) => phrasesIn(text));
  const modulesWith = usersOf(source, (_file, text) =>
    phrasesIn(text).filter((one) => specsWith(one).length > 0),
  );

  /** @param {string[]} files */
  function sharingWords(files) {
    /** @type {Map<string, number>} */
    const scores = new Map();
    /** @param {string[]} sharing @param {number} score */
    const share = (sharing, score) => {
      if (sharing.length > COMMON) return;
      for (const spec of sharing) scores.set(spec, (scores.get(spec) ?? 0) + score / sharing.length);
    };
    for (const name of new Set(files.flatMap(namesIn))) share(specsWithName(name), SCORE.ofName);
    for (const phrase of new Set(files.flatMap((file) => phrasesIn(code.get(file) ?? ''))))
      share(specsWith(phrase), 1 / Math.max(1, modulesWith(phrase).length));
    return best([...scores].filter(([, score]) => score >= SCORE.least));
  }

  return {
    all,
    /** A file without such words, as many style sheets are, has the specs of its importers. @param {string} file */
    ofFile(file) {
      const own = sharingWords([file]);
      return own.length > 0 ? own : sharingWords(importers(file).filter((one) => !isTest(one)));
    },
    /** Those that name a lab most often: many specs open one only to test something else. @param {string} id */
    ofLab(id) {
      const naming = namers(id).filter((file) => specs.has(file));
      return best(naming.map((spec) => [spec, specs.get(spec)?.split(id).length ?? 0]));
    },
  };
}
