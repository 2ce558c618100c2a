import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { lab } from '../../labs/load-balancing/lab';
import { csvOfTables, tableOf } from '../../scenario/formats/results/class-table';
import { writeGuide, type OwnGuide } from '../../scenario/formats/guides/guide-file';
import { markOf, resultCode, type Work } from '../../scenario/formats/results/guide-result';
import { pack } from '../../scenario/formats/pack';
import { builtIn, loadParts } from '../../scenario/model/parts';
import { ENGINE_REVISION, labRevision } from '../../scenario/formats/revision';
import { gradeSubmissions } from './class-grading';
import { collectResults, type ResultSource } from './class-results';
import { UNCHECKED } from './class-versions';
import { createSyncJudge } from '../grading/sync-judge';

const own: OwnGuide = {
  lab: 'load-balancing',
  scenario: null,
  engine: ENGINE_REVISION,
  revision: labRevision(lab),
  title: 'Homework',
  stops: [
    {
      run: { inputs: ['3s crash s2'] },
      atSec: 2,
      caption: 'Calm.',
      question: {
        asks: 'Up?',
        answers: [true, false].map((up) => ({ text: String(up), when: [{ node: 's2', up }] })),
      },
    },
    {
      atSec: 9,
      caption: 'Broken.',
      goal: {
        says: 'None.',
        fromSec: 2,
        aims: [{ says: 'requests failed', metric: '*', stat: 'failed', atMost: 0 }],
      },
    },
  ],
};

const guideLink = async (guide = own): Promise<string> =>
  `https://example.org/faultline/#/${guide.lab}/g/1.${await pack(JSON.stringify(writeGuide(guide)))}.e`;

async function linkOf(name: string, tries: Work['tries'] = {}, atSec = 1e9, guide = own): Promise<string> {
  return `${await guideLink(guide)}/r/${await resultCode({ mark: markOf(guide), name, atSec, answers: '2n0n', tries })}`;
}

async function read(...sources: (string | ResultSource)[]) {
  const all = await collectResults(
    sources.map((one) => (typeof one === 'string' ? { name: 'mail', text: one } : one)),
  );
  return { ...all, names: all.piles.flatMap(({ handed }) => handed.map(({ name }) => name)) };
}

async function tableFor(text: string) {
  const [pile] = (await read(text)).piles;
  await loadParts(lab.scenario, lab.invariants);
  return tableOf(await gradeSubmissions(pile, createSyncJudge(builtIn, pile.lab, pile.guide)));
}

const wrap = (text: string, width: number, between: string): string =>
  (text.match(new RegExp(`.{1,${width}}`, 'gs')) ?? []).join(between);

const base64Of = (bytes: Buffer): string => wrap(bytes.toString('base64'), 76, '\r\n');

/** A saved mail with a picture, and one part of text. */
function mailWith(type: string, encoding: string, body: string): string {
  return [
    'From: al@example.org\r\nMIME-Version: 1.0\r\nContent-Type: multipart/mixed;\r\n boundary="b"\r\n',
    `--b\r\nContent-Type: image/png\r\nContent-Transfer-Encoding: base64\r\n\r\n${base64Of(Buffer.from('#/raft'))}`,
    `--b\r\nContent-Type: ${type}\r\nContent-Transfer-Encoding: ${encoding}\r\n\r\n${body}`,
    '--b--',
  ].join('\r\n');
}

