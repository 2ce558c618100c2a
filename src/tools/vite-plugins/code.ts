/** Colours source code. The theme gives each piece the name of its kind, and the page has a colour for each. */
import { createCssVariablesTheme, createHighlighterCore } from 'shiki/core';
import { createJavaScriptRegexEngine } from 'shiki/engine/javascript';
import typescript from 'shiki/langs/typescript.mjs';
import type { CodeLine } from '../../scenario/lab/story';

const THEME = 'kinds';
const highlighter = createHighlighterCore({
  themes: [createCssVariablesTheme({ name: THEME, variablePrefix: '--' })],
  langs: [typescript],
  engine: createJavaScriptRegexEngine(),
});

/** Lines of TypeScript, divided into parts with a kind. */
export async function codeLinesOf(source: string): Promise<CodeLine[]> {
  const { codeToTokensBase } = await highlighter;
  // There is no time limit. Otherwise the rest of a line could get a wrong colour on a busy machine.
  const options = { lang: 'typescript', theme: THEME, tokenizeTimeLimit: 0 };
  return codeToTokensBase(source, options).map((tokens) =>
    tokens.map(({ content, color = '' }) => {
      const [, kind] = /^var\(--token-([a-z-]+)\)$/.exec(color) ?? [];
      return kind ? [content, kind] : content;
    }),
  );
}
