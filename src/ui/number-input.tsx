/** A small field for a number. The browser's own drops the keys that it does not know, so `2k` would be 2 and `1,5` 15. */
import {
  useEffect,
  useRef,
  useState,
  type ComponentProps,
  type KeyboardEvent,
  type ReactElement,
} from 'react';
import { readInRange, type NumberRange } from '../scenario/text/number';
import { decimalSign } from './decimal-sign';

interface NumberInputProps
  extends
    NumberRange,
    Pick<ComponentProps<'input'>, 'id' | 'aria-label' | 'placeholder' | 'title' | 'required' | 'autoFocus'> {
  /** Null is an empty field. */
  value: number | null;
  /** Follows the typing. While the text is refused, it gets the value from before the edit. */
  onChange?: (value: number | null) => void;
  /** Gets an accepted edit on Enter, or when the field loses the focus. */
  onCommit?: (value: number | null) => void;
}

interface Draft {
  text: string;
  value: number | null;
  valueBefore: number | null;
  problem: string | null;
}

const STEPS = new Map([
  ['ArrowUp', 1],
  ['ArrowDown', -1],
]);

function textOf(value: number | null): string {
  return value === null ? '' : String(Number(value.toPrecision(15))).replace('.', decimalSign());
}

export function NumberInput(props: NumberInputProps): ReactElement {
  const { value, onChange, onCommit, unit, min, max, isWhole, title, ...inputProps } = props;
  const ref = useRef<HTMLInputElement>(null);
  const [draft, setDraft] = useState<Draft | null>(null);
  // A refused text stays until the value changes in another way.
  if (draft?.problem && draft.valueBefore !== value) setDraft(null);
  const problem = draft?.problem ?? null;
  useEffect(() => {
    ref.current?.setCustomValidity(problem ?? '');
    if (problem !== null) ref.current?.reportValidity();
  }, [problem]);
  const edit = (text: string): void => {
    const valueBefore = draft ? draft.valueBefore : value;
    const read = text.trim() === '' ? null : readInRange(text, { unit, min, max, isWhole }, decimalSign());
    const next = read && (read.ok ? read.value : valueBefore);
    setDraft({ text, value: next, valueBefore, problem: read?.ok === false ? read.problem : null });
    onChange?.(next);
  };
  const commit = (): void => {
    if (!draft || problem !== null) return;
    onCommit?.(draft.value);
    setDraft(null);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    if (event.key === 'Enter' && event.currentTarget.reportValidity()) commit();
    const step = STEPS.get(event.key);
    if (step === undefined) return;
    event.preventDefault();
    const stepped = ((draft ? draft.value : value) ?? 0) + step;
    edit(textOf(Math.min(max ?? Infinity, Math.max(min, stepped))));
  };
  return (
    <input
      {...inputProps}
      ref={ref}
      role="spinbutton"
      inputMode="decimal"
      autoComplete="off"
      size={8}
      title={problem ?? title}
      aria-valuenow={value ?? undefined}
      aria-valuemin={min}
      aria-valuemax={max}
      aria-invalid={problem !== null}
      value={draft?.text ?? textOf(value)}
      onChange={({ target }) => {
        edit(target.value);
      }}
      onBlur={commit}
      onKeyDown={onKeyDown}
    />
  );
}
