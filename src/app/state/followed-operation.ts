/** The operation that the page wants state machines to show, such as `order 42`. With null, each chooses its own. */
import { create } from 'zustand';

export const useFollowedOperation = create<{ name: string | null }>(() => ({ name: null }));
