/** The data of nodes of several systems that views may read. This file has only types. */

/** The data of the widget *log*: numbered entries. Logs that stand under each other share their columns by `at`. */
export type LogView = { form: 'row'; entries: readonly EntryView[]; headline?: string };

export type EntryView = {
  at: number;
  text?: string;
  /** It gives the entry its colour. */
  term?: number;
  /**
   * `due`: another log has it, and this one is to get it. `gap`: it stands where the logs do not agree. `rival`: it is
   * committed, and so is another entry at its place.
   */
  state: 'settled' | 'tentative' | 'due' | 'gap' | 'rival';
  /** The entry in full, for the pointer and for screen readers. */
  says: string;
};

/** A node's copy of a replicated log. */
export type ReplicatedLog = { name: 'replicated-log'; ask: LogAsk; picture: LogPicture };

/** A part of the log: its first index, null for the part that ends with the newest entry, and its length. */
export type LogAsk = { from: number | null; count: number };

/** The position of a copy, and a part of it. */
export type LogPicture = {
  /** A snapshot replaces the entries up to this index; 0 for none. */
  snapshotIndex: number;
  lastIndex: number;
  /** Highest index that the node knows to be committed. */
  commitIndex: number;
  epoch: number;
  /** The entries of the requested part that the node has, in the order of the log. */
  entries: readonly LogEntry[];
  /** A leader's knowledge about the logs of others; empty for other roles. */
  followers: readonly { id: string; next: number; match: number }[];
  /** The node whose log is about to replace this one. */
  takesFrom?: string;
};

export type LogEntry = {
  index: number;
  epoch: number;
  text: string;
  /** The text for a cell. */
  short: string;
};

/** The log entries of the requests that the user has sent. */
export type UserEntries = { name: 'user-entries'; ask: null; picture: readonly UserEntryView[] };

export type UserEntryView = {
  session: string;
  /** `your write`. */
  label: string;
  /** `sent`: it has reached no log. `overwritten`: it has, and no log has it now. */
  fate: 'sent' | 'pending' | 'committed' | 'overwritten';
  sinceUs: number;
  /** Where it was appended last. */
  index: number;
  copies: readonly { server: string; index: number }[];
  /** Its fate in a sentence. */
  says: string;
};

/** The place at which a node's log has parted from another one, where no rule allows that. Only an observer knows it. */
export type Clash = { name: 'clash'; ask: null; picture: ClashPicture };

export type ClashPicture = {
  at: number;
  /** Of one of two leaders: its write at this place, and the client that got the answer to it. */
  told?: { client: string; write: string };
  /** Of a follower: it has stored the entry `early` in place of `late`, and `count` entries are wrong from there on. */
  skipped?: { leader: string; early: string; late: string; count: number };
};

/** The role of a node in a cluster with leaders. */
export type Membership = { name: 'membership'; ask: null; picture: MemberPicture };

export type MemberPicture = {
  /** The current term of the node. */
  epoch: number;
  /** The votes of its election, in the order of the members; null when there is no election. */
  votes: readonly MemberVote[] | null;
  reads?: ReadStatus | null;
};

/** How a server serves reads at present. `ratio` is what is left of its lease; `acks` says which a read has. */
export type ReadStatus = {
  text: string;
  tone: 'calm' | 'warn' | 'bad';
  ratio?: number;
  acks?: readonly boolean[];
};

/** The vote of another node, as this one knows it: granted, refused, or requested without an answer. */
export type MemberVote = { voter: string; vote: 'granted' | 'refused' | 'asked' };

/** The newest election among the servers that are asked for, as an observer sees it. Any of them gives all of it. */
export type Election = { name: 'election'; ask: readonly string[]; picture: ElectionPicture };

export type ElectionPicture = {
  /** `Vote in term 3`. */
  title: string;
  /** It gives the votes their colour. */
  epoch: number;
  /** It has produced a leader, which may have crashed since. */
  isOver: boolean;
  /** All that a vote or a refusal names. */
  candidates: readonly string[];
  voters: readonly VoterView[];
  /** Of the winner, or else of those that still stand. */
  counts: readonly VoteCount[];
  /** A few words beside the counts, or a sentence in their place. */
  note: { says: string; isAlarm: boolean };
};

export type VoterView = {
  id: string;
  /** The vote first, then the refusals. */
  answers: readonly VoteAnswer[];
  /** Words for a server without answers. One that is down has only `why`. */
  instead: { says: string; why: string; isAsked?: boolean } | null;
};

