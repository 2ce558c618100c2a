/** The status line below the builder's canvas: what the system still needs, the result of the last edit, and fixes. */
import { useMemo, type ReactNode } from 'react';
import { cardsOf } from '../../../scenario/cards/cards';
import { check } from '../../../builder/check';
import type { Finding } from '../../../builder/finding';
import { Button } from '../../../ui/button';
import narrationStyles from '../../features/narration/narration-bar.module.css';
import { canLinkTo, mergeWarning, scrollToCard, withNewGuesses } from './actions';
import styles from './builder.module.css';
import { tryEdit, select, useBuilder, useInteraction } from './context';
import { kinds } from '../../state/kinds';

/** A sentence in which each `{name}` becomes a button that selects that card. */
export function TextWithCardLinks({ text }: { text: string }) {
  return text.split(/[{}]/).map((segment, i) =>
    i % 2 === 0 ? (
      segment
    ) : (
      <button
        key={i}
        type="button"
        className={narrationStyles.ref}
        onClick={() => {
          select(segment);
          scrollToCard(segment);
        }}
      >
        {segment}
      </button>
    ),
  );
}

export function FixButtons({ finding }: { finding: Finding }) {
  const builder = useBuilder();
  return finding.fixes
    .filter(({ edit }) => builder.rejectionOf(edit) === null)
    .map(({ title, edit }) => (
      <Button
        key={title}
        look={cardsOf(builder.scenario).length === 0 ? 'primary' : 'plain'}
        onClick={() => tryEdit(builder, withNewGuesses(builder, edit))}
      >
        {title}
      </Button>
    ));
}

/** A result from actual runs of the system. The status line shows it in place of its static estimate. */
export interface RunOutcome {
  /** Empty when there is only a button. */
  says: string;
  hint: string;
  /** It also takes precedence over problems in the diagram, and not only over the load estimate. */
  isFirst?: boolean;
  button?: ReactNode;
}

export function StatusLine({ outcome }: { outcome: RunOutcome | undefined }) {
  const { scenario } = useBuilder();
  const finding = useMemo(() => check(kinds, scenario), [scenario]);
  const { message: editMessage, linking } = useInteraction();
  const hasLinkTarget = linking && cardsOf(scenario).some((card) => canLinkTo(scenario, linking, card));
  const mergeText =
    linking &&
    cardsOf(scenario)
      .map((card) => mergeWarning(scenario, linking, card))
      .find(Boolean);
  const shownOutcome =
    outcome?.says && (outcome.isFirst || ['overload', 'ready'].includes(finding.about)) && outcome;
  const [says, hint] = shownOutcome
    ? [shownOutcome.says, shownOutcome.hint]
    : [<TextWithCardLinks text={finding.says} />, <TextWithCardLinks text={finding.hint} />];
  const [mainText, hintText] = linking
    ? [
        `A link ${linking.port === null ? 'to' : 'from'} ${linking.card}.`,
        hasLinkTarget
          ? `Choose one of the marked components. ${mergeText ?? ''}`
          : 'No component fits this port yet. Add one first.',
      ]
    : editMessage
      ? [editMessage.text, editMessage.isRejection ? '' : says]
      : [says, hint];
  return (
    <section className={styles.statusLine} aria-label="What the drawing needs">
      <p role="status">
        <span data-rejected={editMessage?.isRejection}>{mainText}</span>{' '}
        <span className={narrationStyles.try}>{hintText}</span>
      </p>
      <div className={narrationStyles.buttons}>
        {linking || editMessage?.isRejection ? (
          <Button
            onClick={() => {
              useInteraction.setState({ linking: null, message: null });
            }}
          >
            {linking ? 'Cancel' : 'OK'}
          </Button>
        ) : (
          <>
            {!shownOutcome && <FixButtons finding={finding} />}
            {outcome?.button}
          </>
        )}
      </div>
    </section>
  );
}
