/** The font rules of the story pages. They name the playground's own files, so a reader who goes on has them already. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Rolldown } from 'vite';

const PACKAGES = 'node_modules/@fontsource-variable';
const FONTS = ['inter', 'jetbrains-mono'];

/** The packages' rules, one for each script. A font that comes late is not used, because the text would move. */
function fontRules(addressOf: (id: string, file: string) => string): string {
  const rules = FONTS.map((id) =>
    readFileSync(join(import.meta.dirname, '../../../..', PACKAGES, id, 'index.css'), 'utf8')
      .replaceAll('font-display: swap', 'font-display: optional')
      .replace(/url\(\.\/files\/(.+?)\)/g, (_, file: string) => `url(${addressOf(id, file)})`),
  );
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
