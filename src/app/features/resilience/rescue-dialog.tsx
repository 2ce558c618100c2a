/** The dialog of the point-of-no-return analysis: until when the run could have been saved, and by which mitigation. */
import { useState } from 'react';
import { describeFuturesMethod, describeNoReturn } from '../../../run/resilience/no-return-words';
import { Dialog } from '../../../ui/dialog';
import { closeDialogs, useDialogs } from '../../state/dialogs';
import styles from './breaking.module.css';
import { Curves } from './curves';
import { playRescue, questionNow, type Question } from './rescue';
import { useWork } from './use-work';
import { Working } from './working';

export function RescueDialog() {
  const [question] = useState(questionNow);
  return (
    <Dialog title="The point of no return" onClose={closeDialogs} isWide>
      {question && <Rescuing question={question} />}
    </Dialog>
  );
}

function Rescuing({ question }: { question: Question }) {
  const { standing, toggle } = useWork(question, question.known);
  const found = standing.is === 'done' ? standing.result : null;
  return (
    <div className={styles.body}>
      <Working
        standing={standing}
        toggle={toggle}
        does="The run is rewound to many moments, and each repair is tried there."
        says={(result) => describeNoReturn(result).says}
      />
      {found && (
        <>
          <p className={styles.adds}>{describeNoReturn(found).adds}</p>
          <Curves
            found={found}
            onPlay={(rescue, point) => {
              useDialogs.setState({ open: null, resume: false });
              void playRescue(question, found, rescue, point);
            }}
          />
          <p className={styles.method}>{describeFuturesMethod(found)}</p>
        </>
      )}
    </div>
  );
}
