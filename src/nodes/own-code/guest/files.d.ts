declare module '*/prelude.js?raw' {
  const text: string;
  export default text;
}

declare module 'quickjs-wasi/quickjs.wasm?*' {
  const address: string;
  export default address;
}
