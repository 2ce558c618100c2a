/** An instance of QuickJS, the file `quickjs.wasm` of quickjs-wasi. All twelve imports are ours; none leads outside. */
import { tools } from './tools';

declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object;
  Instance: new (module: object, imports: object) => { exports: unknown };
};

type Call =
  | `qjs_${'init' | 'eval' | 'call' | 'is_exception' | 'is_job_pending' | 'dup_value' | 'run_gc' | 'execute_pending_job'}`
  | `qjs_set_${'prop_string' | 'memory_limit' | 'max_stack_size' | 'interrupt_handler' | 'promise_rejection_handler'}`
  | `qjs_get_${'undefined' | 'exception' | 'prop_string' | 'string_len' | 'float64' | 'allocated_size'}`
  | `qjs_new_${'string' | 'number' | 'object' | 'host_function'}`
  | `qjs_free_${'value' | 'cstring'}`
  | `wasm_${'malloc' | 'free'}`
  | '_initialize';

/** Values and texts are addresses in its memory. */
export type QuickJs = Record<Call, (...numbers: number[]) => number> & {
  memory: { buffer: ArrayBuffer; grow: (pages: number) => number };
  __stack_pointer: { value: number };
};

/** An error that these throw unwinds the whole guest, so no `catch` in it sees the error. */
export interface Hooks {
  host_interrupt: () => number;
  host_promise_rejection: (promise: number, reason: number, isHandled: number) => void;
  host_call: (name: number, nameBytes: number, self: number, count: number, values: number) => number;
}

const nothing = (): number => 0;
/** The error "bad file descriptor" of WASI. */
const closed = (): number => 8;

export function instantiate(hooks: Hooks): QuickJs {
  if (!tools.wasm) throw new Error('QuickJS has not been loaded.');
  tools.compiled ??= new WebAssembly.Module(tools.wasm());
  const zeroes = (at: number, bytes: number): number => {
    new Uint8Array(js.memory.buffer, at, bytes).fill(0);
    return 0;
  };
  const js = new WebAssembly.Instance(tools.compiled, {
    env: {
      ...hooks,
      host_get_timezone_offset: nothing,
      host_module_normalize: nothing,
      host_module_load: nothing,
    },
    wasi_snapshot_preview1: {
      clock_time_get: (_clock: number, _precision: bigint, at: number) => zeroes(at, 8),
      random_get: zeroes,
      fd_close: closed,
      fd_fdstat_get: closed,
      fd_seek: closed,
      fd_write: closed,
    },
  }).exports as QuickJs;
  return js;
}
