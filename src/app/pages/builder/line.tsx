/** The status line below the builder's canvas: what the system still needs, the result of the last edit, and fixes. */
import { useMemo, type ReactNode } from 'react';
import { cardsOf } from '../../../builder/cards';
import { check } from '../../../builder/check';
import type { Finding } from '../../../builder/finding';
import { Button } from '../../../ui/button';
import speaking from '../../features/narration/narration-bar.module.css';
import { fits, joinWords, reveal } from './acts';
import styles from './builder.module.css';
import { attempt, select, useDesk, useDoing } from './desk';
import { kinds } from '../../state/kinds';

/** A sentence in which each `{name}` becomes a button that selects that card. */
export function Words({ text }: { text: string }) {
  return text.split(/[{}]/).map((piece, i) =>
    i % 2 === 0 ? (
      piece
    ) : (
      <button
        key={i}
        type="button"
        className={speaking.ref}
        onClick={() => {
          select(piece);
          reveal(piece);
        }}
      >
        {piece}
      </button>
    ),
  );
}

export function Fixes({ finding }: { finding: Finding }) {
  const desk = useDesk();
  return finding.fixes
    .filter(({ edit }) => desk.refusalOf(edit) === null)
    .map(({ title, edit }) => (
      <Button key={title} onClick={() => attempt(desk, edit)}>
        {title}
      </Button>
    ));
}

/** A result from actual runs of the system. The status line shows it in place of its static estimate. */
export interface Outcome {
  /** Empty when there is only a button. */
  says: string;
  hint: string;
  /** It also takes precedence over problems in the diagram, and not only over the load estimate. */
  isFirst?: boolean;
  button?: ReactNode;
}

export function Line({ outcome }: { outcome: Outcome | undefined }) {
  const { scenario } = useDesk();
  const finding = useMemo(() => check(kinds, scenario), [scenario]);
  const { told, linking } = useDoing();
  const hasEnd = linking && cardsOf(scenario).some((card) => fits(scenario, linking, card));
  const joins =
    linking &&
    cardsOf(scenario)
      .map((card) => joinWords(scenario, linking, card))
      .find(Boolean);
  const shown =
    outcome?.says && (outcome.isFirst || ['overload', 'ready'].includes(finding.about)) && outcome;
  const [says, hint] = shown
    ? [shown.says, shown.hint]
    : [<Words text={finding.says} />, <Words text={finding.hint} />];
  const [first, second] = linking
    ? [
        `A link ${linking.port === null ? 'to' : 'from'} ${linking.card}.`,
        hasEnd
          ? `Choose one of the marked parts. ${joins ?? ''}`
          : 'No part fits this port yet. Add one first.',
      ]
    : told
      ? [told.text, told.isRefusal ? '' : says]
      : [says, hint];
  return (
    <section className={styles.line} aria-label="What the drawing needs">
      <p role="status">
        <span data-refused={told?.isRefusal}>{first}</span> <span className={speaking.try}>{second}</span>
      </p>
      <div className={speaking.buttons}>
        {linking || told?.isRefusal ? (
          <Button
            onClick={() => {
              useDoing.setState({ linking: null, told: null });
            }}
          >
            {linking ? 'Cancel' : 'OK'}
          </Button>
        ) : (
          <>
            {!shown && <Fixes finding={finding} />}
            {outcome?.button}
          </>
        )}
      </div>
    </section>
  );
}
