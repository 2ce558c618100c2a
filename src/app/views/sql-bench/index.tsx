/**
 * A view of SQL injection on a real SQLite: the user's text is run concatenated into the statement, and as a bound
 * parameter.
 */
import { useEffect, useState, type ReactNode } from 'react';
import { ATTACKER, BOUND_QUERY, INJECTIONS, pastedQuery } from '../../../patterns/web-defences/index';
import { Button } from '../../../ui/button';
import { Bench, Side } from '../bench/bench';
import { Empty } from '../frame';
import { Engine, type Heard } from './engine';
import type { Result } from './search';
import styles from './sql-bench.module.css';

const SAMPLES = ['lamp', "O'Brien", ...INJECTIONS.map(({ text }) => text)];
/** The concatenated query, up to where the user's text begins. */
const BEFORE = pastedQuery(ATTACKER, '').slice(0, -1);

export function View() {
  const [text, setText] = useState(INJECTIONS[0]?.text ?? '');
  const [heard, setHeard] = useState<Heard | null>(null);
  const [engine] = useState(() => new Engine(setHeard));
  useEffect(() => {
    engine.ask(text);
  }, [engine, text]);
  useEffect(
    () => () => {
      engine.end();
    },
    [engine],
  );
  if (heard === 'forbidden')
    return (
      <Empty label="SQL bench">
        This host or browser does not allow WebAssembly, so SQLite cannot run here; the lab runs without it.
      </Empty>
    );
  if (heard === 'missing') {
    const again = (): void => {
      setHeard(null);
      engine.ask(text);
    };
    return (
      <Empty label="SQL bench">
        <p>SQLite could not be loaded.</p>
        <p>
          <Button onClick={again}>Try again</Button>
        </p>
      </Empty>
    );
  }
  const shown = heard?.text ?? text;
  const outcome = (side: 'pasted' | 'bound'): ReactNode => {
    if (!heard) return <p>Loading SQLite…</p>;
    if (heard.results === 'tooLong') return <p>The search took too long, and was stopped.</p>;
    return <Rows result={heard.results[side]} />;
  };
  return (
    <Bench
      label="SQL bench"
      asks={`The attacker, a customer called ${ATTACKER}, searches for`}
      samples={SAMPLES}
      text={text}
      onText={setText}
    >
      <Side title="Pasted into the query">
        <code>
          {BEFORE}
          <mark>{shown}</mark>
          {"'"}
        </code>
        {outcome('pasted')}
      </Side>
      <Side title="Bound as a value">
        <code>
          {BOUND_QUERY} <i>with</i> {ATTACKER} <i>and</i> <mark>{shown}</mark>
        </code>
        {outcome('bound')}
      </Side>
    </Bench>
  );
}

function Rows({ result }: { result: Result }) {
  if ('error' in result) return <p className={styles.bad}>SQLite refuses the query: {result.error}</p>;
  const { rows, isCut } = result;
  if (rows.length === 0) return <p>SQLite finds no row.</p>;
  const isForeign = (row: readonly string[]): boolean => row[1] !== ATTACKER;
  const foreign = rows.filter(isForeign).length;
  return (
    <>
      <p className={foreign > 0 ? styles.bad : undefined}>
        SQLite finds {isCut && 'more than '}
        {rows.length} {rows.length === 1 ? 'row' : 'rows'}
        {foreign > 0 && `, ${foreign} not of ${ATTACKER}`}.
      </p>
      <table className={styles.rows}>
        <tbody>
          {rows.map((row, line) => (
            <tr key={line} className={isForeign(row) ? styles.bad : undefined}>
              {row.map((cell, place) => (
                <td key={place}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}
