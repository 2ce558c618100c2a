/** The id and the files of a lab, for `lab:new` and `lab:check`. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Failure, root } from './failure.mjs';
import { filesBelow } from './files.mjs';

export const LABS = join(root, 'src', 'labs');
/** One folder deeper than a lab, where the globs of labs do not find it. */
const TEMPLATE = 'src/labs/testing/template';
const TEMPLATE_TITLE = 'Lab template';

/** The question of a new lab contains its title, and must fit its card. */
const MAX_ID_LENGTH = 30;
/** Routes of the page, and folders of the built site. A lab has one of each, named by its id. */
const ADDRESSES = [
  'build',
  'challenges',
  'class',
  'code',
  'interview',
  'talk',
  'talks',
  'assets',
  'docs',
  'glossary',
  'stories',
];

/**
 * The id among the arguments of a command.
 * @param {string} command
 * @param {string[]} args
 * @throws Failure unless the only argument has the form of an id
 */
export function readId(command, args) {
  if (args.length !== 1) throw new Failure(`Give the id of one lab, as in: npm run ${command} ticketing`);
  const [id] = args;
  if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(id))
    throw new Failure(
      `${JSON.stringify(id)} is not a lab id: start with a letter, and use lowercase letters, digits and single hyphens.`,
    );
  return id;
}

/**
 * Why a new lab cannot have this id, or null.
 * @param {string} id
 */
export function newIdProblem(id) {
  if (id.length > MAX_ID_LENGTH) return `"${id}" is too long: use at most ${MAX_ID_LENGTH} characters.`;
  if (existsSync(join(LABS, id))) return `src/labs/${id} already exists: choose another id.`;
  if (existsSync(join(LABS, 'outages', id))) return `"${id}" is the id of an outage: choose another id.`;
  // Ids are keys of plain objects, and an import cannot tell a folder from a module of the same name.
  const isReserved = ADDRESSES.includes(id) || id in {} || existsSync(join(LABS, `${id}.ts`));
  return isReserved ? `"${id}" is a reserved name: choose another id.` : null;
}

/**
 * The texts of a new lab's source files, by their paths in its folder.
 * @param {string} id
 * @returns {Map<string, string>}
 */
export function renderTemplate(id) {
  const title = id.charAt(0).toUpperCase() + id.slice(1).replaceAll('-', ' ');
  /** @param {string} name */
  const render = (name) =>
    readFileSync(join(root, TEMPLATE, name), 'utf8')
      .replaceAll(TEMPLATE_TITLE, title)
      .replaceAll("from '../", "from '");
  // Vitest would run this file if it were in the template.
  const test = `import { testLab } from '../testing/every-lab';\n\nawait testLab('${id}');\n`;
  const names = filesBelow(TEMPLATE).map((file) => file.slice(TEMPLATE.length + 1));
  return new Map(names.map((name) => [name, render(name)])).set('lab.test.ts', test);
}

/**
 * The source files that every lab has and this one lacks.
 * @param {string} id
 */
export function missingFiles(id) {
  return [...renderTemplate(id).keys()].filter((name) => !existsSync(join(LABS, id, name)));
}
