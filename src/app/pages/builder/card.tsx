/** A card on the builder's canvas: one component with its replica count, its +/− buttons and its link ports. */
import { isManaged, type DrawnCard } from '../../../scenario/cards/cards';
import { guessesOfCard } from '../../../builder/guesses';
import { specOf } from '../../../builder/kinds';
import { isGiven } from '../../../builder/limits';
import { setCount } from '../../../builder/members';
import { counted } from '../../../scenario/text/wording';
import { trapOf } from '../../../builder/traps';
import { cardAt, completeLink, canLinkTo, mergeWarning, moveCard, scrollToCard, dropSpotAt } from './actions';
import styles from './canvas.module.css';
import { tryEdit, select, resetInteraction, useBuilder, useInteraction } from './context';
import { startDrag } from './dragging';
import { headlineOf } from './headline';
import { focusField, focusNameField } from './keys';
import { kinds } from '../../state/kinds';
import type { PlacedCard, PlacedPort } from './layout';
import { PartIcon } from './part-icon';

export function Card({
  placed,
  isIdle,
  isScaled,
}: {
  placed: PlacedCard;
  isIdle: boolean;
  isScaled: boolean;
}) {
  const builder = useBuilder();
  const { card, x, y, width, height, inlet, ports, remarks } = placed;
  const { name, part, front } = card;
  const isSelected = useInteraction(({ cards }) => cards.includes(name));
  const canLink = useInteraction(({ linking }) =>
    linking && linking.card !== name ? canLinkTo(builder.scenario, linking, card) : undefined,
  );
  const mergeText = useInteraction(({ linking }) => linking && mergeWarning(builder.scenario, linking, card));
  const { number, unit, param } = headlineOf(kinds, card);
  const guesses = guessesOfCard(kinds, card);
  const hasStepper = !specOf(kinds, front).isSource && !isGiven(builder.limits, front) && !isManaged(card);
  return (
    <div
      className={styles.card}
      style={{ left: x, top: y, width, height }}
      data-card={name}
      data-stack={card.count > 1 ? Math.min(3, card.count) : undefined}
      data-can-link={canLink}
      data-idle={isIdle || undefined}
      data-scaled={isScaled || undefined}
    >
      <button
        type="button"
        className={styles.cardButton}
        aria-pressed={isSelected}
        aria-label={[
          `${canLink ? 'Link with ' : ''}${name}`,
          `${number} ${unit}`.trim(),
          ...remarks,
          part?.title ?? specOf(kinds, front).title,
          ...(guesses.length > 0 ? [counted(guesses.length, 'guess', 'guesses')] : []),
        ].join(', ')}
        onDoubleClick={({ target }) => {
          if (param && target instanceof Element && target.closest('b')) focusField(param);
          else focusNameField();
        }}
        onClick={({ shiftKey, ctrlKey, metaKey }) => {
          const { linking, cards } = useInteraction.getState();
          getSelection()?.removeAllRanges();
          if (linking) completeLink(builder, name);
          else if (!(shiftKey || ctrlKey || metaKey)) select(name);
          else select(...(isSelected ? cards.filter((one) => one !== name) : [...cards, name]));
          scrollToCard(name);
        }}
        onPointerDown={(event) => {
          startDrag(event, {
            dragged: { title: name, part },
            onEnd: (point, current) => {
              const spot = dropSpotAt(point);
              if (spot) moveCard(current, name, spot);
            },
          });
        }}
      >
        <strong>
          <PartIcon part={part} kind={front.kind} /> {name}
        </strong>
        <span>
          {number === '' ? (
            <em>{unit}</em>
          ) : (
            <>
              <b
                title="Click it and type a number"
                data-guess={guesses.some((one) => one.param === param) || undefined}
              >
                {number}
              </b>{' '}
              {unit}
            </>
          )}
        </span>
        {remarks.map((text, i) => (
          <small key={i} title={text}>
            {text}
          </small>
        ))}
      </button>
      {mergeText && <p className={styles.mergeWarning}>{mergeText}</p>}
      {hasStepper && canLink === undefined && <CountStepper card={card} />}
      {[...(inlet ? [inlet] : []), ...ports].map((port) => (
        <Port key={port.id} card={name} port={port} />
      ))}
    </div>
  );
}

function CountStepper({ card: { name, count } }: { card: DrawnCard }) {
  const builder = useBuilder();
  const step = (by: number) => (): void => {
    const edit = setCount(kinds, builder.scenario, name, count + by);
    // The new count may be a mistake. Selecting the card opens its settings, which explain that and offer fixes.
    if (tryEdit(builder, edit) && edit.ok && trapOf(kinds, edit.value, name)) select(name);
  };
  return (
    <span className={styles.stepper}>
      <button type="button" aria-label={`One more of ${name}`} title="Add an instance" onClick={step(1)}>
        +
      </button>
      <button
        type="button"
        aria-label={`One fewer of ${name}`}
        title="Remove an instance"
        aria-disabled={count <= 1}
        onClick={count > 1 ? step(-1) : undefined}
      >
        −
      </button>
    </span>
  );
}

function Port({
  card,
  port: { id, type, title, x, y, isUsed, required },
}: {
  card: string;
  port: PlacedPort;
}) {
  const builder = useBuilder();
  const port = id === '' ? null : id;
  const isLinkOrigin = useInteraction(({ linking }) => linking?.card === card && linking.port === port);
  const beginLink = (): void => {
    resetInteraction({ linking: { card, port } });
  };
  return (
    <button
      type="button"
      className={styles.port}
      style={{ left: x, top: y }}
      data-type={type}
      data-inlet={port === null || undefined}
      data-state={isUsed ? 'used' : required ? 'needed' : undefined}
      tabIndex={port === null ? -1 : undefined}
      aria-label={`Draw a link ${port === null ? 'to' : 'from'} ${card}: ${title}`}
      aria-pressed={isLinkOrigin}
      onClick={() => {
        const { linking } = useInteraction.getState();
        if (linking && (isLinkOrigin || linking.card !== card)) completeLink(builder, card);
        else beginLink();
      }}
      onPointerDown={(event) => {
        startDrag(event, {
          onStart: beginLink,
          onEnd: (point, current) => {
            completeLink(current, cardAt(point)?.name);
          },
        });
      }}
    >
      <i />
      <span>{title}</span>
    </button>
  );
}
