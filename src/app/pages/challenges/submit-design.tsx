/** The button that submits the design of a challenge, as a link or as a file. */
import { useCallback } from 'react';
import { resultPath } from '../../../challenges/shared/result';
import type { Challenge } from '../../../challenges/shared/types';
import type { Scenario } from '../../../scenario/system/types';
import { SubmitWork } from '../../features/guide/hand-in';
import { saveAsFile } from '../../features/share/actions';

export function SubmitDesign({ challenge, design }: { challenge: Challenge; design: Scenario }) {
  const pathOf = useCallback(
    (name: string, atSec: number) => resultPath(challenge, { name, atSec, design }),
    [challenge, design],
  );
  const save = (): void => {
    saveAsFile(design);
  };
  return <SubmitWork what="design" pathOf={pathOf} onSave={save} />;
}
