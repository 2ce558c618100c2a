/** *Send a request*, *Write here* and *Read here*: which nodes offer them. */
import { SEND_REQUEST, type RequestChoices } from '../../../kernel/sent-request';
import type { NodeDescription } from '../../../protocol/messages';
import { loadAndRun } from '../loading/on-demand';
import { isNodePresent } from '../run/nodes';
import type { LabState } from '../run/store';
import type { Action } from './action';

export function requestActionOf<A extends NodeDescription['actions'][number]>(
  node: { actions: readonly A[] } | null | undefined,
): A | undefined {
  return node?.actions.find(({ name }) => name === SEND_REQUEST);
}

/** What a client offers at the start of the run. Settings can change it later. */
export function initialChoices({ opened }: LabState, client: string): RequestChoices | undefined {
  return requestActionOf(opened?.nodes.find(({ id }) => id === client))?.choices;
}

/** The present clients that can send a request; with a server, those that can address it. */
export function requestClients(state: LabState, server?: string): string[] {
  return (state.opened?.nodes ?? []).flatMap((node) => {
    const action = requestActionOf(node);
    const canSend = server === undefined ? action !== undefined : action?.choices?.servers.includes(server);
    return canSend && isNodePresent(state, node.id) ? node.id : [];
  });
}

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
