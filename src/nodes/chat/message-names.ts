/** The messages of this room in a sentence, where their type is no noun. */
export const MESSAGE_NAMES = {
  connect: 'connection request',
  connectMany: 'request to connect many clients',
  connected: 'list of open connections',
  catchUp: 'request for missed messages',
  post: 'chat message',
  stillThere: 'connection check',
  push: 'chat message',
  unknown: 'notice of an unknown connection',
  opened: 'count of open connections',
  number: 'chat message to sequence',
  rest: 'request for older messages',
  takeRoom: 'claim on a room',
  store: 'chat message to store',
  numbered: 'numbered chat message',
  posted: 'chat message event',
};
