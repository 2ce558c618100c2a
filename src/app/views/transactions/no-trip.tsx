/** Stands in place of the sequence diagram while there is no trip: what it waits for, and how the clients fare. */
import { faultLabel } from '../../../drawing/diagram/fault-labels';
import { describeClients } from '../../../drawing/views/ring/words';
import { useLab } from '../../state/run/store';
import styles from './transactions.module.css';

export function NoTrip({ coordinator }: { coordinator: string }) {
  const summaries = useLab((state) => state.summaries);
  const clients = Object.values(summaries).filter(({ signals, life }) => signals && life !== 'absent');
  return (
    <div className={styles.noTrip}>
      <b>Waiting for a trip to reach {coordinator}</b>
      {clients.map((client) => {
        const status = describeClients([client], { hasLeader: true, isStepping: false });
        const fault = faultLabel(client);
        return (
          <p key={client.id} data-bad={(fault === '' && status.tone !== 'calm') || undefined}>
            Requests from {client.id}: {client.life === 'down' ? `none (${fault})` : status.says}
          </p>
        );
      })}
    </div>
  );
}