const FORMS: Record<string, (link: string) => string> = {
  'a sentence': (link) => `Here (${link}), thanks.`,
  'a quoted mail': (link) => `> > ${wrap(link, 61, '\r\n> > ')}\r\n> no more`,
  'quoted-printable': (link) => wrap(`<a href=3D"${link}">mine</a>`.replaceAll('.', '=2E'), 73, '=\r\n'),
  base64: (link) =>
    `Content-Type: text/plain\nContent-Transfer-Encoding: base64\n\n${wrap(Buffer.from(`Hi\n${link}`).toString('base64'), 76, '\n')}\n`,
  'a mail in HTML': (link) =>
    mailWith('text/html', 'quoted-printable', wrap(`<a href=3D"${link}">mine</a>`, 73, '=\r\n')),
  'a mail in UTF-16': (link) =>
    mailWith('text/plain;\r\n charset=utf-16le', 'base64', base64Of(Buffer.from(link, 'utf16le'))),
  'an attachment': (link) =>
    mailWith(
      'text/csv\r\nContent-Disposition: attachment',
      'BASE64',
      base64Of(Buffer.from(`Zoë;${link}`, 'latin1')),
    ),
  'named entities': (link) =>
    wrap(link.replaceAll('/', '&sol;').replaceAll('_', '&UnderBar;'), 50, '\n&gt; '),
  Markdown: (link) => `[${link.slice(0, 90)}…](${link.replaceAll('_', '\\_')})`,
  HTML: (link) => `<a href="${link}">${wrap(link, 40, '<wbr>').replaceAll('/', '&#x2F;')}</a>`,
  'two redirects': (link) =>
    wrap(
      `https://a.example/?url=${encodeURIComponent(`https://b.example/?q=${encodeURIComponent(link)}&x=1`)}&data=05`,
      71,
      '\n',
    ),
  'a mail filter': (link) =>
    `https://filter.example/v2/url?u=${link.replace(/[-_:#]/g, (sign) => `-${sign.charCodeAt(0).toString(16).toUpperCase()}`).replaceAll('/', '_')}&d=D`,
  CSV: (link) => `"2026/01/02 10:00","a@example.org","${link}","ok"`,
  JSON: (link) => JSON.stringify({ text: `mine\n<${link}>` }).replaceAll('/', '\\/'),
  'invisible signs': (link) => wrap(link, 30, '\u200b'),
  'a damaged guide': (link) => link.replace(/(g\/1\..{20}).{9}/, '$1'),
};

