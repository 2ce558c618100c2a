/** The introductory narration for a user-built system. */
import { useEffect, useState } from 'react';
import type { NarrationPart } from '../../../protocol/messages';
import { codeFailure } from './code-failure';
import styles from './narration-bar.module.css';
import { Words } from './words';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';

/** While the run plays, the text is refreshed this often. */
const READ_MS = 3_000;
/** Avoids a request for each position while the playhead is dragged. */
const REST_MS = 150;

/** Shown before any fault is injected. If requests or user code fail even so, it explains why. */
export function OwnInvitation() {
  const title = useLab(({ lab }) => lab?.scenario.title);
  const spec = useLab((state) => state.spec);
  const standsAtUs = useLab(({ life, position }) => (life === 'running' ? null : position.us));
  const verdict = useLab(codeFailure);
  const [failing, setFailing] = useState<readonly NarrationPart[] | null>(null);
  useEffect(() => {
    let isOpen = true;
    const look = (): void =>
      void controller.tryRequest('failing', {}).then((parts) => {
        if (!isOpen) return;
        setFailing(parts);
        if (standsAtUs === null) timer = setTimeout(look, READ_MS);
      });
    let timer = setTimeout(look, standsAtUs === null ? 0 : REST_MS);
    return () => {
      isOpen = false;
      clearTimeout(timer);
    };
  }, [spec, standsAtUs]);
  if (verdict)
    return (
      <>
        <b>It fails without a fault:</b> {verdict}
      </>
    );
  if (failing) return <Words parts={failing} isBad />;
  return (
    <>
      {title}. <span className={styles.try}>Click a part to break it.</span>
    </>
  );
}
