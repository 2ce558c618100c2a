/** The styles in two files: those that the gallery starts with, and all others, which come with the first later code. */
import type { Plugin } from 'vite';

/** The mark of its file at the end of a class name. */
const MARK = /\._\w+_([0-9a-f]{6})\b/g;

/** Cuts minified styles after the last rule that this code uses. The order of all rules stays. */
export function cutStyles(css: string, code: string): [first: string, later: string] {
  const last = [...css.matchAll(MARK)].findLast(([, mark]) => code.includes(mark))?.index ?? 0;
  let depth = 0;
  for (const { 0: sign, index } of css.matchAll(/"[^"]*"|[{}]/g)) {
    if (sign === '{') depth++;
    else if (sign === '}' && --depth === 0 && index > last)
      return [css.slice(0, index + 1), css.slice(index + 1)];
  }
  return [css, ''];
}

/**
 * Code for the first file of the page: `laterStyles` is the name of the second file, and `addStyles` applies it, once.
 * After a failure it can be called again.
 */
export const ADD_STYLES = `const firstStyles=document.querySelector('link[href*="/style-"]'),
laterStyles=firstStyles.href.replace(/.*\\/style-/,"later-");let stylesAdded;
const addStyles=()=>stylesAdded??=new Promise((done,fail)=>{
const link=firstStyles.cloneNode();
link.href=new URL(laterStyles,import.meta.url);link.dataset.later="";link.onload=done;
link.onerror=()=>{link.remove();stylesAdded=null;fail(new Error(laterStyles+" could not be loaded."))};
firstStyles.after(link)});`;

export function stylesInTwo(): Plugin {
  return {
    name: 'styles-in-two',
    apply: (_config, { command, isSsrBuild }) => command === 'build' && isSsrBuild !== true,
    enforce: 'post',
    generateBundle(_options, bundle) {
      const files = Object.values(bundle);
      const styles = files.find(({ fileName }) => /\/style-.*\.css$/.test(fileName));
      const entry = files.find((file) => file.type === 'chunk' && file.isEntry);
      if (styles?.type !== 'asset' || entry?.type !== 'chunk') return this.error('The page has no styles.');
      const [first, later] = cutStyles(Buffer.from(styles.source).toString(), entry.code);
      styles.source = first;
      this.emitFile({
        type: 'asset',
        fileName: styles.fileName.replace('/style-', '/later-'),
        source: later,
      });
    },
  };
}
