/** Made by `build/kinds.ts`. */
declare module 'virtual:kind-specs' {
  const specs: [name: string, spec: import('../../builder/kinds').KindSpec][];
  export default specs;
}
