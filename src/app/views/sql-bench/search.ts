/**
 * Runs the shop's search on a real SQLite twice: with the text concatenated into the SQL (`pasted`), and as a bound
 * parameter (`bound`). Each query gets a new database.
 */
import type { SqlJsStatic, SqlValue } from 'sql.js';
import { ATTACKER, BOUND_QUERY, ORDERS, concatenateSql } from '../../../patterns/web-defences/index';
import { counted } from '../../../scenario/text/wording';

export type Result = { rows: string[][]; isTruncated: boolean } | { error: string };
export type Results = { pasted: Result; bound: Result };

const MAX_ROWS = 20;
const MAX_CELL_CHARS = 100;
const MAX_HEAP_BYTES = 16_000_000;

function textOf(value: SqlValue): string {
  if (value instanceof Uint8Array) return counted(value.length, 'byte');
  return String(value ?? 'NULL').slice(0, MAX_CELL_CHARS);
}

function runQuery(engine: SqlJsStatic, sql: string, values: string[]): Result {
  const db = new engine.Database();
  try {
    db.run(`PRAGMA hard_heap_limit = ${MAX_HEAP_BYTES}; CREATE TABLE orders (id, customer, item)`);
    for (const { id, customer, item } of ORDERS)
      db.run('INSERT INTO orders VALUES (?, ?, ?)', [id, customer, item]);
    // Like most drivers, this runs the first statement only.
    const statement = db.prepare(sql, values);
    const rows: string[][] = [];
    while (rows.length < MAX_ROWS && statement.step())
      rows.push(statement.get().map((value) => textOf(value)));
    return { rows, isTruncated: rows.length === MAX_ROWS && statement.step() };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error) };
  } finally {
    db.close();
  }
}

export function search(engine: SqlJsStatic, text: string): Results {
  return {
    pasted: runQuery(engine, concatenateSql(ATTACKER, text), []),
    bound: runQuery(engine, BOUND_QUERY, [ATTACKER, text]),
  };
}
