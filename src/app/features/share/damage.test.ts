/** Tests that links still lead to the same moment after chats, mails and documents have changed them. */
import { deflateRawSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ENGINE_REVISION } from '../../../scenario/formats/revision';
import type { Moment } from '../../../scenario/formats/links/moment';
import { shortMoment } from '../../../scenario/formats/links/moment-link';
import { moments, smallMoment } from '../../../scenario/testing/moments';
import { pathOf } from '../../state/address';
import { encodedMomentIn, momentLink } from './link';
import { readLink } from './read-link';

const PAGE = 'https://faultline.example/play/';

/** The moment that a browser opens for a link. */
async function opened(link: string, lab: string): Promise<unknown> {
  const code = encodedMomentIn(new URL(link).hash, lab);
  return code === null ? null : readLink(lab, code);
}

/** A link without an end mark, as the first pages made them. */
function earlyLink(moment: Moment): string {
  return `${PAGE}#/${moment.lab}/m/1.${deflateRawSync(shortMoment(moment)).toString('base64url')}`;
}

/** Texts that follow a link: known cases, and random text of a sentence. */
const BEHIND = [
  ...['.', ',', ')', '>', '"', '”', '**', '?', ':', '?utm_source=mail', '&utm_source=mail', '\u200b'],
  ...['&amp;utm_source=mail.example', ').', '!', ';', '…', '](x)', '</a>', '/', '#top', "'", '»', '。', ' '],
];

/**
 * Characters that programs insert into a link: spaces, line ends, characters that separate or join words, and the
 * marks of Markdown and mail.
 */
const WITHIN = [
  ' ',
  '\n',
  '\r\n',
  '\t',
  '\u00a0',
  '\u200b',
  '\u200d',
  '\u2060',
  '\ufeff',
  '\u00ad',
  '\\',
  '=\r\n',
];

/** The ways in which programs escape a character. Most programs escape only some characters. */
const ESCAPES: readonly ((sign: string) => string)[] = [
  (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`,
  (sign) => `%25${sign.charCodeAt(0).toString(16)}`,
  (sign) => `&#${sign.charCodeAt(0)};`,
  (sign) => `&#x${sign.charCodeAt(0).toString(16)};`,
];

const place = fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true });
const escapes = fc.array(fc.tuple(place, fc.constantFrom(...ESCAPES)), { maxLength: 3 });
const breaks = fc.array(fc.tuple(place, fc.constantFrom(...WITHIN)), { maxLength: 4 });

/** Changes characters at random positions of a link's fragment. */
const damage = fc.tuple(escapes, breaks).map(([escaped, broken]) => (link: string): string => {
  const start = link.indexOf('#') + 1;
  const signs = Array.from(link.slice(start));
  const at = (where: number): number => Math.floor(where * signs.length);
  for (const [where, escape] of escaped) {
    const sign = signs[at(where)] ?? '';
    if (sign.length === 1) signs[at(where)] = escape(sign);
  }
  for (const [where, sign] of broken) signs.splice(at(where), 0, sign);
  return link.slice(0, start) + signs.join('');
});

describe('a link', () => {
  it('opens the same moment whatever is escaped or broken in it, and whatever stands behind it', async () => {
    const behind = fc.oneof(fc.constantFrom(...BEHIND, '_', '__', 'and so on'), fc.string());
    await fc.assert(
      fc.property(moments, damage, behind, async (moment, impact, rest) => {
        const link = impact(await momentLink(moment, PAGE)) + rest;
        expect(await opened(link, moment.lab)).toEqual({ ok: true, value: moment });
      }),
      { numRuns: 200 },
    );
  });

  it('has whatever came between its ends left out, such as the marks of a reply', async () => {
    const link = await momentLink(smallMoment, PAGE);
    const middle = link.length - 40;
    const quoted = `${link.slice(0, middle)}\n> ${link.slice(middle)}\n> Best regards`;
    expect(await opened(quoted, smallMoment.lab)).toEqual({ ok: true, value: smallMoment });
  });
});

describe('an early link, without a mark at its end', () => {
  it('opens the same moment whatever is escaped or broken in it, and with what programs leave behind it', async () => {
    const behind = fc.constantFrom('', ...BEHIND);
    await fc.assert(
      fc.property(moments, damage, behind, async (moment, impact, rest) => {
        const link = impact(earlyLink(moment)) + rest;
        expect(await opened(link, moment.lab)).toEqual({ ok: true, value: moment });
      }),
      { numRuns: 200 },
    );
  });

  it('does so without the lines at its end, and with more of them', async () => {
    const seeds = Array.from({ length: 3_000 }, (_, i) => ({ ...smallMoment, seed: i * i }));
    const ending = seeds.filter((moment) => earlyLink(moment).endsWith('_'));
    expect(ending.length).toBeGreaterThan(5);
    for (const moment of ending) {
      const short = earlyLink(moment).replace(/_+$/, '');
      expect(await opened(short, moment.lab)).toEqual({ ok: true, value: moment });
      expect(await opened(`${short}.`, moment.lab)).toEqual({ ok: true, value: moment });
    }
    for (const moment of seeds.slice(0, 50)) {
      expect(await opened(`${earlyLink(moment)}_`, moment.lab)).toEqual({ ok: true, value: moment });
      expect(await opened(`${earlyLink(moment)}__`, moment.lab)).toEqual({ ok: true, value: moment });
    }
  });

  it('that was released opens what it opened then', async () => {
    const link = `${PAGE}#/circuit-breaker/m/1.LcsxDoAgDEbhu_xzByuUQq9CWEowjkbdjHeXwfF9yXswYCvhhCFq5C5eQLhgSnBYrbURS5G8LK0R7kl_Usg65YAxYZ9_1xFj0k2cfeQU8H4`;
    const moment = await opened(link, 'circuit-breaker');
    const branch = { id: 'b0', parentId: null, forkAtUs: 0, title: 'main', inputs: [], headUs: 1_595_800 };
    expect(moment).toEqual({
      ok: true,
      value: {
        lab: 'circuit-breaker',
        scenario: null,
        engine: ENGINE_REVISION,
        revision: '4741c5b9',
        knobs: {},
        seed: 7,
        log: { branches: [branch], current: 'b0' },
        us: 1_595_800,
        events: 387,
        selection: null,
        views: [],
        speed: 1,
        hash: null,
      },
    });
    for (const rest of BEHIND) expect(await opened(link + rest, 'circuit-breaker')).toEqual(moment);
  });
});

describe('the path of an address', () => {
  it.each([
    ['', '/'],
    ['#/', '/'],
    ['#/raft', '/raft'],
    ['#/raft.', '/raft'],
    ['#/raft?utm_source=mail', '/raft'],
    ['#/?utm_source=mail', '/'],
    ['#%2Fcircuit-%E2%80%8Bbreaker%2Fm%2F1.ab', '/circuit-breaker/m/1.ab'],
    ['#/no-such-lab', '/no-such-lab'],
  ])('%s is %s', (fragment, path) => {
    expect(pathOf(fragment)).toBe(path);
    expect(pathOf(path)).toBe(path);
  });

  it('is found in anything, in a moment', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary-ascii', maxLength: 200 }), (text) => {
        expect(pathOf(text)).toMatch(/^\//);
      }),
    );
    expect(pathOf(`#/raft/${'%25'.repeat(100_000)}`)).toMatch(/^\/raft\//);
  });
});
