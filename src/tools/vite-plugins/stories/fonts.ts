/** The font rules of the story pages. They name the playground's own files, so a reader who goes on has them already. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Rolldown } from 'vite';

const PACKAGES = 'node_modules/@fontsource-variable';
const FONTS = [
  { id: 'inter', family: 'Inter Variable', weights: '100 900' },
  { id: 'jetbrains-mono', family: 'JetBrains Mono Variable', weights: '100 800' },
];

/** One rule for each script that a font covers. A font that comes late is not used, because the text would move. */
function fontRules(addressOf: (id: string, file: string) => string): string {
  const rules = FONTS.flatMap(({ id, family, weights }) => {
    const ranges = readFileSync(
      join(import.meta.dirname, '../../../..', PACKAGES, id, 'unicode.json'),
      'utf8',
    );
    return Object.entries(JSON.parse(ranges) as Record<string, string>).map(([subset, range]) => {
      const source = `url(${addressOf(id, `${id}-${subset}-wght-normal.woff2`)}) format('woff2-variations')`;
      return `@font-face { font-family: '${family}'; font-weight: ${weights}; font-display: optional; src: ${source}; unicode-range: ${range}; }`;
    });
  });
  return rules.join('\n');
}

/** For the development server. */
export const fontsInPackages = (): string => fontRules((id, file) => `/${PACKAGES}/${id}/files/${file}`);

/** For a style sheet one folder below the root of the site. @throws Error when the page lacks a file */
export function fontsInBundle(bundle: Rolldown.OutputBundle): string {
  return fontRules((_id, file) => {
    const asset = Object.values(bundle).find((one) => one.type === 'asset' && one.names.includes(file));
    if (!asset) throw new Error(`The stories need the font ${file}, and the page does not have it.`);
    return `../${asset.fileName}`;
  });
}
