// @quick
/** The public types are written by hand. The type checker runs these assertions. */
import { expectTypeOf, it } from 'vitest';
import type { linkForm } from '../scenario/formats/scenarios/schema';
import type { writtenNode, writtenScenario } from '../scenario/written/form';
import type { Scenario, ScenarioLink, ScenarioNode } from './types';

it('the types of a scenario have all fields of its file', () => {
  expectTypeOf<keyof Scenario>().toEqualTypeOf<keyof typeof writtenScenario.entries>();
  expectTypeOf<keyof ScenarioNode>().toEqualTypeOf<keyof typeof writtenNode.entries>();
  expectTypeOf<keyof ScenarioLink>().toEqualTypeOf<keyof typeof linkForm.entries>();
});
