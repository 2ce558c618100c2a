/** The form in which the user supplies cache keys and a cache size, and starts a comparison of eviction policies. */
import { useId, useRef, useState, type ClipboardEvent, type DragEvent } from 'react';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { NumberInput } from '../../../ui/number-input';
import {
  rejectList,
  SAMPLE_KEYS,
  SAMPLE_TITLE,
  startRace,
  stopRace,
  useKeyRace,
  type KeySource,
} from './key-race';
import { readersStream } from './readers-stream';
import { useTypedText } from '../../state/storage/typed';
import styles from './race.module.css';

const useKeyList = () => useTypedText('cache-keys', 'keys', SAMPLE_KEYS);

/** Longer pasted text is used directly, because putting it into the text area would be slow. */
const MAX_FIELD_LENGTH = 50_000;
const MAX_FILE_BYTES = 256 * 1024 * 1024;
const MAX_CAPACITY = 1_000_000;

/**
 * The form for a list of keys. The user types or pastes it, drops or selects a file, or generates keys like the reads
 * of the run.
 */
export function ListForm({ runCapacity }: { runCapacity: number }) {
  const { done } = useKeyRace();
  const [text] = useKeyList();
  /** The size that the user has chosen; null before that. */
  const [capacity, setCapacity] = useState<number | null>(null);
  const [ttlReads, setTtlReads] = useState<number | null>(null);
  const [isDragOver, setDragOver] = useState(false);
  const isValidCount = (value: number): boolean =>
    Number.isInteger(value) && value >= 1 && value <= MAX_CAPACITY;
  const errorMessage =
    isValidCount(capacity ?? 1) && isValidCount(ttlReads ?? 1)
      ? null
      : 'Capacity and TTL are whole numbers from 1.';
  const race = (title: string, from: KeySource): void => {
    if (errorMessage === null) void startRace(title, from, { capacity, ttlReads });
  };
  const raceFile = (file: File | undefined): void => {
    if (!file) return;
    if (file.size > MAX_FILE_BYTES) rejectList(`${file.name} is larger than 256 MB.`);
    else race(file.name, file);
  };
  return (
    <form
      className={classes(styles.form, isDragOver && styles.dragOver)}
      data-takes-files
      onDragOver={(event) => {
        event.preventDefault();
        setDragOver(true);
      }}
      onDragLeave={() => {
        setDragOver(false);
      }}
      onDrop={(event: DragEvent) => {
        setDragOver(false);
        if (event.dataTransfer.files.length === 0) return;
        event.preventDefault();
        raceFile(event.dataTransfer.files[0]);
      }}
      onSubmit={(event) => {
        event.preventDefault();
        if (done !== null) stopRace();
        else race(text === SAMPLE_KEYS ? SAMPLE_TITLE : 'the list', text);
      }}
    >
      <ListField
        onLongPaste={(pasted) => {
          race('the pasted list', pasted);
        }}
      />
      <div className={styles.tools}>
        <NumberField
          label="Capacity"
          value={capacity}
          defaultText="a tenth of the keys"
          onChange={setCapacity}
        />
        <NumberField
          label="TTL, in reads"
          value={ttlReads}
          defaultText="twice the capacity"
          onChange={setTtlReads}
        />
      </div>
      <div className={styles.tools}>
        <Button
          type="submit"
          size="small"
          look={done === null ? 'primary' : 'plain'}
          refusal={done === null ? errorMessage : null}
        >
          {done === null ? 'Test' : 'Stop'}
        </Button>
        <SourceButtons runCapacity={runCapacity} onFile={raceFile} />
      </div>
    </form>
  );
}

/** The field for typing and pasting keys. */
function ListField({ onLongPaste }: { onLongPaste: (text: string) => void }) {
  const [text, setText] = useKeyList();
  const onPaste = (event: ClipboardEvent): void => {
    const pasted = event.clipboardData.getData('text/plain');
    if (pasted.length <= MAX_FIELD_LENGTH) return;
    event.preventDefault();
    onLongPaste(pasted);
  };
  return (
    <label className={styles.list}>
      <span className={styles.label}>Paste keys, one a line, or drop a log or a trace.</span>
      <textarea
        rows={2}
        spellCheck={false}
        value={text}
        onPaste={onPaste}
        onChange={(event) => {
          setText(event.target.value);
        }}
      />
    </label>
  );
}

const MILLION = 1_000_000;

interface SourceButtonsProps {
  runCapacity: number;
  onFile: (file: File | undefined) => void;
}

/** Buttons for lists that the user need not type. */
function SourceButtons({ runCapacity, onFile }: SourceButtonsProps) {
  const field = useRef<HTMLInputElement>(null);
  const raceLikeThese = async (): Promise<void> => {
    const stream = await readersStream(MILLION);
    const rules = { capacity: Math.max(1, runCapacity), ttlReads: null };
    if (stream) await startRace('a million reads like those of this run', stream, rules);
  };
  return (
    <>
      <Button size="small" onClick={() => field.current?.click()}>
        Choose a file
      </Button>
      <Button
        size="small"
        title="A million reads with the key distribution of this run"
        onClick={() => void raceLikeThese()}
      >
        Generate keys
      </Button>
      <input
        ref={field}
        type="file"
        aria-label="File with keys"
        hidden
        onChange={({ currentTarget }) => {
          onFile(currentTarget.files?.[0]);
          // Choosing the same file again must also count as a change.
          currentTarget.value = '';
        }}
      />
    </>
  );
}

interface NumberFieldProps {
  label: string;
  /** The number in the field; null while the field is empty. */
  value: number | null;
  /** The text that is shown without a number. */
  defaultText: string;
  onChange: (value: number | null) => void;
}

function NumberField({ label, value, defaultText, onChange }: NumberFieldProps) {
  const id = useId();
  return (
    <span className={styles.count}>
      <label className={styles.label} htmlFor={id}>
        {label}
      </label>
      <NumberInput
        id={id}
        min={1}
        isWhole
        placeholder="auto"
        title={`Left empty: ${defaultText}`}
        value={value}
        onChange={onChange}
      />
    </span>
  );
}
