/** Renders narration text with its links and highlighted numbers. */
import type { NarrationPart } from '../../../protocol/messages';
import { classes } from '../../../ui/classes';
import { select, useLab } from '../../state/run/store';
import { askWhy } from '../../state/why/ask-why';
import { GlossaryTerms } from './glossary-terms';
import { withKeyNames } from '../../../drawing/text/key-names';
import { lostRequestsQuery, hoverHandlers } from '../../state/hovered-link';
import styles from './narration-bar.module.css';

/**
 * Node names, events and request counts are clickable.
 * @param isBad shows failed requests in the error colour
 */
export function NarrationText({
  parts,
  isBad = false,
}: {
  parts: readonly NarrationPart[];
  isBad?: boolean;
}) {
  return parts.map((part, i) => <TextPart key={i} part={part} next={parts[i + 1]} isBad={isBad} />);
}

/** Punctuation is rendered with the preceding part, so that it does not wrap to the next line. */
const LEADING_PUNCTUATION = /^[.,:;]/;

/** A number or a range with its unit, such as `48 %` or `15–16 s`. */
const FIGURE = /\b(\d[\d,.–]* (?:%|(?:m?s|req\/s)\b))/;

/** Keeps each figure on one line. */
function PlainText({ text }: { text: string }) {
  return text.split(FIGURE).map((piece, i) =>
    i % 2 === 0 ? (
      <GlossaryTerms key={i} text={piece} />
    ) : (
      <span key={i} className={styles.noWrap}>
        {piece}
      </span>
    ),
  );
}

function TextPart({ part, next, isBad }: { part: NarrationPart; next?: NarrationPart; isBad: boolean }) {
  const { link, mark } = part;
  const keys = useLab(({ lab }) => lab?.names?.keys);
  const text = withKeyNames(part.text, keys);
  if (mark)
    return (
      <span className={styles.noWrap}>
        <b className={styles.number} data-mark={mark}>
          {text}
        </b>
        {next?.text.match(LEADING_PUNCTUATION)}
      </span>
    );
  if (!link) return <PlainText text={text.replace(LEADING_PUNCTUATION, '')} />;
  const isFailedRequests = 'asked' in link;
  const followLink = (): void => {
    if ('node' in link) select({ kind: 'node', id: link.node });
    else void askWhy(isFailedRequests ? lostRequestsQuery(link) : { about: 'event', event: link.event });
  };
  return (
    <span className={styles.noWrap}>
      <button
        type="button"
        className={classes(styles.ref, isFailedRequests && isBad && styles.bad)}
        onClick={followLink}
        {...hoverHandlers(link)}
      >
        {text}
      </button>
      {next?.text.match(LEADING_PUNCTUATION)}
    </span>
  );
}
