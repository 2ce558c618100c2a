/** The glossary, parsed at build time by `build/reading.ts`. */
declare module '*/glossary.md?story' {
  const glossary: import('../../../scenario/lab/story').Story;
  export default glossary;
}
