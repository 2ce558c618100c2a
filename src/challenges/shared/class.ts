/** The results of challenges in the table of a class. It makes no runs: the host brings the judge. */
import { cardsOf } from '../../scenario/cards/cards';
import type { CollectedResults } from '../../run/shared/class-results';
import { UNCHECKED } from '../../run/shared/class-versions';
import { tableBy, type ClassTable, type Sender } from '../../scenario/formats/results/class-table';
import { oneLine } from '../../scenario/formats/results/guide-result';
import type { Scenario } from '../../scenario/system/types';
import { canonical } from './fairness';
import { readChallenge } from './file';
import { CHALLENGES } from './list/index';
import {
  markOf,
  readChallengeLink,
  readDesignResult,
  resultPath,
  termsOf,
  type DesignResult,
} from './result';
import type { Challenge, ChallengeVerdict } from './types';
import { euros, reasonsOf } from './words';

interface Pile {
  challenge: Challenge;
  handed: (Sender & DesignResult)[];
  copies: string[];
  /** It is built in, or the teacher has added its file or link. */
  isChecked: boolean;
  /** Another challenge with its title. */
  namesake?: Challenge;
}

async function pilesOf({ challenges: { links, files }, unread }: CollectedResults): Promise<Pile[]> {
  const known = [...CHALLENGES];
  for (const { name, bytes } of files) {
    const read = readChallenge(name, bytes);
    if (read.ok) known.push(read.value);
    else unread.push(read.problem);
  }
  const checked = new Set(known);
  for (const { guide, result, isQuoted } of links) {
    const read = guide && typeof guide === 'object' ? await readChallengeLink(guide) : null;
    if (read?.ok) known.push(read.value);
    if (read?.ok && !result && !isQuoted) checked.add(read.value);
  }
  const piles = new Map<string, Pile>();
  // Of two challenges with one mark, the one that no student has sent counts.
  for (const challenge of [...checked, ...known])
    if (!piles.has(markOf(challenge)))
      piles.set(markOf(challenge), { challenge, handed: [], copies: [], isChecked: checked.has(challenge) });
  for (const { result, place, isQuoted } of links) {
    const read = result && (await readDesignResult(result));
    if (!read?.ok) {
      if (read) unread.push(oneLine(`${place}: the result was not read: ${read.problem}`));
      else if (!isQuoted)
        unread.push(
          `${place}: a link to a challenge, without a design. If a student has sent it, ask for the link under “Hand in”.`,
        );
      continue;
    }
    const { mark, name } = read.value;
    const migrated = known.find(({ formerMark }) => formerMark === mark);
    const pile = piles.get(mark) ?? (migrated && piles.get(markOf(migrated)));
    const path = pile ? await resultPath(pile.challenge, read.value) : null;
    if (!pile)
      unread.push(
        `${place}: the result of “${name}” has no whole challenge in its link. Add the file of its challenge.`,
      );
    else if (pile.handed.some((one) => one.path === path)) pile.copies.push(name);
    else
      pile.handed.push({
        ...read.value,
        place,
        path,
        mayDiffer: read.value.terms !== termsOf(pile.challenge),
      });
  }
  return [...piles.values()]
    .filter(({ handed }) => handed.length > 0)
    .map((pile) => ({
      ...pile,
      namesake: [...piles.values()].find(
        (other) => other !== pile && other.challenge.title === pile.challenge.title,
      )?.challenge,
    }))
    .sort((a, b) => b.handed.length - a.handed.length);
}

function describeNamesake(challenge: Challenge, namesake: Challenge): string {
  const fields = (Object.keys({ ...challenge, ...namesake }) as (keyof Challenge)[]).filter(
    (field) =>
      !['reference', 'formerMark'].includes(field) &&
      canonical(challenge[field]) !== canonical(namesake[field]),
  );
  return `A different challenge has the same title, and differs in: ${fields.join(', ')}. Check that this is the one that you have set.`;
}

function cellOf(challenge: Challenge, verdict: ChallengeVerdict) {
  const { passes, cost, held, seeds, scenario } = verdict;
  return {
    outcome: passes ? ('good' as const) : ('bad' as const),
    says: passes
      ? `passed for ${euros(cost)}, in ${held} of ${seeds} rounds`
      : `not passed: ${reasonsOf(challenge, verdict).slice(0, 3).join(' ')}`,
    knobs: cardsOf(scenario)
      .filter(({ name }) => !(name in challenge.given))
      .map(({ count, part, name }) => `${part?.title ?? name} × ${count}`)
      .join(', '),
  };
}

/**
 * A table for each challenge. What cannot be read or judged is added to `unread`.
 * @param onWay called with the share that is done
 */
export async function challengeTables(
  gathered: CollectedResults,
  judge: (challenge: Challenge, design: Scenario) => Promise<ChallengeVerdict>,
  onWay?: (share: number) => void,
): Promise<ClassTable[]> {
  const piles = await pilesOf(gathered);
  const tables: ClassTable[] = [];
  for (const [k, { challenge, handed, copies, isChecked, namesake }] of piles.entries()) {
    const marked: (Sender & { verdict: ChallengeVerdict })[] = [];
    const verdicts = new Map<string, ChallengeVerdict>();
    for (const [i, one] of handed.entries()) {
      const key = JSON.stringify(one.design.nodes);
      try {
        const verdict = verdicts.get(key) ?? (await judge(challenge, one.design));
        verdicts.set(key, verdict);
        marked.push({ ...one, verdict });
      } catch (error) {
        gathered.unread.push(
          oneLine(
            `${one.place}: the design of “${one.name}” was not judged. ${error instanceof Error ? error.message : ''}`,
          ),
        );
      }
      onWay?.((k + (i + 1) / handed.length) / piles.length);
    }
    if (marked.length === 0) continue;
    const says = `${challenge.targets.map((one) => one.says).join('; ')}; at most ${euros(challenge.budget)}`;
    const table = tableBy(
      challenge.title,
      [{ kind: 'Goal', says, right: '', cell: ({ verdict }) => cellOf(challenge, verdict) }],
      marked,
      copies,
    );
    if (namesake && !CHALLENGES.includes(challenge))
      table.remarks.push(describeNamesake(challenge, namesake));
    if (!isChecked) table.remarks.push(UNCHECKED);
    tables.push(table);
  }
  return tables;
}
