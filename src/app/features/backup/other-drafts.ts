/** Other versions of a draft. A backup never replaces a draft, so a version that differs is stored beside it. */
import { randomId } from '../../state/storage/drafts';
import { keysWithPrefix } from '../../state/storage/storage';

const OTHER = '.other.';

export const otherDraftKeys = (draft: string): string[] => keysWithPrefix(draft + OTHER).sort();

export const newOtherDraftKey = (draft: string): string => draft + OTHER + randomId();
