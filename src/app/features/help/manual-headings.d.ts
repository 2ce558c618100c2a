/** Types of the virtual module with the headings of the manual, which `stories/manual/plugin.ts` generates. */
declare module 'virtual:manual-headings' {
  /** `page` is the title of the heading's page, and `path` its address from the root of the site. */
  const headings: readonly { title: string; page: string; path: string }[];
  export default headings;
}
