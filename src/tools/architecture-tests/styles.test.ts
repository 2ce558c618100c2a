import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { expect, it } from 'vitest';
import { allFiles, SRC } from './testing/sources';

// Such a rule is checked at every change of the page. Two of them took a third of each frame.
it('no :has() stands on any element, or on the body', () => {
  const wide = /(?:^\s*|, |:global\(body\)|\b(?:body|html)|:root):has\(/m;
  const styles = allFiles.filter((file) => file.endsWith('.css'));
  expect(styles.length).toBeGreaterThan(0);
  const found = styles.filter((file) => wide.test(readFileSync(file, 'utf8').replace(/:not\(.*\)/g, '')));
  expect(found.map((file) => relative(SRC, file))).toEqual([]);
});
