/**
 * Previews a setting while the user holds its control, such as a slider. The run pauses and the charts show a forecast.
 * Releasing the control applies the value, and Escape cancels.
 */
import { create } from 'zustand';
import type { ActionRequest, ParamSpec, ParamValue } from '../../../protocol/messages';
import type { MenuItem } from '../../../ui/menu';
import { isGuideLeading, useGuide } from '../guide';
import { controller } from './controller';
import { valueText } from '../../../scenario/text/wording';
import { useLab } from './store';

/** What a control shows and changes. */
export interface Setting<S extends ParamSpec = ParamSpec> {
  spec: S;
  value: ParamValue;
  /** Applies a new value. */
  turn: (value: ParamValue) => void | Promise<void>;
  /** The problem with a value; null when it is valid. */
  problem: (value: ParamValue) => string | null;
  /** The inputs that `turn` adds to the run. Without them, as when the run restarts, there is no forecast. */
  inputFor?: (value: ParamValue) => ActionRequest | ActionRequest[] | null;
  /** For a menu that explains its options: the commands that follow them. */
  commands?: readonly MenuItem[];
  /** For a slider whose 0 turns something off: the text of that value. */
  zeroText?: string;
}

export function settingText({ spec, zeroText }: Setting, value: ParamValue): string {
  return value === 0 && zeroText !== undefined ? zeroText : valueText(spec, value);
}

export interface ForecastPreview {
  /** The inputs that releasing the control would add. */
  acts: readonly ActionRequest[];
  /** For the chart: `forecast at 120 req/s`. */
  words: string;
  /** For the timeline: `Traffic 40 → 120 req/s: release to apply, Esc to cancel`. */
  change: string;
}

export const useForecast = create<{ held: ForecastPreview | null }>(() => ({ held: null }));

interface PendingValue {
  /** The id of the control. */
  owner: string;
  setting: Setting;
  value: ParamValue;
  /** False from the release until the run has the value, so that the control does not jump back in between. */
  isHeld: boolean;
}

/** The value that a control shows in place of the run's. Only one control is held at a time. */
export const usePendingValue = create<{ draft: PendingValue | null }>(() => ({ draft: null }));

/** A shorter press of a key or a switch is a tap, for which a forecast would only flicker. */
export const TAP_MS = 200;

let tapTimer: ReturnType<typeof setTimeout> | undefined;
/** A hold has paused the run. */
let pausedByHold = false;
/**
 * The last release that is being applied. Each waits for the one before, so that it is compared with the right value.
 */
let pendingApply: Promise<void> | null = null;

function previewOf({ setting, value }: PendingValue): ForecastPreview | null {
  const { spec, value: from, problem, inputFor, zeroText } = setting;
  const act = inputFor?.(value);
  // A guide may be asking for a prediction. A replay has moved the run to another time.
  if (!act || isGuideLeading(useGuide.getState()) || controller.leaveReplay) return null;
  const [before, after] = [settingText(setting, from), settingText(setting, value)];
  if (value === from || problem(value) !== null) {
    const change = value === from ? `${spec.title} stays ${before}` : `${spec.title} cannot be ${after}`;
    return { acts: [], words: 'forecast, unchanged', change };
  }
  const startText =
    spec.type === 'number' && spec.unit !== '×' && ![before, after].some((text) => text === zeroText)
      ? valueText({ ...spec, unit: '' }, from)
      : before;
  const gesture = spec.type === 'choice' ? 'select' : 'release';
  return {
    acts: [act].flat(),
    words: spec.type === 'number' && after !== zeroText ? `forecast at ${after}` : `forecast: ${after}`,
    change: `${spec.title} ${startText} → ${after}: ${gesture} to apply, Esc to cancel`,
  };
}

function showForecast(): void {
  clearTimeout(tapTimer);
  tapTimer = undefined;
  const { draft } = usePendingValue.getState();
  const held = draft?.isHeld ? previewOf(draft) : null;
  if (held && controller.playing) {
    pausedByHold = true;
    controller.pause();
  }
  useForecast.setState({ held });
}

function resume(): void {
  if (!pausedByHold || pendingApply || usePendingValue.getState().draft) return;
  pausedByHold = false;
  controller.play();
}

function heldBy(owner: string | undefined): PendingValue | null {
  const { draft } = usePendingValue.getState();
  return draft?.isHeld && (owner ?? draft.owner) === draft.owner ? draft : null;
}

/** Holds a setting at a value. @param afterMs the forecast begins only when the hold has lasted this long */
export function holdSetting(owner: string, setting: Setting, value: ParamValue, afterMs = 0): void {
  usePendingValue.setState({ draft: { owner, setting, value, isHeld: true } });
  clearTimeout(tapTimer);
  if (afterMs > 0) tapTimer = setTimeout(showForecast, afterMs);
  else showForecast();
}

/** Changes the held value. It does nothing after a cancel, while the pointer or the key is still down. */
export function moveSetting(owner: string, value: ParamValue): void {
  const draft = heldBy(owner);
  if (!draft || draft.value === value) return;
  usePendingValue.setState({ draft: { ...draft, value } });
  if (tapTimer === undefined) showForecast();
}

/** Applies the held value, and lets the run go on if it was playing. */
export function releaseSetting(owner: string): void {
  const held = heldBy(owner);
  if (!held) return;
  const draft = { ...held, isHeld: false };
  usePendingValue.setState({ draft });
  showForecast();
  const applyValue = async (): Promise<void> => draft.setting.turn(draft.value);
  const applied: Promise<void> = (pendingApply ? pendingApply.then(applyValue) : applyValue()).finally(() => {
    if (pendingApply === applied) pendingApply = null;
    if (usePendingValue.getState().draft === draft) usePendingValue.setState({ draft: null });
    resume();
  });
  pendingApply = applied;
}

/** Applies a value without a forecast. */
export function applySetting(owner: string, setting: Setting, value: ParamValue): void {
  holdSetting(owner, setting, value, TAP_MS);
  releaseSetting(owner);
}

/** Ends the hold of a control, or else of any, without an input. */
export function cancelSetting(owner?: string): void {
  if (!heldBy(owner)) return;
  usePendingValue.setState({ draft: null });
  showForecast();
  resume();
}

// A forecast is valid for one paused run. Whatever replaces, plays or moves the run also decides whether it plays.
useLab.subscribe(({ opened, life }, before) => {
  const hasMoved = life !== before.life && life !== 'paused';
  if (opened === before.opened && !hasMoved) return;
  pausedByHold = false;
  if (opened !== before.opened || useForecast.getState().held) cancelSetting();
});
