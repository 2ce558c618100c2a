import type { Guide } from '../../scenario/guide';
import { Dialog } from '../../ui/dialog';
import { VerdictLine } from './asking';
import { CopyButton } from './copy-button';
import styles from './dialogs.module.css';
import { linkTo } from './link';
import { pathTo } from './open';
import { resultText, revisionCode, scoreOf, verdictsOf, workCode } from './result';
import { useGuide } from './store';

/** What was predicted and done, to be sent back as text or as a link. */
export function ResultDialog({ guide }: { guide: Guide }) {
  const state = useGuide();
  const path = pathTo(guide);
  return (
    <Dialog
      title="Result"
      onClose={() => {
        useGuide.setState({ showsResult: false });
      }}
    >
      <div className={styles.parts}>
        <p className={styles.lead}>
          {guide.title}
          <br />
          <b>{scoreOf(guide, state)}</b>
        </p>
        <ol className={styles.parts}>
          {verdictsOf(guide, state).map((verdict, i) => (
            <li key={i}>
              {verdict.about}
              <VerdictLine verdict={verdict} />
            </li>
          ))}
        </ol>
        <div className={styles.buttons}>
          <CopyButton look="primary" text={resultText(guide, state)}>
            Copy as text
          </CopyButton>
          {path !== null && (
            <CopyButton text={linkTo(`${path}/r/${workCode(guide, state)}${revisionCode(guide)}`)}>
              Copy as link
            </CopyButton>
          )}
        </div>
      </div>
    </Dialog>
  );
}
