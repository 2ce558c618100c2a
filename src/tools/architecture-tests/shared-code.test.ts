import { describe, expect, it } from 'vitest';
import { sources } from './testing/sources';

/** Names of kinds that are also words for glyphs, roles and modes. They name a kind only beside the word `kind`. */
const COMMON_WORDS =
  'balancer broker cache consumer database gateway orchestrator queue replica results service shard stage'.split(
    ' ',
  );

describe('shared code knows no single system', () => {
  it('run, worker and page name no kind: they ask what a node gives', () => {
    const kinds = sources.flatMap(({ path }) => /^nodes\/[^/]+\/([^/]+)\/index\.ts$/.exec(path)?.[1] ?? []);
    const plain = kinds.filter((kind) => !COMMON_WORDS.includes(kind));
    const naming = new RegExp(
      `'(${plain.join('|')})'|(kind [!=]== |kind\\(|kinds\\b.*)'(${kinds.join('|')})'`,
      'gi',
    );
    const wrong = sources
      // The gallery names labs, and a lab may have the name of a kind.
      .filter(
        ({ isTest, path }) => !isTest && /^(run|worker|frames|drawing|app)\/(?!pages\/gallery\/)/.test(path),
      )
      .flatMap(({ path, text }) => (text.match(naming) ?? []).map((found) => `${path}: ${found}`));
    expect(wrong).toEqual([]);
  });
});
