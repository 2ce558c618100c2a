import { expect, it } from 'vitest';
import { repositoryAddress, siteAddress } from './site-address';

it.each([
  [undefined, null],
  [' ', null],
  ['https://example.org', 'https://example.org/'],
  ['https://example.org/faultline', 'https://example.org/faultline/'],
  [' HTTPS://Example.org/Faultline// ', 'https://example.org/Faultline/'],
  ['http://example.org:8080/a/b/index.html', 'http://example.org:8080/a/b/'],
])('SITE_URL %j is %j', (text, address) => {
  expect(siteAddress(text)).toBe(address);
});

it.each([
  'example.org/faultline/',
  '/faultline/',
  'ftp://example.org/',
  'https://',
  'https:///faultline',
  'https://example.org:port/',
  'https://example.org/a b/',
  'https://example.org/?a=1',
  'https://example.org/#/raft',
  'https://me@example.org/',
])('SITE_URL %j is refused in a sentence', (text) => {
  expect(() => siteAddress(text)).toThrow(/^SITE_URL must be the address of the folder/);
});

it('REPOSITORY_URL is optional, may be the address of a clone, and must be a web address', () => {
  expect(repositoryAddress()).toBe('');
  expect(repositoryAddress('')).toBe('');
  for (const end of ['', '/', '.git', ' '])
    expect(repositoryAddress(`https://example.org/a/b${end}`)).toBe('https://example.org/a/b/');
  for (const text of ['a/b', 'git@example.org:a/b.git', 'javascript:alert(1)', 'https://me@example.org/a'])
    expect(() => repositoryAddress(text)).toThrow(/^REPOSITORY_URL must be the address of the repository/);
});