describe('the results of a class', () => {
  it.each(Object.keys(FORMS))('are read from %s', async (form) => {
    const text = [FORMS[form](await linkOf('Zoë 王')), await linkOf('Bo')].join('\n');
    expect(await read(text)).toMatchObject({ names: ['Zoë 王', 'Bo'], unread: [] });
  });

  it('are all read from any sequence of these forms, with any line ends and in any encoding', async () => {
    const forms = fc.array(fc.constantFrom(...Object.keys(FORMS)), { maxLength: 5 });
    const lineEnds = fc.constantFrom('\n', '\r\n', '\r');
    const encodings = fc.constantFrom('utf8', 'utf16le');
    await fc.assert(
      fc.property(forms, lineEnds, encodings, async (chosen, lineEnd, encoding) => {
        const names = chosen.map((_, i) => `Student ${i}`);
        const sent = await Promise.all(chosen.map(async (form, i) => FORMS[form](await linkOf(names[i]))));
        const text = [...sent, await linkOf('Bo')].join('\n').replace(/\r?\n/g, lineEnd);
        const bytes = Buffer.from(`\ufeff${text}`, encoding);
        expect(await read({ name: 'inbox', bytes })).toMatchObject({ names: [...names, 'Bo'], unread: [] });
      }),
      { seed: 1, numRuns: 60 },
    );
  });

  it('name the sender of a damaged link in the character set of the mail', async () => {
    const body = `Hello\r\nZo=EB: ${(await linkOf('Al')).slice(0, 200)}`;
    const headers =
      'Content-Type: text/plain; charset=iso-8859-1\nContent-Transfer-Encoding: quoted-printable';
    const { unread } = await read(`${headers}\n\n${body}`);
    expect(unread).toEqual([expect.stringContaining('line 5, at “Zoë:”')]);
  });

  it('are not guessed from a file in another encoding', async () => {
    const bytes = Buffer.from(`Zoë;${await linkOf('Al')}`, 'latin1');
    expect((await read({ name: 'a.csv', bytes })).unread).toEqual([
      expect.stringMatching(/^a\.csv: .*“CSV UTF-8”/),
    ]);
  });

  it('are read from several files, also in UTF-16, with a guide that is a file', async () => {
    const bare = (await linkOf('Al')).replace(/\/g\/.*\/r\//, '/r/');
    const files = [
      { name: 'a.txt', bytes: Buffer.from(`\ufeff${bare}`, 'utf16le') },
      { name: 'b.json', bytes: Buffer.from(JSON.stringify(writeGuide(own))) },
      { name: 'c.txt', text: 'Sorry, I was ill.' },
    ];
    expect(await read(...files)).toMatchObject({
      names: ['Al'],
      unread: ['c.txt: there is no link to a result in it.'],
    });
    expect((await read(files[0])).unread[0]).toContain('“Al”: it has no whole guide');
  });

  it('name a link that is cut anywhere, and the next one is read', async () => {
    const [link, next] = [await linkOf('Al'), await linkOf('Bo')];
    const ends = Array.from({ length: link.length - 2 }, (_, i) => i);
    const tail = link.indexOf('/r/');
    for (const end of ends.filter((at) => at > 47 && (at % 29 === 0 || Math.abs(at - tail) < 9))) {
      const { names, unread } = await read(`Al: ${link.slice(0, end)}\nBo: ${next}`);
      expect([names, unread.length], link.slice(0, end)).toEqual([['Bo'], 1]);
      expect(unread[0]).toContain('line 1, at “Al:”');
    }
  });

  it('say when the sender of a damaged link has a whole one too', async () => {
    const link = await linkOf('Al Bo');
    const { unread } = await read(`Al Bo: ${link.slice(0, 200)}\nAl Boyd: ${link.slice(0, 200)}\n${link}`);
    expect(unread.map((one) => one.split('damaged. ')[1])).toEqual([
      'Another result of Al Bo was read.',
      'Ask for it again.',
    ]);
  });

  it('name a result in words, and keep other guides apart', async () => {
    const other = await linkOf('Cy', {}, 1, { ...own, title: 'Other' });
    const text = `From: Al\n\nHomework\n1 of 1 prediction right\n- Up?\n  You were right.\n${other}\n${await linkOf('Bo')}`;
    const { piles, unread } = await read(text);
    expect(piles.map(({ guide }) => guide.title)).toEqual(['Other', 'Homework']);
    expect(unread).toEqual([expect.stringContaining('line 4, at “From: Al”: a result in words')]);
  });

  it('are judged from their inputs; copies count once, and of one name the latest', async () => {
    const retry = { 1: { 'clients.retry': true } };
    const old = `${await guideLink()}/r/1n0n`;
    const links = [
      linkOf('al', retry, 2e9),
      linkOf('Al'),
      linkOf('Bo', { 1: { 'clients.ratePerSec': 1 } }),
      linkOf('Al'),
    ];
    const table = await tableFor([...(await Promise.all(links)), old, 'no', old, `> ${old}`].join('\n'));
    expect(
      table.rows.map(({ name, points, isReplaced, cells }) => [name, points, isReplaced, cells[1].says]),
    ).toEqual([
      ['al', 2, false, 'met: 0 requests failed'],
      ['Al', 1, true, 'not tried'],
      ['Bo', 1, false, 'refused: Changing clients.ratePerSec is not allowed: it is part of the traffic'],
      ['', 0, false, 'not tried'],
      ['', 0, false, 'not tried'],
    ]);
    expect([table.students, table.columns.map(({ good }) => good)]).toEqual([4, [2, 1]]);
  });

  it('lists an allowed try that loses most answers as missed, with its failures', async () => {
    const { rows, remarks } = await tableFor(await linkOf('Cy', { 1: { 'clients.timeoutMs': 1 } }));
    expect(rows[0].cells[1].outcome).toBe('bad');
    expect(rows[0].cells[1].says).toMatch(/^missed: [\d,]+ requests failed; successful requests fell/);
    expect(remarks).toEqual([UNCHECKED]);
  });

  it.each([
    ['=1+1', `"'=1+1"`],
    ['007', `"'007"`],
    ['March 1', `"'March 1"`],
    ['TRUE', `"'TRUE"`],
    ['A "B", C;=D', `"A ""B"", C;'=D"`],
    ['Иван\u001b[2J', '"Иван [2J"'],
  ])('keep the name %j a text in CSV', async (name, field) => {
    const csv = csvOfTables([await tableFor(await linkOf(name))]);
    expect([csv[0], csv.split('\r\n')[1].slice(0, field.length + 1)]).toEqual(['\ufeff', `${field},`]);
  });
});
