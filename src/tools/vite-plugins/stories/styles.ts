/** The style sheets of the static pages. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const read = (file: string): string => readFileSync(join(import.meta.dirname, file), 'utf8');

/** The variables of the playground. The theme follows the browser's setting, unless a script sets `data-theme`. */
function tokens(): string[] {
  const rules = read('../../../ui/theme/tokens.css').matchAll(/^:root\S* (\{[^}]*\})/gm);
  return [...rules].flatMap(([, body]) => {
    const theme = /color-scheme: (\w+)/.exec(body)?.[1];
    const rule = `:root ${body}`;
    return [
      theme === 'light' ? `@media print, (prefers-color-scheme: light) {\n${rule}\n}` : rule,
      ...(theme === undefined ? [] : [`@media screen {\n:root[data-theme='${theme}'] ${body}\n}`]),
    ];
  });
}

/**
 * @param fonts rules that load the fonts, for a style sheet one folder below the root
 * @param own the file with the rules that follow those of all pages
 */
export function styleSheet(fonts: string, own: string): string {
  const files = ['../../../app/features/code/colours.module.css', 'pages.css', own];
  return [fonts, ...tokens(), ...files.map(read)].join('\n');
}
