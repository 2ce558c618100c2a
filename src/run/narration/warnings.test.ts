/** Only what was drawn is named: the law, for warnings and refusals. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { cardsOf, changed, groupOf, hasHelpers } from '../../scenario/cards/cards';
import { check } from '../../builder/check';
import { setParam } from '../../builder/edits';
import { specOf, valuesOf, withParams } from '../../builder/kinds';
import { setCount } from '../../builder/members';
import type { Edit } from '../../builder/settle';
import { draw, tuned } from '../../builder/testing/draw';
import { drawings, pick, sketch } from '../../builder/testing/random';
import { trapOf } from '../../builder/traps';
import { adviceOn } from '../../kernel/shared/params';
import { buildModel } from '../../scenario/model/build';
import { lacksOf } from '../../scenario/model/warnings/lacks';
import { builtIn as kinds } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import { warningsOf } from './warnings';

const numRuns = isLong ? 2000 : 100;
const UNDRAWN = /\w-(replicas|shards|witness|planner)\b|\b(router|witness|planner)\b/;

const warnings = (scenario: Scenario): string[] => warningsOf(scenario, buildModel(kinds, scenario));

/** Changes the count or a setting, as the panel of a card does. Half of the edits go to replicas and shards. */
function editOf(scenario: Scenario, [a, b, c, d]: number[]): { edit: Edit; advice: readonly string[] } {
  const trios = cardsOf(scenario).filter(hasHelpers);
  const card = pick(d % 2 === 0 && trios.length > 0 ? trios : cardsOf(scenario), a);
  if (c % 10 === 0) return { edit: setCount(kinds, scenario, card.name, 1 + (b % 4)), advice: [] };
  const node = pick(card.nodes, b);
  const typed = Object.entries(specOf(kinds, node).params).filter(([, { type }]) => type !== 'ref');
  const [param, spec] = pick(typed, c);
  const values = valuesOf(kinds, node);
  const value =
    spec.type === 'choice'
      ? pick(spec.options, d >> 1).value
      : spec.type === 'number'
        ? Math.min(spec.max, Math.max(spec.min, pick([0, 2, 5, 10 * Number(values[param])], d >> 1)))
        : spec.type === 'switch'
          ? !values[param]
          : 'other';
  return {
    edit: setParam(kinds, scenario, groupOf(node), param, value),
    advice: adviceOn(spec, value, values),
  };
}

it('no warning about a random drawing names a node or group that nobody drew', async () => {
  let renamed = 0;
  const holds = (begun: Scenario, steps: number[][]): void => {
    const texts: string[] = [];
    const scenario = steps.reduce((now, step) => {
      const { edit, advice } = editOf(now, step);
      texts.push(...advice, edit.ok ? (edit.says ?? '') : edit.problem);
      return edit.ok ? edit.value : now;
    }, begun);
    const traps = cardsOf(scenario).flatMap(({ name }) => trapOf(kinds, scenario, name) ?? []);
    texts.push(...[check(kinds, scenario), ...traps].flatMap(({ says, hint }) => [says, hint]));
    expect(
      [...texts, ...warnings(scenario)].filter((says) => UNDRAWN.test(says)),
      sketch(scenario),
    ).toEqual([]);
    if (lacksOf(buildModel(kinds, scenario)).some((says) => UNDRAWN.test(says))) renamed++;
  };
  const step = fc.array(fc.noBias(fc.nat(9999)), { minLength: 4, maxLength: 4 });
  await fc.assert(fc.property(drawings, fc.array(step, { minLength: 12, maxLength: 12 }), holds), {
    numRuns,
    seed: 1,
  });
  expect(renamed).toBeGreaterThan(numRuns / 10);
}, 600_000);

it('a setting of the copies has the address of their card', () => {
  expect(warnings(tuned(draw('clients replica clients>db'), { 'db-replicas.spareTimeMs': 7 }))).toEqual([
    'db.spareTimeMs has no effect while db.dropsLate is false.',
  ]);
});

it('a file that sets only half of a card gets a warning that tells the halves apart', () => {
  const drawn = draw('clients replica clients>db');
  const half = changed(drawn, cardsOf(drawn)[1].members, (node) => withParams(node, { dropsLate: true }));
  expect(warnings(half)).toContain(
    'db.dropsLate and the same setting of its replicas work only together. Set both.',
  );
});
