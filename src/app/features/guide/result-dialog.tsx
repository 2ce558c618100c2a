/** The dialog that shows the result of a guide, and lets a student submit it. */
import { useEffect, useState } from 'react';
import { guideResultPath } from '../../../run/shared/guide-versions';
import type { Guide } from '../../../scenario/formats/guides/guide';
import { dateWords, verdictsOn, workCode } from '../../../scenario/formats/results/guide-result';
import { Dialog } from '../../../ui/dialog';
import { CopyButton } from './copy-button';
import styles from './dialogs.module.css';
import { linkTo } from './link';
import { useNameField } from './name-field';
import { versionOf } from './open';
import { resultText, scoreOf, verdictsOf } from './result';
import { useGuide } from '../../state/guide';
import { VerdictLine } from './verdict-line';

/** Shows the user's own predictions and tasks, or a result that somebody has sent. */
export function ResultDialog({ guide }: { guide: Guide }) {
  const state = useGuide();
  const { sender } = state;
  const senderDetails = sender
    ? [sender.name || 'No name', ...(sender.atSec === null ? [] : [dateWords(sender.atSec)])]
    : [];
  return (
    <Dialog
      title="Result"
      onClose={() => {
        useGuide.setState({ showsResult: false, sender: null });
      }}
    >
      <div className={styles.stack}>
        <p className={styles.lead}>
          {guide.title}
          <br />
          {senderDetails.map((detail, i) => (
            <span key={i}>
              <bdi>{detail}</bdi> ·{' '}
            </span>
          ))}
          <b>{scoreOf(guide, state)}</b>
        </p>
        {sender?.remarks.map((remark) => (
          <p key={remark}>{remark}</p>
        ))}
        <ol className={styles.stack}>
          {verdictsOf(guide, state).map((verdict, i) => (
            <li key={i}>
              {verdict.about}
              {(verdict.lines ?? [verdict]).map((line, k) => (
                <VerdictLine key={k} verdict={line} />
              ))}
            </li>
          ))}
        </ol>
        {sender ? (
          <div className={styles.buttons}>
            <CopyButton
              text={resultText(guide, state, [senderDetails.join(', '), ...sender.remarks], [location.href])}
            >
              Copy as text
            </CopyButton>
          </div>
        ) : (
          <SubmitResult guide={guide} />
        )}
      </div>
    </Dialog>
  );
}

function SubmitResult({ guide }: { guide: Guide }) {
  const state = useGuide();
  const { name, atSec, field } = useNameField();
  const [encoded, setEncoded] = useState<{ name: string; link: string } | null>(null);
  const { guesses, done, tries, acts, right, judged } = state;
  useEffect(() => {
    const version = versionOf(guide);
    if (!version) return undefined;
    let isNewest = true;
    const answers = workCode(guide, { guesses, done });
    const claims = verdictsOn({ guesses, acts }, right, judged);
    void guideResultPath(version, { name, atSec, answers, tries, acts, claims }).then((path) => {
      if (isNewest) setEncoded({ name, link: linkTo(path) });
    });
    return () => {
      isNewest = false;
    };
  }, [guide, name, atSec, guesses, done, tries, acts, right, judged]);
  const link = encoded?.link ?? '';
  const lacksName = name === '' && guide.id === 'own';
  const disabledReason = lacksName ? 'Type your name first.' : encoded?.name === name ? null : 'One moment.';
  const senderDetails = name === '' ? [] : [`Name: ${name}, ${dateWords(atSec)}`];
  return (
    <div className={styles.actions}>
      {field}
      <div className={styles.buttons}>
        <CopyButton look="primary" refusal={disabledReason} text={link}>
          Copy as link
        </CopyButton>
        <CopyButton refusal={disabledReason} text={resultText(guide, state, senderDetails, [link])}>
          Copy as text
        </CopyButton>
      </div>
      <p className={styles.hint}>
        {lacksName && 'Type your name first. '}Send the link to your teacher, by mail or in a chat. It holds
        your name, the date, the questions and your answers. This page sends nothing.
      </p>
    </div>
  );
}
