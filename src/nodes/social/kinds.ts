/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { FeedWriterState } from './feed-writer/state';
import type { FeedStoreState } from './feed-store/state';
import type { PhotoStoreState } from './photo-store/state';
import type { PostStoreState } from './post-store/state';

export const POST_STORE = kindName<PostStoreState>('post-store');
export const PHOTO_STORE = kindName<PhotoStoreState>('photo-store');
export const FEED_WRITER = kindName<FeedWriterState>('feed-writer');
export const FEED_STORE = kindName<FeedStoreState>('feed-store');
