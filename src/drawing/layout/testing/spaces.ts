/** The space that the workbench gives the diagram's layout, by the size of the window. */
import { isLong } from '../../../kernel/testing/effort';
import { fitArea } from '../../../app/diagram/canvas/fit';
import type { LayoutSpace } from '../types';

export const SPACES: Readonly<Record<string, LayoutSpace>> = {
  '1920×950': { ...fitArea({ width: 1396, height: 666 }), isPhone: false },
  ...(isLong && {
    '1440×790': { width: 1040, height: 538, isPhone: false },
    '1440×790 above a state machine': { width: 1040, height: 348, isPhone: false },
  }),
  '1366×650': { width: 1006, height: 398, isPhone: false },
  '1280×590': { width: 968, height: 382, isPhone: false },
  smallest: { width: 880, height: 346, isPhone: false },
  phone: { width: 343, height: 320, isPhone: true },
};
