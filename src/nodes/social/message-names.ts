/** The messages of this module in a sentence, where their type is no noun. */
export const MESSAGE_NAMES = {
  poll: 'request for new posts',
  append: 'batch of feed entries',
  progress: 'progress report',
  fetch: 'request for posts',
};
