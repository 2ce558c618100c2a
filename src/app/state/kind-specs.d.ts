/** Types of the virtual module with the specs of all node kinds, which `build/kinds.ts` generates. */
declare module 'virtual:kind-specs' {
  const specs: [name: string, spec: import('../../builder/kinds').KindSpec][];
  export default specs;
}
