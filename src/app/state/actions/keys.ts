/** The table of keyboard shortcuts, from which both the help dialog and the key handler work. Pure. */

/** The keys in one line of the help. */
export interface KeyRow {
  group: 'Time' | 'System' | 'Canvas' | 'Page';
  title: string;
  /** Commands by the key that runs them, as `keyName` writes it. */
  commands: Readonly<Record<string, string>>;
  /** The help shows only the first and the last key of this line. */
  range?: true;
  /** The command is repeated while the key is held down. */
  repeats?: true;
  /** The key works even when single keys are switched off. */
  always?: true;
}

export const KEY_ROWS: readonly KeyRow[] = [
  { group: 'Time', title: 'Play or pause', commands: { k: 'play' } },
  { group: 'Time', title: 'Play or pause, while no control has the focus', commands: { Space: 'play' } },
  {
    group: 'Time',
    title: 'Next, previous step',
    commands: { n: 'next step', p: 'previous step' },
    repeats: true,
  },
  {
    group: 'Time',
    title: 'Next, previous single event',
    commands: { '.': 'next event', ',': 'previous event' },
    repeats: true,
  },
  {
    group: 'Time',
    title: 'Next, previous key event',
    commands: { 'Shift+n': 'next meaningful', 'Shift+p': 'previous meaningful' },
    repeats: true,
  },
  {
    group: 'Time',
    title: 'Next, previous single event, while no node is selected',
    commands: { ArrowRight: 'next event', ArrowLeft: 'previous event' },
    repeats: true,
  },
  { group: 'Time', title: 'To the start, to the latest moment', commands: { Home: 'start', End: 'live' } },
  { group: 'Time', title: 'Faster, slower', commands: { '+': 'faster', '-': 'slower' }, repeats: true },
  {
    group: 'Time',
    title: 'Next, previous slide of a guide',
    commands: { PageDown: 'next stop', PageUp: 'previous stop' },
    always: true,
  },
  { group: 'Time', title: 'Why? Replay the latest failed or slow request', commands: { w: 'why' } },
  { group: 'Time', title: 'Bookmark this moment', commands: { b: 'bookmark' } },
  { group: 'Time', title: 'Run until something happens', commands: { u: 'run until' } },
  {
    group: 'Time',
    title: 'Go to the first difference between two compared runs',
    commands: { d: 'parting' },
  },
  {
    group: 'Time',
    title: 'Undo, redo what you changed',
    commands: { 'Mod+z': 'undo', 'Mod+Shift+z': 'redo' },
    repeats: true,
    always: true,
  },
  { group: 'System', title: 'Crash or restart the focused or selected node', commands: { x: 'crash' } },
  { group: 'System', title: 'Spike the traffic', commands: { s: 'spike' } },
  { group: 'System', title: 'Heal everything', commands: { h: 'heal' } },
  { group: 'Canvas', title: 'Open the next message in flight', commands: { m: 'next message' } },
  {
    group: 'Canvas',
    title: 'Expand or collapse the card of the focused or selected node',
    commands: { o: 'open card' },
  },
  { group: 'Canvas', title: 'Fit to screen', commands: { '0': 'fit' } },
  {
    group: 'Canvas',
    title: 'Select a node by the number in its name: 2 selects s2',
    commands: Object.fromEntries(Array.from({ length: 9 }, (_, i) => [String(i + 1), `node ${i + 1}`])),
    range: true,
  },
  { group: 'Page', title: 'All commands', commands: { 'Mod+k': 'palette' }, always: true },
  { group: 'Page', title: 'Add this moment to your talk', commands: { t: 'add to talk' } },
  { group: 'Page', title: 'Present on the whole screen', commands: { f: 'stage' } },
  { group: 'Page', title: 'These keys', commands: { '?': 'help' } },
  {
    group: 'Page',
    title: 'Close a tool, then the causal chain, then the selection',
    commands: { Escape: 'leave' },
    always: true,
  },
];

