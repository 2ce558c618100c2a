/**
 * Leaves out code of packages that this page never needs, and that no bundler can see to be unused. The development
 * server uses the packages as they are.
 */
import type { Plugin } from 'vite';

/** Dialogs and menus lock the scrolling of the document. This document never scrolls: only its parts do. */
const NO_LOCK = '\0no-scroll-lock';

/** Texts of React Flow and their replacements. */
const CUTS: readonly (readonly [RegExp, string])[] = [
  // Its own edges: the page draws every link itself.
  [/(?<=const builtinEdgeTypes = )\{[^}]+\}/g, '{}'],
  [/(?<== )(?=create\w+Edge\()/g, '/* @__PURE__ */ '],
  [/^\w+\.displayName = '\w+';$/gm, ''],
  // Drawing links with the pointer, and selecting with a rectangle: both are switched off in the canvas.
  [
    /\bXYHandle(?=\.)/g,
    "(() => { throw new Error('The canvas of the built page cannot connect nodes.'); })()",
  ],
  [/(?<=jsx\()(ConnectionLineWrapper|EdgeUpdateAnchors|NodesSelection|UserSelection)(?=,)/g, 'LeftOut'],
];

export function withoutUnused(): Plugin {
  return {
    name: 'without-unused',
    apply: 'build',
    enforce: 'pre',
    resolveId: { filter: { id: /^react-remove-scroll$/ }, handler: () => NO_LOCK },
    load: {
      filter: { id: new RegExp(NO_LOCK) },
      handler: () => 'export const RemoveScroll = ({ children }) => children;',
    },
    transform: {
      filter: { id: /@xyflow\/react\/dist\/esm\/index\.m?js$/ },
      handler: (source) =>
        CUTS.reduce((code, [text, instead]) => {
          if (code.search(text) < 0) throw new Error(`React Flow has changed: it has no ${String(text)}.`);
          return code.replace(text, instead);
        }, `${source}\nconst LeftOut = () => null;`),
    },
  };
}
