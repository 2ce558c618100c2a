import { useMemo, type ReactNode } from 'react';
import { cardsOf } from '../../drawing/cards';
import { check } from '../../drawing/check';
import type { Finding } from '../../drawing/finding';
import { Button } from '../../ui/button';
import speaking from '../line/speaking-line.module.css';
import { fits, reveal } from './acts';
import styles from './builder.module.css';
import { attempt, select, useDesk, useDoing } from './desk';
import { kinds } from './kinds';

/** A sentence in which each name in braces selects its card. */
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

/** The line below the picture. @param ready buttons for a drawing in which requests flow */
export function Line({ ready }: { ready: ReactNode }) {
  const { scenario, limits } = useDesk();
  const finding = useMemo(() => check(kinds, scenario), [scenario]);
  const { told, linking } = useDoing();
  const hasEnd = linking && cardsOf(scenario).some((card) => fits(scenario, linking, card));
  // In a challenge, the cure is for the user to find.
  const keepsCure = limits !== undefined && ['overload', 'ready'].includes(finding.about);
  const [first, second] = linking
    ? [
        `A link ${linking.port === null ? 'to' : 'from'} ${linking.card}.`,
        hasEnd ? 'Choose one of the marked parts.' : 'No part fits this port yet. Add one first.',
      ]
    : told
      ? [told.text, told.isRefusal ? '' : <Words text={finding.says} />]
      : [<Words text={finding.says} />, keepsCure ? '' : <Words text={finding.hint} />];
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
            {!keepsCure && <Fixes finding={finding} />}
            {finding.fixes.length < 2 && finding.about !== 'gap' && ready}
          </>
        )}
      </div>
    </section>
  );
}
