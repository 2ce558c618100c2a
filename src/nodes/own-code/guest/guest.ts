/**
 * A *guest* is the QuickJS sandbox that runs a learner's code for one node. Its state is a function of its *image* (a
 * snapshot of its heap) and of the input lines that it has received since.
 *
 * Memory of WebAssembly cannot shrink, and an image fits only a memory of its own size. So the heap has its whole size
 * from the start, and an image holds the part in use. Any guest can then take any image, and a memory that has grown is
 * past its limit.
 */
import type { Paged } from '../../../kernel/index';
import { imageOf, PAGE_WORDS } from './image';
import { builtInsFor, prelude } from './link';
import { GuestStopped, LIMITS, pastLimit, stoppedBy, type Limit } from './limits';
import { instantiate, type QuickJs } from './wasm';

declare const TextEncoder: new () => {
  encode: (text: string) => Uint8Array;
  encodeInto: (text: string, to: Uint8Array) => { written: number };
};
declare const TextDecoder: new () => { decode: (bytes: Uint8Array) => string };
const [encoder, decoder] = [new TextEncoder(), new TextDecoder()];

/** The stack lies below this address, and is empty between two events. */
const STACK_TOP = 1 << 20;
const WASM_PAGE_BYTES = 1 << 16;
/** The allocator keeps this many bytes before each block. */
const HEAD_BYTES = 8;
/** QuickJS collects cycles when its memory has grown by half, so the heap has room for that much garbage. */
const HEAP_BYTES = 1.625 * LIMITS.memoryBytes;
/** The prelude ends the guest through these. */
const STOPS = { tooManyEffects: 'effects', tooMuchMemory: 'memoryBytes', tooManySteps: 'polls' } as const;
/** What `flush` gives in place of the effects while the event goes on. */
const MORE = '+';
/** Lines up to this length are written to a place that is kept for them. */
const LINE_LENGTH = 1_000;

/** QuickJS with the prelude, and addresses in its memory. All images come from this one, and have these addresses. */
type Blank = Record<
  'step' | 'flush' | 'rejected' | 'adopt' | 'linked' | 'nothing' | 'args' | 'line',
  number
> & {
  image: Paged;
  memoryBytes: number;
  /** What QuickJS may have allocated after a collection. */
  mostBytes: number;
  /** Where the allocator notes the end of the heap in use. */
  endAt: number;
};
let blank: Blank | undefined;

export class Guest {
  /** The polls of the last step: a measure of its work. */
  polls = 0;
  private js = this.instance();
  private rejections: number[][] = [];
  private readonly blank: Blank = (blank ??= this.firstStart());
  private bytes = new Uint8Array();
  private words = new Int32Array();

  private instance(): QuickJs {
    return instantiate({
      host_interrupt: () => {
        if (++this.polls > LIMITS.polls + 1) throw pastLimit('polls');
        if (blank) this.checkNeed();
        // The interruption is an error, in whose stack the prelude finds the line.
        return Number(this.polls > LIMITS.polls);
      },
      host_promise_rejection: (...told) => void this.rejections.push(told),
      // The prelude has a function for each limit that it watches, under the name of the limit.
      host_call: (name, length, _this, count, values) => {
        const { buffer } = this.js.memory;
        const line = count > 0 ? this.js.qjs_get_float64(new Int32Array(buffer, values, 1)[0]) : 0;
        throw pastLimit(decoder.decode(new Uint8Array(buffer, name, length)) as Limit, Math.max(0, line | 0));
      },
    });
  }

  private firstStart(): Blank {
    const { js } = this;
    js._initialize();
    js.qjs_init();
    // QuickJS's own limit is an error that code can catch. It only keeps huge blocks from the host.
    js.qjs_set_memory_limit(4 * LIMITS.memoryBytes);
    js.qjs_set_max_stack_size(LIMITS.stackBytes);
    js.qjs_set_interrupt_handler(1);
    js.qjs_set_promise_rejection_handler(1);
    const [args, line, nothing] = [
      js.wasm_malloc(16),
      js.wasm_malloc(3 * LINE_LENGTH),
      js.qjs_get_undefined(),
    ];
    const linked = js.qjs_new_object();
    new Int32Array(js.memory.buffer, args)[0] = linked;
    const script = this.evaluate(prelude(), 'prelude');
    js.qjs_call(script, nothing, 1, args);
    js.qjs_free_value(script);
    const [host, step, flush, rejected, adopt] = ['host', 'step', 'flush', 'rejected', 'adopt'].map((name) =>
      js.qjs_get_prop_string(linked, this.write(name)[0]),
    );
    js.qjs_set_prop_string(host, this.write('mostEffects')[0], js.qjs_new_number(LIMITS.effects));
    for (const [name, limit] of Object.entries(STOPS))
      js.qjs_set_prop_string(host, this.write(name)[0], js.qjs_new_host_function(...this.write(limit), 0));
    const heap = js.wasm_malloc(HEAP_BYTES);
    js.wasm_free(heap);
    const words = new Int32Array(js.memory.buffer);
    const endAt = words.indexOf(heap - HEAD_BYTES, STACK_TOP / 4);
    return {
      ...{ step, flush, rejected, adopt, linked, nothing, args, line, endAt },
      image: imageOf(inUse(words, endAt)),
      memoryBytes: words.byteLength,
      mostBytes: js.qjs_get_allocated_size() + LIMITS.memoryBytes,
    };
  }

  /** Compiles the function that is the body of a node. @returns the image from which each start begins */
  compile(main: string): Paged {
    const { adopt, image, linked } = this.blank;
    this.load(image);
    const { js } = this;
    this.limited(() => {
      this.call(adopt, this.checked(this.evaluate(main, 'node.js')));
      const script = this.checked(this.evaluate(builtInsFor(main), 'prelude'));
      this.call(script, js.qjs_dup_value(linked));
      js.qjs_free_value(script);
    });
    return this.image(image);
  }