/** The relevant part of a keyboard event. */
export type KeyPress = Pick<
  KeyboardEvent,
  'key' | 'code' | 'shiftKey' | 'ctrlKey' | 'altKey' | 'metaKey' | 'repeat'
>;

/** The state of the page when a key is pressed. */
export interface KeyContext {
  /** The element that has the focus: none, a plain button, an element with keys of its own, or a text field. */
  focus: 'page' | 'button' | 'control' | 'text';
  /** The dialog that covers the page. */
  overlay: 'none' | 'palette' | 'other';
  nodeSelected: boolean;
  singleKeys: boolean;
}

/**
 * The name of a key press, the same for all keyboard layouts. It is null if a modifier is pressed that no command
 * uses.
 */
export function keyName({ key, code, shiftKey, ctrlKey, altKey, metaKey }: KeyPress): string | null {
  const letter = /^[a-z]$/i.test(key) ? key.toLowerCase() : letterOfKeyCode(key, code);
  if (ctrlKey || metaKey) {
    if (altKey || letter === null) return null;
    return shiftKey ? `Mod+Shift+${letter}` : `Mod+${letter}`;
  }
  if (altKey) return null;
  if (letter !== null) return shiftKey ? `Shift+${letter}` : letter;
  if (key === ' ') return shiftKey ? null : 'Space';
  if (key === '=') return '+';
  if (key.length === 1) return key;
  return shiftKey ? null : key;
}

/** On keyboards with other scripts, the position of the key determines the letter. */
function letterOfKeyCode(key: string, code: string): string | null {
  const isNonLatin = key.length === 1 && key.charCodeAt(0) > 127;
  return isNonLatin ? (/^Key([A-Z])$/.exec(code)?.[1]?.toLowerCase() ?? null) : null;
}

/** The command that a key runs in this state of the page; null when the page must ignore the key. */
export function commandOf(press: KeyPress, context: KeyContext): string | null {
  const name = keyName(press);
  const row = name === null ? undefined : KEY_ROWS.find((one) => Object.hasOwn(one.commands, name));
  if (name === null || !row) return null;
  if (press.repeat && row.repeats !== true) return null;
  if (!context.singleKeys && row.always !== true) return null;
  return isAllowed(name, context) ? (row.commands[name] ?? null) : null;
}

function isAllowed(name: string, { focus, overlay, nodeSelected }: KeyContext): boolean {
  if (name === 'Mod+k') return overlay !== 'other';
  if (overlay !== 'none' || focus === 'text') return false;
  if (name === 'Space') return focus === 'page';
  if (name === 'Home' || name === 'End') return focus !== 'control';
  if (name === 'ArrowRight' || name === 'ArrowLeft') return focus !== 'control' && !nodeSelected;
  return true;
}

const KEY_LABELS: Readonly<Record<string, string>> = {
  ArrowRight: '→',
  ArrowLeft: '←',
  Escape: 'Esc',
  '-': '−',
};

/** The text of a key for the user. */
export function formatKey(name: string, mac = onMac()): string {
  if (name.startsWith('Mod+Shift+')) return `${mac ? '⇧⌘' : 'Ctrl ⇧'}${name.slice(10).toUpperCase()}`;
  if (name.startsWith('Mod+')) return `${mac ? '⌘' : 'Ctrl '}${name.slice(4).toUpperCase()}`;
  if (name.startsWith('Shift+')) return `⇧${name.slice(6).toUpperCase()}`;
  return KEY_LABELS[name] ?? (name.length === 1 ? name.toUpperCase() : name);
}

function onMac(): boolean {
  return typeof navigator !== 'undefined' && /Mac|iPhone|iPad/.test(navigator.userAgent);
}

/** The text of the key that runs a command; undefined when no key does. */
export function shortcutOf(command: string): string | undefined {
  for (const { commands } of KEY_ROWS) {
    const found = Object.entries(commands).find(([, id]) => id === command);
    if (found) return formatKey(found[0]);
  }
  return undefined;
}
