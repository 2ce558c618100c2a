/** A line of a text, or an item of a list. */
export interface Row {
  /** The number of the line, from 1. */
  line: number;
  text: string;
  /** Position of the next line in the text. */
  next: number;
}

/** The structure of a list. */
export interface Form {
  /**
   * `plain`: a row is a key. `words`: a log or phrases, with any number of cells. `counted`: the first cell is the number of
   * times that the second one occurred. `monitor`: commands of Redis.
   */
  kind: 'plain' | 'table' | 'words' | 'counted' | 'monitor';
  /** Names of the cells, where the list itself has them. */
  titles: readonly string[] | null;
  /** All rows from the first on. Each call starts again. */
  rows: () => Iterable<Row>;
  /** @param most the number of cells that are needed */
  cellsOf: (row: Row, most?: number) => readonly string[];
  /** The number of rows after this one. */
  countAfter: (row: Row) => number;
  /** How the list was read, where the user could expect something else. */
  notes?: readonly string[];
}