  /** Handles one event to its end, with its promises. @returns its effects, one a line @throws GuestStopped */
  step(line: string): string {
    const { js, blank } = this;
    return this.limited(() => {
      js.qjs_free_value(this.call(blank.step, this.text(line)));
      let effects = MORE;
      while (effects === MORE) {
        while (js.qjs_is_job_pending()) if (js.qjs_execute_pending_job() < 0) this.fail();
        for (const [promise, reason, isHandled] of this.rejections.splice(0))
          js.qjs_free_value(this.call(blank.rejected, promise, reason, js.qjs_new_number(isHandled)));
        effects = this.read(this.call(blank.flush));
      }
      if (this.polls > LIMITS.polls) throw pastLimit('polls');
      this.checkNeed();
      // Nothing outside the memory may reach the next event.
      this.rejections.length = 0;
      return effects;
    });
  }

  /** Until the next image is loaded, QuickJS's own stack ends before that of any host, and its errors have lines. */
  shortenStack(): void {
    this.js.qjs_set_max_stack_size(LIMITS.stackBytes / 4);
    this.step('plain stacks');
  }

  image(before: Paged): Paged {
    return imageOf(inUse(this.words, this.blank.endAt), before);
  }

  /** Goes to an image. After an error it is the only thing that a guest can do. */
  load({ $pages }: Paged): void {
    const { memoryBytes } = this.blank;
    if (this.bytes.length !== memoryBytes) {
      if (this.js.memory.buffer.byteLength > memoryBytes) this.js = this.instance();
      const { memory } = this.js;
      memory.grow((memoryBytes - memory.buffer.byteLength) / WASM_PAGE_BYTES);
      this.bytes = new Uint8Array(memory.buffer);
      this.words = new Int32Array(memory.buffer);
    }
    for (const [i, page] of $pages.entries()) this.words.set(page, STACK_TOP / 4 + i * PAGE_WORDS);
    this.js.__stack_pointer.value = STACK_TOP;
    this.rejections = [];
  }

  private limited<T>(work: () => T): T {
    this.polls = 0;
    try {
      return work();
    } catch (error) {
      if (error instanceof GuestStopped) throw error;
      this.checkMemory();
      // The host's own stack can end before that of the guest. Browsers have different names for that.
      if (/stack|recursion/i.test(String(error))) throw pastLimit('stackBytes');
      throw stoppedBy(String(error), 0);
    }
  }

  /** Growing empties the views of the memory. */
  private checkMemory(): void {
    if (this.bytes.length === 0) throw pastLimit('memoryBytes');
  }

  /** Garbage is no need. */
  private checkNeed(): void {
    const { js, blank } = this;
    this.checkMemory();
    if (js.qjs_get_allocated_size() <= blank.mostBytes) return;
    js.qjs_run_gc();
    if (js.qjs_get_allocated_size() > blank.mostBytes) throw pastLimit('memoryBytes');
  }

  private evaluate(code: string, file: string): number {
    const [at, bytes] = this.write(code);
    const value = this.js.qjs_eval(at, bytes, this.write(file)[0], 0);
    this.js.wasm_free(at);
    return value;
  }

  private write(text: string): [at: number, bytes: number] {
    const bytes = encoder.encode(`${text}\0`);
    const at = this.js.wasm_malloc(bytes.length);
    new Uint8Array(this.js.memory.buffer).set(bytes, at);
    return [at, bytes.length - 1];
  }

  private text(text: string): number {
    const { js, blank } = this;
    if (text.length <= LINE_LENGTH)
      return js.qjs_new_string(blank.line, encoder.encodeInto(text, this.bytes.subarray(blank.line)).written);
    const [at, bytes] = this.write(text);
    const value = js.qjs_new_string(at, bytes);
    js.wasm_free(at);
    return value;
  }

  /** The text of a value, which is then freed. */
  private read(value: number): string {
    const { js, blank } = this;
    const at = js.qjs_get_string_len(value, blank.args);
    this.checkMemory();
    const bytes = at === 0 ? 0 : this.words[blank.args / 4];
    if (bytes > LIMITS.effectBytes) throw pastLimit('effectBytes');
    const text = bytes === 0 ? '' : decoder.decode(this.bytes.subarray(at, at + bytes));
    js.qjs_free_cstring(at);
    js.qjs_free_value(value);
    return text;
  }

  /** Calls a function, and frees its arguments. */
  private call(target: number, ...values: number[]): number {
    const { js, blank } = this;
    this.checkMemory();
    for (let i = 0; i < values.length; i++) this.words[blank.args / 4 + i] = values[i];
    const result = js.qjs_call(target, blank.nothing, values.length, blank.args);
    for (const value of values) js.qjs_free_value(value);
    return this.checked(result);
  }

  private checked(value: number): number {
    this.checkMemory();
    return this.js.qjs_is_exception(value) ? this.fail() : value;
  }

  private fail(): never {
    const { js } = this;
    if (this.polls > LIMITS.polls) throw pastLimit('polls');
    const error = js.qjs_get_exception();
    const stack = this.read(js.qjs_get_prop_string(error, this.write('stack')[0]));
    throw stoppedBy(this.read(error), Number(/node\.js:(\d+)/.exec(stack)?.[1] ?? 0));
  }
}

/** The pages between the stack and the end of the heap in use. */
function inUse(words: Int32Array, endAt: number): Int32Array {
  const pages = Math.ceil((words[endAt] + HEAD_BYTES) / 4 / PAGE_WORDS);
  return words.subarray(STACK_TOP / 4, pages * PAGE_WORDS);
}
