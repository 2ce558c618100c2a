/** The dialog of the point-of-no-return analysis: until when the run could have been saved, and by which mitigation. */
import { useState } from 'react';
import { describeFuturesMethod, describeNoReturn } from '../../../run/resilience/no-return-words';
import { Dialog } from '../../../ui/dialog';
import { closeDialogs, useDialogs } from '../../state/dialogs';
import styles from './breaking.module.css';
import { Curves } from './curves';
import { playRescue, currentRescueQuery, type RescueQuery } from './rescue';
import { useAnalysis } from './use-analysis';
import { AnalysisHeadline } from './analysis-status';

export function RescueDialog() {
  const [question] = useState(currentRescueQuery);
  return (
    <Dialog title="The point of no return" onClose={closeDialogs} isWide>
      {question && <RescueBody question={question} />}
    </Dialog>
  );
}

function RescueBody({ question }: { question: RescueQuery }) {
  const { status, toggle } = useAnalysis(question, question.known);
  const analysis = status.is === 'done' ? status.result : null;
  return (
    <div className={styles.body}>
      <AnalysisHeadline
        status={status}
        toggle={toggle}
        description="The run is rewound to many moments, and each fix is tried there."
        says={(result) => describeNoReturn(result).says}
      />
      {analysis && (
        <>
          <p className={styles.detail}>{describeNoReturn(analysis).adds}</p>
          <Curves
            analysis={analysis}
            onPlay={(rescue, point) => {
              useDialogs.setState({ open: null, resume: false });
              void playRescue(question, analysis, rescue, point);
            }}
          />
          <p className={styles.method}>{describeFuturesMethod(analysis)}</p>
        </>
      )}
    </div>
  );
}
