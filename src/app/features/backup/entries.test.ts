/** No work is forgotten: the backup knows every name under which the page stores something. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { entryKindOf, exclusionReason } from './entries';

const APP = join(import.meta.dirname, '../..');
const files = readdirSync(APP, { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => /\.tsx?$/.test(path) && !/\.test\.|testing\/|^features\/backup\//.test(path))
  .map((path) => ({ path, code: readFileSync(join(APP, path), 'utf8').replace(/\/\*[^]*?\*\//g, '') }));
const writers = files.filter(({ code }) =>
  /import \{[^}]*\b(writeText|writeAll|saveFields)\b[^}]*\} from '[./\w]+\/storage'/.test(code),
);

/** Examples of the names that a file makes. */
function namesIn(code: string): string[] {
  const slots = [...code.matchAll(/\bSlot (?:=|\|)([ |'\w]+)/g)].flatMap(
    ([, list = '']) => list.match(/\w+/g) ?? [],
  );
  return [...code.matchAll(/['`]((?:faultline\.|react-resizable-panels:).*?)['`];/g)]
    .flatMap(([, name = '']) =>
      name.includes('${slot}') ? slots.map((slot) => name.replace('${slot}', slot)) : name,
    )
    .map((name) => name.replace(/\$\{.*?\}(?=[.:]|$)|(?<=\.)$/g, 'id'));
}

it('has each stored name in the backup, or a reason why not', () => {
  const names = writers.flatMap(({ code }) => namesIn(code));
  expect(names).toEqual(expect.arrayContaining(['faultline.system.id', 'faultline.code.id.failures']));
  expect(names.filter((name) => !entryKindOf(name) && exclusionReason(name) === undefined)).toEqual([]);
});

it('finds the names in each file that stores something', () => {
  // These take their names from other files.
  expect(writers.filter(({ code }) => namesIn(code).length === 0).map(({ path }) => path)).toEqual([
    'features/progress/file.ts',
    'features/talk/store.ts',
    'state/storage/versions.ts',
  ]);
});

it('knows all ways to the storage of the browser', () => {
  const users = files.filter(({ code }) => /\b(localStorage|sessionStorage|indexedDB|openDB)\b/.test(code));
  expect(users.map(({ path }) => path).sort()).toEqual([
    'features/share/shelf.ts',
    // Belongs to the history of one tab, so a backup leaves it out.
    'state/storage/entry-runs.ts',
    'state/storage/storage.ts',
  ]);
  expect(users.flatMap(({ code }) => code.match(/createObjectStore\('\w+'/g) ?? [])).toEqual([
    "createObjectStore('drafts'",
  ]);
});