/** The same answer to some candidates, with its reason in at most 20 letters. */
export type VoteAnswer = { isYes: boolean; to: readonly string[]; why: string };

/** The data of the widget *votes*. */
export type VoteSeats = {
  /**
   * `asked`: the voter has not voted yet. `awaited`: its vote is on its way. `lost`: it has voted, but the message did not
   * arrive. `late`: it was not needed any more.
   */
  seats: readonly { id: string; state: 'counted' | 'asked' | 'awaited' | 'lost' | 'late' }[];
  voters: number;
  /** Null when no single number decides. */
  needs: number | null;
};

/** `says` are two short lines behind the name: `has 2 of 3 votes`, `that it needs`. */
export type VoteCount = VoteSeats & { candidate: string; says: readonly [string, string] };

/** The server of a client that does not follow the leader, or `*` for all. The ring draws a line to it. */
export type OwnServer = { name: 'own-server'; ask: null; picture: string };

/** The truth beside what each node believes. The view joins the pictures of all nodes into one table. */
export type Beliefs = { name: 'beliefs'; ask: null; picture: BeliefsPicture };

export type BeliefsPicture = {
  /** The words around the table. The first node that gives them decides. */
  topic?: BeliefsTopic;
  /** The first row. Each statement is a column. */
  truths?: readonly Statement[];
  believers?: readonly Believer[];
};

export type BeliefsTopic = {
  title: string;
  /** The name of the first row. */
  truth: string;
  /** One or two sentences under the table. */
  note: string;
};

export type Believer = {
  /** The name of the row; the id of the node that gives the picture when left out. */
  name?: string;
  holds: readonly Statement[];
  /** Words in place of the whole row: `down`, `has no list`. */
  instead?: Omit<Statement, 'about'>;
};

/** A cell. Without a tone, a belief is `calm` when its text equals the truth, and `bad` otherwise. */
export type Statement = {
  about: string;
  /** One or two short words. */
  says: string;
  tone?: 'calm' | 'warn' | 'bad' | 'muted';
};

/** The HTTP messages of a client, for the view `exchange`. The node has the action `send` of `exchanges.ts`. */
export type Exchanges = { name: 'exchange'; ask: null; picture: ExchangePicture };

export type ExchangePicture = {
  /** Requests to begin with, as text with line breaks. */
  examples: readonly { title: string; text: string }[];
  /** The newest request that the user has sent. */
  typed: ExchangeView | null;
  /** The node's own exchanges: the newest under each label. */
  recent: readonly ExchangeView[];
  /** A sentence under the editor; may be empty. */
  note: string;
};

/** A request and its response, as on the wire. */
export type ExchangeView = {
  label: string;
  atUs: number;
  request: string;
  /** Empty while there is none. */
  response: string;
  status: number | 'under way' | 'no answer';
};

/** A table of rows by columns, such as routes by statuses. A node or an invariant draws it for the view `matrix`. */
export type Matrix = { name: 'matrix'; ask: null; picture: MatrixPicture };

export type MatrixPicture = {
  /** What the cells tell. It stands in the corner: `Answers of the last 10 s`. */
  title: string;
  columns: readonly MatrixHead[];
  rows: readonly MatrixRow[];
  /** A sentence under the table. */
  note?: string;
};

/** The name of a row or a column, and a few words under it. */
export type MatrixHead = { title: string; help?: string };

export type MatrixRow = MatrixHead & {
  /** One for each column. Null is drawn as a dash: there is nothing. */
  cells: readonly (MatrixCell | null)[];
  /** The row stands under a line, as bare numbers. */
  isApart?: boolean;
};

export type MatrixCell = {
  /** A number, or up to about ten letters. */
  text: string;
  /** `good` is a verdict and gets a tick, `bad` is what fails, `warn` is in between, `calm` is a plain value. */
  tone: 'calm' | 'good' | 'warn' | 'bad' | 'muted';
  /** A few words under the text. */
  detail?: string;
  /** Shown on hover. */
  hint?: string;
  /** From 0 to 1: a bar along the lower edge. */
  ratio?: number;
};

/**
 * Rows and columns of marks, with a count at the edge: ballots by acceptors, observers by members. An invariant draws a
 * whole board, or the view joins the rows of all nodes.
 */
export type Board = { name: 'board'; ask: null; picture: BoardPicture };

