/** Fills in a request from the user's last choice, and sends it. Loaded on demand. */
import type { RequestChoices, SentRequest } from '../../../kernel/shared/sent-request';
import { activeClips } from '../../../drawing/diagram/active-clips';
import { controller } from '../run/controller';
import { unreachableNodes } from '../../../drawing/diagram/reachability';
import { notify, useLab, type LabState } from '../run/store';
import { sendRequest } from '../why/send-request';
import { bringClientTo } from './reach-server';
import { requestActionOf, requestClients } from './request-clients';

export type RequestChoice = SentRequest & { client?: string };

const choiceByLab = new Map<string, RequestChoice>();

export function lastChoice(): RequestChoice {
  return choiceByLab.get(useLab.getState().labId) ?? {};
}

export function hasKey({ first, count }: NonNullable<RequestChoices['keys']>, key: number): boolean {
  return key >= first && key < first + count;
}

/** Replaces what the client does not offer with its defaults. */
export function fitRequest({ operation, key, server }: SentRequest, choices?: RequestChoices): SentRequest {
  if (!choices) return {};
  const { operations, keys, servers } = choices;
  return {
    operation: operations.find((one) => one === operation) ?? operations.at(0),
    key: keys && key !== undefined && hasKey(keys, key) ? key : keys?.first,
    server: servers.find((one) => one === server),
  };
}

/** Why a client cannot send now, or null. */
export function clientRefusal({ summaries }: LabState, client: string): string | null {
  if (summaries[client]?.life === 'down') return `${client} is down: restart it to send a request.`;
  return summaries[client]?.paused ? `${client} is paused: resume it to send a request.` : null;
}

export async function sendWithLastChoice(client: string, given: SentRequest = {}): Promise<void> {
  const action = requestActionOf(await controller.request('inspect', { node: client }));
  const refusal = clientRefusal(useLab.getState(), client) ?? action?.refusal;
  if (refusal) notify(refusal);
  else
    await sendRequest(client, { ...fitRequest(lastChoice(), action?.choices), server: undefined, ...given });
}

function canReach(state: LabState, client: string, server: string): boolean {
  const nodes = state.opened?.nodes ?? [];
  const membersOf = (name: string): string =>
    nodes.flatMap(({ id, group, zone }) => (group === name || zone === name ? id : [])).join() || name;
  const faults = activeClips(state).map(({ input: { action, target } }) => ({
    action,
    target: action === 'partition' ? target.replace(/[^\s,|]+/g, membersOf) : target,
  }));
  // A paused server gets the request when it resumes.
  const statuses = Object.values(state.summaries).map((one) => ({ ...one, paused: false }));
  return !unreachableNodes(statuses, faults, client).includes(server);
}

/** The running clients, the one that the user chose last first. */
export function runningClients(state: LabState, clients: readonly string[]): string[] {
  const { client: last } = lastChoice();
  return clients
    .filter((id) => !clientRefusal(state, id))
    .sort((a, b) => Number(b === last) - Number(a === last));
}

/** Sends from a client that reaches the server, if there is one. */
export async function sendToServer(
  server: string,
  operation: string,
  clients: readonly string[],
): Promise<void> {
  const state = useLab.getState();
  const running = runningClients(state, clients);
  const connected = running.find((id) => canReach(state, id, server));
  const client = connected ?? running.at(0);
  if (client === undefined) {
    notify(`No client of ${server} is running: restart or resume one to send a request.`);
    return;
  }
  if (connected === undefined) await bringClientTo(server, client);
  await sendWithLastChoice(client, { operation, server });
}

/** Sends what the user has chosen, and remembers it. */
export async function sendChoice(client: string, request: SentRequest): Promise<void> {
  const [state, { server }] = [useLab.getState(), request];
  choiceByLab.set(state.labId, { ...request, client });
  if (server !== undefined && !requestClients(state, server).some((id) => canReach(state, id, server)))
    await bringClientTo(server, client);
  await sendRequest(client, request);
}
