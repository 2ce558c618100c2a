/** The form in which the user chooses the client, operation, key and server of a request. */
import { useState, type ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { CachedKeys } from '../../../nodes/caching/view';
import type { NodeSnapshot } from '../../../protocol/messages';
import { Button } from '../../../ui/button';
import { RadioRow } from '../../../ui/radio-row';
import { initialChoices, requestActionOf } from '../../state/actions/request-clients';
import {
  clientRefusal,
  fitRequest,
  lastChoice,
  runningClients,
  sendChoice,
  type RequestChoice,
} from '../../state/actions/sending';
import { actTogether } from '../../state/run/act-together';
import { controller } from '../../state/run/controller';
import { presentNodes } from '../../state/run/nodes';
import { NONE, useLab } from '../../state/run/store';
import { useWorkerQuery } from '../../state/run/use-worker-query';
import styles from './chooser.module.css';
import { CHECKED_KEYS, keyName, listKeys, parseKey, type KeyRange } from './keys';

const OPERATION_TITLES: Readonly<Record<string, string>> = {
  cas: 'Compare-and-set',
  repeat: 'Repeat the last',
};

function operationTitle(operation: string): string {
  return OPERATION_TITLES[operation] ?? operation.charAt(0).toUpperCase() + operation.slice(1);
}

export function Chooser({ clients, onSend }: { clients: readonly string[]; onSend: () => void }): ReactNode {
  const [choice, setChoice] = useState<RequestChoice>(() => ({
    ...lastChoice(),
    client: runningClients(useLab.getState(), clients).at(0),
  }));
  const [typedKey, setTypedKey] = useState('');
  const [keyProblem, setKeyProblem] = useState<string | null>(null);
  const { client = clients[0] ?? '' } = choice;
  const details = useWorkerQuery('inspect', { node: client });
  const action = details?.id === client ? requestActionOf(details) : undefined;
  const choices = useLab((state) => action?.choices ?? initialChoices(state, client));
  const { operations = NONE, keys = null } = choices ?? {};
  const servers = useLab(
    useShallow((state) => presentNodes(state).filter((id) => choices?.servers.includes(id))),
  );
  const names = useLab(({ lab }) => lab?.names?.keys) ?? NONE;
  const refusal = useLab((state) => clientRefusal(state, client)) ?? action?.refusal;
  const request = fitRequest(choice, { operations, keys, servers });
  const key = keys && typedKey.trim() !== '' ? parseKey(typedKey, keys, names) : request.key;
  const choose =
    <F extends keyof RequestChoice>(field: F) =>
    (value: RequestChoice[F]): void => {
      setChoice({ ...choice, [field]: value });
    };
  const typeKey = (text: string): void => {
    setTypedKey(text);
    setKeyProblem(null);
  };
  const send = (): void => {
    if (typeof key === 'string') setKeyProblem(key);
    if (typeof key === 'string' || refusal) return;
    onSend();
    void sendChoice(client, { ...request, key });
  };
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        send();
      }}
    >
      {operations.length > 1 && (
        <RadioRow
          title="Operation"
          options={operations}
          chosen={request.operation}
          labelOf={operationTitle}
          onChoose={choose('operation')}
        />
      )}
      {keys && keys.count > 1 && (
        <KeyRow
          range={keys}
          isReplicated={servers.length > 0}
          names={names}
          chosen={typeof key === 'number' ? key : undefined}
          onChoose={(one) => {
            typeKey('');
            choose('key')(one);
          }}
        >
          <input
            className={styles.otherKey}
            aria-label="Another key, by name or number"
            aria-invalid={keyProblem !== null}
            placeholder={`other: ${keys.first}–${keys.first + keys.count - 1}`}
            maxLength={40}
            autoComplete="off"
            value={typedKey}
            onChange={({ target }) => {
              typeKey(target.value);
            }}
          />
        </KeyRow>
      )}
      {clients.length > 1 && (
        <RadioRow title="From" options={clients} chosen={client} onChoose={choose('client')} />
      )}
      {servers.length > 1 && (
        <RadioRow
          title="To"
          options={['', ...servers]}
          chosen={request.server ?? ''}
          labelOf={(id) => id || 'Client decides'}
          onChoose={choose('server')}
        />
      )}
      {(refusal ?? keyProblem) && <p role="alert">{refusal ?? keyProblem}</p>}
      <Button type="submit" look="primary" refusal={refusal}>
        Send
      </Button>
    </form>
  );
}

interface KeyRowProps {
  range: KeyRange;
  isReplicated: boolean;
  names: readonly string[];
  chosen: number | undefined;
  onChoose: (key: number) => void;
  /** The field for the keys that are not listed. */
  children: ReactNode;
}

function KeyRow({ range, isReplicated, names, children, ...choice }: KeyRowProps): ReactNode {
  const query = { nodes: null, of: { name: 'cached-keys', ask: { below: CHECKED_KEYS } } };
  const caches = (useWorkerQuery('glances', query) ?? NONE) as readonly NodeSnapshot<CachedKeys>[];
  const cached = caches.length > 0 ? new Set(caches.flatMap(({ picture }) => picture ?? [])) : null;
  const { key: last } = lastChoice();
  // The diagram of a replicated store shows only the first key, unless its lab names more.
  const keys = listKeys(range, cached, last).filter(
    (key) => !isReplicated || cached !== null || key < names.length || key === range.first || key === last,
  );
  const statusOf = (key: number): string => {
    const holders = caches.filter(({ picture }) => picture?.includes(key)).map(({ id }) => id);
    if (holders.length === 0) return 'not cached';
    if (holders.length === caches.length) return 'cached';
    return holders.length === 1 ? `in ${holders.join()}` : `in ${holders.length} caches`;
  };
  const labelOf = (key: number): ReactNode => (
    <>
      {keyName(key, names)}{' '}
      {cached && key < CHECKED_KEYS && <small data-cached={cached.has(key)}>{statusOf(key)}</small>}
    </>
  );
  return (
    <>
      <RadioRow title="Key" options={keys} labelOf={labelOf} {...choice}>
        {keys.length < range.count && children}
      </RadioRow>
      {keys.every((key) => cached?.has(key)) && (
        <EmptyCaches ids={caches.flatMap(({ id, picture }) => (picture?.length ? id : []))} />
      )}
    </>
  );
}

/** The only way to a miss when all keys fit in the cache. */
function EmptyCaches({ ids }: { ids: readonly string[] }): ReactNode {
  const title = ids.length > 1 ? 'Empty the caches' : 'Empty the cache';
  const acts = ids.map((target) => ({ action: 'do' as const, target, args: ['empty'] }));
  const empty = async (form: HTMLFormElement | null): Promise<void> => {
    // This button is about to disappear.
    form?.querySelector<HTMLElement>('[type="submit"]')?.focus();
    await controller.leaveReplay?.();
    await actTogether(title, acts);
  };
  return (
    <p>
      All are cached. To see a miss:{' '}
      <Button size="small" onClick={({ currentTarget }) => void empty(currentTarget.form)}>
        {title}
      </Button>
    </p>
  );
}
