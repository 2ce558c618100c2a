/** Shows a report's progress and its rows as they come. It writes only to a terminal, so logs and pipes stay the same. */
import type { Report } from '../report/shared/findings';
import { formatIncident, incidentCells } from '../report/shared/incidents/words';
import { escapeControls } from './note';

export interface Terminal {
  isTTY?: boolean;
  columns?: number;
  write: (text: string) => unknown;
}

const CLEAR_LINE = '\r\u001b[2K';
/** A terminal that does not know its size has 0 columns. */
const MIN_COLUMNS = 40;

export class ReportProgress {
  private terminal: Terminal | null;
  private readonly shownTitles = new Set<string>();
  private status = '';

  constructor(stream: Terminal, term = process.env.TERM) {
    this.terminal = stream.isTTY === true && term !== 'dumb' ? stream : null;
  }

  /** Replaces the status line. It must not wrap, since only its last line could be cleared. */
  readonly showStatus = (doneShare: number, activity: string): void => {
    const line = escapeControls(`${Math.floor(100 * doneShare)} %  ${activity}…  Ctrl-C stops.`);
    const status = line.slice(0, Math.max(MIN_COLUMNS, this.terminal?.columns ?? 0) - 1);
    if (status !== this.status) this.terminal?.write(CLEAR_LINE + status);
    this.status = status;
  };

  /** Adds the rows that are new above the status line. */
  readonly showFindings = ({ failures, coverage }: Report): void => {
    for (const failure of failures.filter(({ title }) => !this.shownTitles.has(title))) {
      const count = this.shownTitles.add(failure.title).size;
      const verdict = failure.slo ? `; SLO: ${incidentCells(failure).slo}` : '';
      const row = `[${count}/${coverage.planned}] ${failure.title}: ${formatIncident(failure.incident)}${verdict}`;
      this.terminal?.write(`${CLEAR_LINE}${escapeControls(row)}\n${this.status}`);
    }
  };

  /** Removes the status line before other output. A blank line follows the rows. */
  clear(): void {
    if (this.status !== '') this.terminal?.write(CLEAR_LINE + (this.shownTitles.size > 0 ? '\n' : ''));
    this.shownTitles.clear();
    this.status = '';
  }

  /** Work that was stopped may still report its progress. */
  end(): void {
    this.clear();
    this.terminal = null;
  }
}
