import { ArrowDown } from 'lucide-react';
import type { BreakerView } from '../../../nodes/serving/shown';
import { knobValue, useLab } from '../../state/run/store';
import { useLook } from '../../state/run/use-look';
import { Aside } from '../frame';
import styles from './breaker.module.css';
import { sayNow, stateOf, STATES } from './words';

const POLICY = 'circuit-breaker';
const EVERY_MS = 100;

/** The three states of the lab's first circuit breaker. The present one is lit. */
export function View() {
  const node = useLab(
    (state) =>
      state.opened?.nodes.find(({ id, policies }) => {
        const param = policies?.find((policy) => policy.id === POLICY)?.switchedBy;
        return param !== undefined && knobValue(state, `${id}.${param}`) === true;
      })?.id,
  );
  const nowUs = useLab((state) => state.position.us);
  // The card and this view are refreshed at different moments. Both light the state that the card has.
  const chip = useLab((state) => state.faces[node ?? '']?.chip?.text);
  const onCard = STATES.find(({ title }) => title.toLowerCase() === chip)?.id;
  const details = useLook('inspect', node === undefined ? null : { node }, EVERY_MS);
  const policy = details?.id === node ? details?.policies.find(({ id }) => id === POLICY) : undefined;
  // The policy of this name describes itself in this type.
  const breaker = policy?.state as BreakerView | undefined;
  return (
    <Aside
      label="Breaker"
      title={node === undefined ? 'The circuit breaker is switched off' : `The circuit breaker in ${node}`}
    >
      <ol className={styles.states}>
        {STATES.map(({ id, title, means, next }) => {
          const isSeen = breaker !== undefined && stateOf(breaker.mode) === id;
          const isNow = onCard === undefined ? isSeen : onCard === id;
          return (
            <li key={id}>
              <p className={styles.state} data-state={id} aria-current={isNow}>
                <b>{title}</b> <em>{isNow && isSeen && sayNow(breaker, nowUs)}</em> <span>{means}</span>
              </p>
              {next !== '' && (
                <p className={styles.next}>
                  <ArrowDown size={16} aria-hidden="true" /> {next}
                </p>
              )}
            </li>
          );
        })}
      </ol>
      <p>If the trial calls succeed, the breaker closes. If they fail, it opens again.</p>
    </Aside>
  );
}
