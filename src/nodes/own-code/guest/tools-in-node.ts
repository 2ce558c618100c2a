/** In Node the tools are part of the script, so that a run need not wait. */
import address from 'quickjs-wasi/quickjs.wasm?url&inline';
import { tools } from './tools';
import { withoutTypes } from './typescript';

declare const Buffer: { from: (text: string, encoding: 'base64') => Uint8Array };

export function loadTools(): void {
  tools.wasm = () => Buffer.from(address.slice(address.indexOf(',') + 1), 'base64');
  tools.withoutTypes = withoutTypes;
}
