/**
 * The slider, switch and menu for a setting. While the user holds one, the page previews the value as a forecast.
 * Releasing it applies the value to the run as a single input.
 */
import { ChevronDown } from 'lucide-react';
import { useRef, type SyntheticEvent } from 'react';
import type { MenuItem, MenuProps } from '../../../ui/menu';
import { Slider } from '../../../ui/slider';
import { Switch } from '../../../ui/switch';
import { MenuButton } from '../../state/loading/menus';
import {
  applySetting,
  cancelSetting,
  holdSetting,
  moveSetting,
  releaseSetting,
  settingText,
  TAP_MS,
  type Setting,
} from '../../state/run/forecast';
import { valueText } from '../../../scenario/text/wording';
import { useHold, useShownValue } from './use-hold';

interface ControlProps {
  id: string;
  setting: Setting;
}

export function SettingSlider({ id, setting, stops }: ControlProps & { stops: readonly number[] }) {
  const isHeld = useHold(id);
  const [appliedValue, shownValue] = [Number(setting.value), Number(useShownValue(id, setting))];
  // A typed value, or the lab's initial one, may lie between two stops.
  const values = [...new Set([...stops, appliedValue, shownValue])].sort((a, b) => a - b);
  return (
    <Slider
      label={setting.spec.title}
      text={settingText(setting, shownValue)}
      place={values.indexOf(shownValue)}
      from={isHeld ? values.indexOf(appliedValue) : undefined}
      most={values.length - 1}
      onHold={(by) => {
        holdSetting(id, setting, shownValue, by === 'key' ? TAP_MS : 0);
      }}
      onMove={(index) => {
        moveSetting(id, values[index] ?? shownValue);
      }}
      onRelease={() => {
        releaseSetting(id);
      }}
      onCancel={() => {
        cancelSetting(id);
      }}
      onSet={(index) => {
        applySetting(id, setting, values[index] ?? shownValue);
      }}
    />
  );
}

/** A click this soon after a release is part of the same gesture, and must not toggle again. */
const CLICK_MS = 1_000;

export function SettingSwitch({ id, setting }: ControlProps) {
  const isHeld = useHold(id);
  const shownValue = useShownValue(id, setting) === true;
  const releasedAtMs = useRef(-Infinity);
  const hold = (): void => {
    holdSetting(id, setting, !shownValue, TAP_MS);
  };
  const release = ({ timeStamp }: SyntheticEvent): void => {
    releasedAtMs.current = timeStamp;
    releaseSetting(id);
  };
  const cancel = (): void => {
    cancelSetting(id);
  };
  return (
    <Switch
      id={id}
      checked={isHeld ? setting.value === true : shownValue}
      onChange={(to, { timeStamp }) => {
        // Enter, the label and screen readers fire a click with no preceding pointer or key release.
        if (timeStamp - releasedAtMs.current > CLICK_MS) applySetting(id, setting, to);
        releasedAtMs.current = -Infinity;
      }}
      pressing={{
        onPointerDown: ({ button }) => {
          if (button === 0) hold();
        },
        onKeyDown: ({ key, repeat }) => {
          if (key === ' ' && !repeat) hold();
        },
        onKeyUp: (event) => {
          if (event.key === ' ') release(event);
        },
        onPointerUp: release,
        onPointerLeave: cancel,
        onBlur: cancel,
      }}
    />
  );
}

/** A menu of options. The option that was highlighted last is previewed until the menu closes. */
export function SettingMenu({
  labelId: id,
  setting,
  className,
  ...placement
}: { labelId: string; setting: Setting; className: string | undefined } & Pick<MenuProps, 'side' | 'align'>) {
  useHold(id, true);
  const { spec, value, commands } = setting;
  const items = (spec.type === 'choice' ? spec.options : []).map((option): MenuItem => ({
    id: option.value,
    title: option.title,
    note: commands && option.help,
    chosen: { of: 'one', is: option.value === value },
    onPoint: () => {
      holdSetting(id, setting, option.value);
    },
    run: () => {
      applySetting(id, setting, option.value);
    },
  }));
  return (
    <MenuButton
      {...placement}
      button={
        <button type="button" className={className} aria-labelledby={`${id} ${id}value`}>
          <span id={`${id}value`} title={valueText(spec, value)}>
            {valueText(spec, value)}
          </span>
          <ChevronDown size={14} aria-hidden="true" />
        </button>
      }
      groups={() => [
        { title: '', items, isWide: commands !== undefined },
        ...(commands ? [{ title: '', items: commands }] : []),
      ]}
      onClose={() => {
        cancelSetting(id);
      }}
    />
  );
}
