/** The actions *Send a request*, *Write here* and *Read here*. */
import { loadAndRun } from '../loading/on-demand';
import type { LabState } from '../run/store';
import type { Action } from './action';
import { initialChoices, requestClients } from './request-clients';

function withSending(run: (code: typeof import('./sending')) => Promise<void>): void {
  void loadAndRun('The request', () => import('./sending'), run, 'The request could not be sent.');
}

/** Sends a request with the operation and the key that the user chose last. */
export function repeatRequest(client: string): void {
  withSending(({ sendWithLastChoice }) => sendWithLastChoice(client));
}

const SERVER_OPERATIONS = { write: 'Write here', read: 'Read here' };

/** Empty for a node that no client can address. */
export function serverRequestActions(state: LabState, server: string): Action[] {
  return Object.entries(SERVER_OPERATIONS).flatMap(([operation, title]): Action[] => {
    const clients = requestClients(state, server).filter((id) =>
      initialChoices(state, id)?.operations.includes(operation),
    );
    if (clients.length === 0) return [];
    const run = (): void => {
      withSending(({ sendToServer }) => sendToServer(server, operation, clients));
    };
    const help = `Sends one ${operation} to ${server}, and follows it.`;
    const refusal = state.summaries[server]?.life === 'down' ? `${server} is down.` : null;
    return [{ id: `${operation} at ${server}`, title, help, refusal, run }];
  });
}
