/** The builder's settings panel for the selected cards: name, replica count, zones, note and parameters. */
import { CopyPlus, Trash2, X } from 'lucide-react';
import { isManaged, type DrawnCard } from '../../../scenario/cards/cards';
import { copy } from '../../../builder/copying';
import { noteOf, rename, setNote } from '../../../builder/edits';
import { specOf } from '../../../builder/kinds';
import { isGiven } from '../../../builder/limits';
import { setCount, setManaged } from '../../../builder/members';
import { sentencesOf } from '../../../builder/operations';
import { unitOf } from '../../../scenario/cards/palette';
import { trapOf } from '../../../builder/traps';
import { onOff } from '../../../kernel/shared/params';
import { LIMITS } from '../../../scenario/formats/scenarios/schema';
import { COUNT } from '../../../scenario/system/types';
import { IconButton } from '../../../ui/button';
import { pasteComponents, removeSelected } from './actions';
import { select, useBuilder } from './context';
import { Field, NumberField, TextField } from './fields';
import { guessMarkOf } from './guess-mark';
import { kinds } from '../../state/kinds';
import { FixButtons, TextWithCardLinks } from './status-line';
import { Params } from './params';
import { PartIcon } from './part-icon';
import { saveTyped, useTyped } from '../../state/storage/typed';
import styles from './settings.module.css';
import { ZonesField } from './zones-field';

const COUNT_SPEC = {
  help: 'The number of instances.',
  unit: '',
  min: 1,
  max: LIMITS.nodes,
  integer: true,
  high: `a system can have ${LIMITS.nodes} nodes.`,
};
const MANAGED_SPEC = onOff({
  title: 'Managed service',
  help: 'A provider runs it redundantly, so it has no count or zone, and the report does not break it. Switch it off to host it yourself.',
  default: false,
});

export function Settings({ cards }: { cards: readonly DrawnCard[] }) {
  const builder = useBuilder();
  const card = cards.length === 1 ? cards[0] : undefined;
  const names = cards.map(({ name }) => name);
  return (
    <section className={styles.panel} aria-label="Settings" data-settings>
      <header className={styles.head}>
        {card && <PartIcon part={card.part} kind={card.front.kind} />}
        <h2>{card ? (card.part ?? specOf(kinds, card.front)).title : `${cards.length} components`}</h2>
        {!cards.some(({ front }) => isGiven(builder.limits, front)) && (
          <>
            <IconButton
              look="ghost"
              label="Duplicate"
              icon={<CopyPlus size={16} />}
              onClick={() => {
                pasteComponents(builder, copy(builder.scenario, names));
              }}
            />
            <IconButton
              look="ghost"
              label="Delete"
              icon={<Trash2 size={16} />}
              onClick={() => {
                removeSelected(builder);
              }}
            />
          </>
        )}
        <IconButton
          look="ghost"
          label="Close"
          icon={<X size={16} />}
          onClick={() => {
            select();
          }}
        />
      </header>
      {/* The key is the node's index, not its name, so that renaming keeps the focus. */}
      {card ? (
        <CardSettings key={builder.scenario.nodes.indexOf(card.front)} card={card} />
      ) : (
        <p>{names.join(', ')}</p>
      )}
    </section>
  );
}

const NOTES_FORM = 'card-notes';

function CardSettings({ card }: { card: DrawnCard }) {
  const builder = useBuilder();
  const { scenario, limits, apply } = builder;
  const { name, front, part, count } = card;
  const [, pluralUnit] = unitOf(part);
  const pitfall = trapOf(kinds, scenario, name);
  const typedNotes = useTyped(NOTES_FORM);
  const noteKey = `${scenario.title} ${name}`;
  const setName = (text: string): string | null => {
    const newName = text.replace(/\s+/g, '-');
    const rejection = apply(rename(kinds, scenario, name, newName));
    if (rejection === null) select(newName);
    return rejection;
  };
  return (
    <>
      <p>{isGiven(limits, front) ? `${name} is given by the challenge.` : part?.help}</p>
      {!isGiven(limits, front) && (
        <section>
          <TextField title="Name" value={name} set={setName} />
          {part?.hosting && !limits && (
            <Field
              spec={MANAGED_SPEC}
              value={isManaged(card)}
              set={(to) => apply(setManaged(kinds, scenario, name, to === true))}
            />
          )}
          {!isManaged(card) && (
            <NumberField
              spec={{ ...COUNT_SPEC, title: pluralUnit.charAt(0).toUpperCase() + pluralUnit.slice(1) }}
              value={count}
              guess={guessMarkOf(builder, name, COUNT)}
              param={COUNT}
              set={(to) => apply(setCount(kinds, scenario, name, to))}
            />
          )}
          {!isManaged(card) && (!limits || limits.zones?.[0]) && <ZonesField card={card} />}
          <TextField
            title="Note"
            placeholder="none"
            value={noteOf(card)}
            unapplied={{
              text: typedNotes[noteKey],
              store: (text) => {
                saveTyped(NOTES_FORM, { [noteKey]: text });
              },
            }}
            set={(text) => apply(setNote(scenario, name, text))}
          />
        </section>
      )}
      {pitfall && (
        <div className={styles.pitfall}>
          <p>
            <TextWithCardLinks text={`${pitfall.says} ${pitfall.hint}`} />
          </p>
          <FixButtons finding={pitfall} />
        </div>
      )}
      {front.operations && (
        <section aria-label="Operations">
          {Object.entries(front.operations).map(([title, variants]) => (
            <div key={title}>
              <h3>{title}</h3>
              {sentencesOf(variants).map((sentence, i) => (
                <p key={i}>{sentence}</p>
              ))}
            </div>
          ))}
        </section>
      )}
      <Params card={card} />
    </>
  );
}
