/** The invariant that one attack does no harm. */
import { defineRawInvariant, diskOf, type AnyInvariant } from '../../../../kernel/index';
import type { Attack } from '../../attacks';
import { WEB_APP, WEB_USERS } from '../../kinds';

interface Memo {
  harm: number;
  /** When the first script that ran was posted. */
  postedAtUs: number | null;
}

interface Words {
  title: string;
  explain: string;
  /** The harm and its cause, as one sentence. */
  broken: (damage: number) => string;
}

export function attackStopped(attack: Attack, { title, explain, broken }: Words): AnyInvariant {
  return defineRawInvariant<Memo>({
    id: `${attack}-stopped`,
    title,
    explain,
    on: ['state'],
    init: () => ({ harm: 0, postedAtUs: null }),
    check: (memo, { nodes }) => {
      let damage = 0;
      for (const node of nodes) {
        const browsers = diskOf(node, WEB_USERS);
        damage += (browsers ?? diskOf(node, WEB_APP))?.harm[attack] ?? 0;
        if (browsers?.harm.script !== undefined) memo.postedAtUs ??= browsers.scriptPostedAtUs;
      }
      memo.harm = Math.max(memo.harm, damage);
      return memo.harm === 0;
    },
    brief: 'the attack succeeded',
    says: ({ harm: damage }) => (damage === 0 ? 'No attempt of this attack has succeeded.' : broken(damage)),
    ...(attack === 'script' && {
      blames: ({ postedAtUs }: Memo) => (postedAtUs === null ? [] : [{ atUs: postedAtUs }]),
    }),
  });
}
