/** The button that submits the code of an exercise, as a link or as a file. */
import { useCallback } from 'react';
import { codeResultPath } from '../../../exercises/shared/result';
import type { CheckPlan } from '../../../exercises/shared/types';
import { saveBlob } from '../../../ui/save-file';
import { SubmitWork } from '../../features/guide/hand-in';

export function SubmitCode({ exercise, program: { language, source } }: CheckPlan) {
  const pathOf = useCallback(
    (name: string, atSec: number) => codeResultPath({ exercise, program: { language, source }, name, atSec }),
    [exercise, language, source],
  );
  const save = (): void => {
    saveBlob(new Blob([source]), `${exercise}.${language}`);
  };
  return <SubmitWork what="code" pathOf={pathOf} onSave={save} />;
}
