/** The panel of the hash ring view in which the user looks up a key. */
import { Button } from '../../../ui/button';
import { NumberInput } from '../../../ui/number-input';
import styles from './hash-ring.module.css';
import type { LookupStep } from './lookup-steps';

/** Shows the lookup of a key step by step. */
export function Lookup({
  keys,
  chosen,
  steps,
  at,
  onChoose,
  onStep,
}: {
  /** The number of keys from which the user can choose. */
  keys: number;
  /** The selected key; −1 for none. */
  chosen: number;
  steps: readonly LookupStep[];
  /** The index of the current step. */
  at: number;
  onChoose: (key: number) => void;
  onStep: (at: number) => void;
}) {
  const hasKey = chosen >= 0;
  return (
    <section className={styles.lookup} aria-label="Lookup">
      <div className={styles.lookupControls}>
        <label>
          Look up key
          <NumberInput
            min={0}
            max={keys - 1}
            isWhole
            value={hasKey ? chosen : null}
            placeholder="0"
            onChange={(key) => {
              onChoose(key ?? -1);
            }}
          />
        </label>
        <Button
          size="small"
          refusal={!hasKey ? 'Choose a key first.' : at === 0 ? 'This is the first step.' : null}
          onClick={() => {
            onStep(at - 1);
          }}
        >
          Back
        </Button>
        <Button
          size="small"
          refusal={!hasKey ? 'Choose a key first.' : at >= steps.length - 1 ? 'This is the last step.' : null}
          onClick={() => {
            onStep(at + 1);
          }}
        >
          Next step
        </Button>
      </div>
      {hasKey ? (
        <ol aria-label="Steps">
          {steps.slice(0, at + 1).map(({ words }, i) => (
            <li key={words} aria-current={i === at ? 'step' : undefined}>
              {words}
            </li>
          ))}
        </ol>
      ) : (
        <p>Click a key, or type its number.</p>
      )}
    </section>
  );
}
