/** Other versions of a draft. A backup never replaces a draft, so a version that differs is stored beside it. */
import { freshId } from '../../state/storage/drafts';
import { namesFrom } from '../../state/storage/storage';

const OTHER = '.other.';

export const otherNames = (draft: string): string[] => namesFrom(draft + OTHER).sort();

export const freshOtherName = (draft: string): string => draft + OTHER + freshId();
