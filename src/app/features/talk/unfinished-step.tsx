/** Warns that a slide was added in the middle of a lesson step, and offers the step's end instead. */
import type { ReactNode } from 'react';
import { announceOnMount } from '../../../ui/announce';
import { Button } from '../../../ui/button';
import { useLab } from '../../state/run/store';
import { moveSlideToStepEnd, unfinishedStepEndUs } from './add';
import styles from './talk-editor.module.css';

interface UnfinishedStepProps {
  talkId: string;
  slideId: string;
  onResult: (problem: string | null) => void;
}

export function UnfinishedStep({ talkId, slideId, onResult }: UnfinishedStepProps): ReactNode {
  return (
    useLab(unfinishedStepEndUs) !== null && (
      <div className={styles.warning} role="status" ref={announceOnMount}>
        <p>This step of the lesson has not ended, so the slide does not show its outcome.</p>
        <Button onClick={() => void moveSlideToStepEnd(talkId, slideId).then(onResult)}>
          Use the end of the step
        </Button>
      </div>
    )
  );
}
