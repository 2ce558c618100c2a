import { expect, it } from 'vitest';
import { parseRequest } from '../../../patterns/edge/index';
import { readToken, signToken } from '../../../patterns/tokens/index';
import { parseInput } from '../../../scenario/text/read-input';
import { toInputLine, findBearerToken, withToken } from './draft';

it('a draft reaches a node as the request that it shows, also through the command line', () => {
  const line = toInputLine(' POST  /orders \n  If-Match: "7"\n \n{"a":\n "b\\n"}\n');
  expect(parseRequest(line)).toEqual({
    method: 'POST',
    target: '/orders',
    headers: { 'If-Match': '"7"' },
    body: '{"a": "b\\n"}',
  });
  expect(parseInput(`1s do users send ${line}`, 'i1')).toMatchObject({ value: { args: ['send', line] } });
});

it('a changed claim changes the token and keeps its signature', () => {
  const signed = signToken({ iss: 'auth', aud: 'api', sub: 'ann', exp: 20, jti: '1' }, 'a2V5');
  const text = `GET /posts\nAuthorization: Bearer ${signed}`;
  const token = findBearerToken(text);
  if (!token) throw new Error('The token was not found.');
  expect(token.header).toBe('{"alg":"HS256"}');
  expect(withToken(text, token)).toBe(text);
  const changed = withToken(text, { ...token, claims: token.claims.replace('ann', 'zoë') });
  expect(readToken(changed.split(' ').at(-1) ?? '')).toMatchObject({
    claims: { sub: 'zoë' },
    signature: token.signature,
  });
});

it.each(['GET /', 'Bearer $TOKEN', 'Bearer a.b.c'])('%s has no token', (text) => {
  expect(findBearerToken(text)).toBeNull();
});
