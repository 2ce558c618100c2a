/** Presents a stored talk, and saves it as a file. */
import { nameFor } from '../../../scenario/formats/file-names';
import { LIMITS } from '../../../scenario/formats/scenarios/schema';
import { writeTalk } from '../../../scenario/formats/talks/talk';
import { saveBlob } from '../../../ui/save-file';
import { closeDialogsWithoutResuming } from '../../state/dialogs';
import { presentTalk } from './present';
import { plainTalk, titleOf, type KeptTalk } from './stored';

export function presentFrom(talk: KeptTalk, index: number): void {
  closeDialogsWithoutResuming();
  void presentTalk(plainTalk(talk), index);
}

/** The file is indented, unless that makes it too large to be opened again. */
export function talkFile(talk: KeptTalk): File {
  const fileWith = (indent: number): File =>
    new File(
      [JSON.stringify(writeTalk(plainTalk(talk)), null, indent), '\n'],
      `${nameFor(titleOf(talk)) || 'talk'}.talk.json`,
      { type: 'application/json' },
    );
  const indented = fileWith(2);
  return indented.size <= LIMITS.fileBytes ? indented : fileWith(0);
}

export function saveTalkFile(talk: KeptTalk): void {
  const file = talkFile(talk);
  saveBlob(file, file.name);
}
