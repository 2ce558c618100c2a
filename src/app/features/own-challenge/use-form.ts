/** The fields of *Make a challenge*. What the user has changed is stored for each system and lab, and stays. */
import { useMemo } from 'react';
import type { Made } from '../../../challenges/shared/make';
import type { Challenge } from '../../../challenges/shared/types';
import { cardsOf } from '../../../scenario/cards/cards';
import { PALETTE } from '../../../scenario/cards/palette';
import { nameFor } from '../../../scenario/formats/file-names';
import { OWN_LAB } from '../../../scenario/system/types';
import { keepSystem, useOwnSystem } from '../../state/own-system';
import { useLab } from '../../state/run/store';
import { saveTyped, useTyped } from '../../state/storage/typed';

/** Lists have spaces between their names. */
function initialFields({ title, brief, targets, budget, offers }: Challenge) {
  return {
    title,
    brief,
    hints: '',
    next: '',
    answered: String(targets[0]?.atLeast),
    ms: String(targets[1]?.atMost),
    budget: String(budget),
    given: '',
    offered: offers.join(' '),
    reference: 'yes',
  };
}

type Fields = ReturnType<typeof initialFields>;

export function useChallengeForm(initial: Challenge, { scenario }: Made) {
  const isOwn = useLab(({ labId }) => labId === OWN_LAB);
  const systemId = useOwnSystem(({ system, from }) => (isOwn && !from.back ? system.id : null));
  const form = `challenge-${systemId ?? nameFor(scenario.title)}`;
  const defaults = initialFields(initial);
  const fields: Fields = { ...defaults, ...useTyped(form) };
  const { title, brief, hints, next, answered, ms, budget, given, offered, reference } = fields;
  const change = (name: keyof Fields, text: string): void => {
    saveTyped(form, { [name]: text === defaults[name] ? undefined : text });
    // The form is found again through its system.
    if (systemId !== null) keepSystem();
  };
  return {
    texts: useMemo(() => ({ title, brief, hints, next }), [title, brief, hints, next]),
    limits: { answered, ms, budget },
    // The system may have lost a component since it was chosen.
    givenParts: useMemo(
      () => given.split(/\s+/).filter((name) => cardsOf(scenario).some((card) => card.name === name)),
      [given, scenario],
    ),
    offeredIds: useMemo(
      () => offered.split(/\s+/).filter((id) => PALETTE.some((part) => part.id === id)),
      [offered],
    ),
    showsReference: reference === 'yes',
    change,
  };
}
