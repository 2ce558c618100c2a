/** Other versions of a draft. A backup never replaces a draft, so a version that differs is stored beside it. */
import { randomId } from '../../state/storage/drafts';
import { keysWithPrefix } from '../../state/storage/storage';

const OTHER_VERSION_INFIX = '.other.';

export const otherDraftKeys = (draftKey: string): string[] =>
  keysWithPrefix(draftKey + OTHER_VERSION_INFIX).sort();

export const newOtherDraftKey = (draftKey: string): string => draftKey + OTHER_VERSION_INFIX + randomId();