export type BoardPicture = {
  /** The first node that gives a frame decides. */
  frame?: BoardFrame;
  /** From the top. A board with words has the newest row at the bottom, so it turns them round. */
  rows: readonly BoardRow[];
  /** Rows without room. They come back while the steps follow their case. */
  older?: readonly BoardRow[];
};

/** The answers that a node collects for its election, or else for the case that is asked for. It stands under a board. */
export type Answers = { name: 'answers'; ask: string | null; picture: AnswersPicture };

export type AnswersPicture = {
  /** What the node collects them for: `Phase 1`. */
  title: string;
  /** Singular and plural, such as Paxos's `promise`, `promises`. */
  noun: readonly [one: string, many: string];
  from: readonly string[];
  needs: number;
  voters: number;
  /** The title of the letter that brings one more. */
  letter: string;
  /** Of several nodes that collect, the one with the highest rank is shown. */
  rank: number;
};

type BoardQuorum = { size: number; says: string };

export type BoardFrame = {
  title: string;
  /** One sentence beside the title. */
  note?: string;
  /** The note tells of a rule that is broken. */
  isUnsafe?: boolean;
  /** The quorums of two phases, which must share a column. */
  quorums?: readonly [BoardQuorum, BoardQuorum];
  /** What matters most at present. It stands under a board that has room for words. */
  verdict?: { text: string; tone: BoardTone };
  /** On a board whose rows end in decisions: the time of the latest one. */
  decidedUs?: number;
  /** The word above the names of the rows: `ballot`. */
  rowsAre: string;
  /** The word above the values of the rows: `proposes`. Without it, rows show no values. */
  valuesAre?: string;
  /** Ids of nodes. */
  columns: readonly string[];
  /** The columns are no nodes, but short labels such as numbers. */
  hasPlainColumns?: boolean;
  /** The look of each letter in the marks. */
  looks: Readonly<Record<string, BoardLook>>;
  /** Under each column stands how many rows have one of these letters there. */
  counts?: { letters: string; title: string };
  /** Rows keep the height that so many would have, so that the board stands still while rows are added. */
  leastRows?: number;
};

export type BoardLook = {
  /** `block` and `hatch` fill the cell, `bar` lies along its top, and the others stand in its middle. */
  shape: 'block' | 'hatch' | 'bar' | 'ring' | 'dot' | 'tick' | 'cross';
  /** Its words in the key. */
  says: string;
  /** Where there is room, the mark is a pill with this word, and the board needs no key. */
  word?: string;
  /** Without a tone, the mark has the colour of a value. */
  tone?: BoardTone;
};

export type BoardTone = 'calm' | 'good' | 'warn' | 'bad' | 'muted';

export type BoardRow = {
  /** A number, or the id of a node. */
  name: string;
  /** The protocol instance that this row shows, as the steps of the protocol name it: `slot 7`. */
  of?: string;
  /** The session of the client whose request the row shows. */
  session?: string;
  /** Marks a request of the user: `your write`. */
  userLabel?: string;
  /** A few words beside the name: `by s3`. */
  by?: string;
  /** What the row is about. Colours are numbered from 1, as those of terms. */
  values?: readonly { text: string; colour: number }[];
  /** A few words under the values: `wanted plum`. */
  remark?: string;
  /** Other words for a board that has room for words. */
  inFull?: { name: string; by: string; remark?: string };
  /** Layers of marks, the lowest first. Each has one letter for each column, and a space for no mark. */
  marks: readonly string[];
  /** Words for the pills of this row, by letter, in place of those of the looks. Shorter wordings follow after a `|`. */
  words?: Readonly<Record<string, string>>;
  /** Rounds that each need a quorum, with a letter for each column. A board with words draws these as slots. */
  rounds?: readonly { marks: string; needs: number }[];
  /** On a board with words, an arrow leads from the marks with this letter to the value of the next newer row. */
  feeds?: string;
  /** The colour in each column, where it is not always that of the first value. */
  colours?: readonly number[];
  /** Columns that are framed as a quorum, from 0. */
  framed?: readonly number[];
  /** The count or the verdict at the right edge. A dense board shows it only when it is `warn` or `bad`. */
  edge?: {
    text: string;
    detail?: string;
    tone: BoardTone;
    /** Words that hold through all phases of a row. They replace the others while the run plays fast. */
    whileFast?: { text: string; detail: string };
  };
  /** An arrow leads from this cell to the row's value. */
  boundBy?: { row: number; column: number };
};
