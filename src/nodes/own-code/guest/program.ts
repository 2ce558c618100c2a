/** The code of a node, as a scenario has it. */
export type Program = { readonly language: 'js' | 'ts'; readonly source: string };
