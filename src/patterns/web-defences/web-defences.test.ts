// @quick
import { expect, it } from 'vitest';
import {
  checkCsrfToken,
  encodeHtml,
  fateOf,
  renderComment,
  INJECTIONS,
  isValid,
  looksLikeAttack,
  POLICIES,
  SCRIPTS,
} from './index';

it('[WD2] the filter stops the plain payloads, misses their variants, and refuses an honest search', () => {
  expect(INJECTIONS.map(({ text }) => looksLikeAttack(text))).toEqual([true, true, true, false, false]);
  expect(SCRIPTS.map(({ text }) => looksLikeAttack(text))).toEqual([true, true, false, false, false]);
  expect(['credit union select card', "O'Brien"].map(looksLikeAttack)).toEqual([true, false]);
});

it('[WD3] validation refuses every payload, and O’Brien', () => {
  expect([...INJECTIONS, ...SCRIPTS].filter(({ text }) => isValid(text, false))).toEqual([]);
  expect(["O'Brien", 'Müller-Lüdenscheidt', 'Nice lamp!'].map((text) => isValid(text, false))).toEqual([
    false,
    true,
    true,
  ]);
});

it('[WD3] the allowlist for free text admits the payloads that have no = or *', () => {
  const passed = [...INJECTIONS, ...SCRIPTS].flatMap(({ text }) => (isValid(text, true) ? text : []));
  expect(passed).toEqual([
    "' OR 2>1 --",
    'Hi <script>alert(1)</script>',
    '<b>Hi</b><SCRIPT>alert(1)</SCRIPT>',
  ]);
  expect(isValid("men's boots (size > 40)", true)).toBe(true);
});

it('[WD4] [WD5] only a raw script runs, and only a policy without unsafe-inline blocks it', () => {
  expect(encodeHtml(`<a b="&'">`)).toBe('&lt;a b=&quot;&amp;&#39;&quot;&gt;');
  for (const { text } of SCRIPTS) {
    const outputs = (['raw', 'encoded', 'sanitised'] as const).map((output) => renderComment(text, output));
    expect(outputs.map((html) => fateOf(html, null))).toEqual(['runs', 'harmless', 'harmless']);
    expect(Object.values(POLICIES).map((policy) => fateOf(text, policy))).toEqual([
      'runs',
      'runs',
      'blocked',
    ]);
  }
});

it('[WD8] only the token of the session is valid, and none without a session', () => {
  const submitted = ['3f2a', '3f2b', '', null];
  expect(submitted.map((one) => checkCsrfToken(one, '3f2a'))).toEqual([
    'valid',
    'mismatch',
    'mismatch',
    'missing',
  ]);
  expect(submitted.map((one) => checkCsrfToken(one, undefined))).not.toContain('valid');
});
