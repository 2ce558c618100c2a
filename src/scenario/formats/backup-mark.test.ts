// @quick
import { expect, it } from 'vitest';
import { isBackup, MARK_BYTES } from './backup-mark';

it.each(['', ' '])('knows a backup whose searched part ends in or after a character (%j)', (padding) => {
  expect(isBackup(Buffer.from(`{"faultline":"backup",${padding}"a":"${'ä'.repeat(MARK_BYTES)}"}`))).toBe(
    true,
  );
});
