import type { Scenario } from '../scenario/system/types';
import type { Kinds } from './kinds';
import type { Edit } from './settle';

/** What the narration says of a drawing. The name of a card stands in braces. */
export interface Finding {
  about: 'gap' | 'trap' | 'overload' | 'ready';
  says: string;
  hint: string;
  fixes: readonly { title: string; edit: Edit }[];
}

export type Rule = (kinds: Kinds, scenario: Scenario) => Finding | undefined;

export const forMe = (edit: Edit | undefined): Finding['fixes'] =>
  edit?.ok ? [{ title: 'Do it for me', edit }] : [];
