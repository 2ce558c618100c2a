/** Draws the moving parts of a ring with every frame and without React state: links, messages, losses and timers. */
import { DIAL_STRIDE, MESSAGE_STRIDE, type Frame } from '../../../protocol/messages';
import {
  drawFlash,
  flashPoint,
  drawLinks,
  drawMessages,
  type DrawOptions,
} from '../../../drawing/diagram/draw';
import { fitCanvas } from '../../../ui/fit-canvas';
import { type Point } from '../../../drawing/geometry';
import { labelOf, linkStateOf } from '../../../drawing/diagram/link-state';
import { readPalette, type Palette } from '../../../drawing/pens/colours';
import type { Bundle, Cable, Scene } from '../../../drawing/diagram/scene';
import { addFlashes, FLASH_MS, type LiveFlash } from '../../diagram/canvas/flashes';
import { displayedFlashAge } from '../../diagram/canvas/reduced-motion';
import { useLab } from '../../state/run/store';
import { useWhy } from '../../state/why/store';
import { timerFractionLeft } from '../../../drawing/views/ring/layout';

/** What the painter needs to know about a node. `RingDrawing.spots` holds these by index in `Opened.nodes`. */
export interface PaintedNode {
  centre: Point;
  /** The CSS variable of the colour of its term. */
  token: string;
  /** The node is a leader. */
  leads: boolean;
}

export interface RingDrawing {
  scene: Scene;
  /** Links that are drawn only while a message is on them. */
  spare: readonly Cable[];
  nodeR: number;
  nodes: ReadonlyMap<number, PaintedNode>;
  /** Ids of the servers that are not running. */
  down: ReadonlySet<string>;
}

const TAU = 2 * Math.PI;
const NO_RATES = new Float64Array(0);

export class RingPainter {
  drawing: RingDrawing = {
    scene: { cables: [], bundles: [], tracks: [] },
    spare: [],
    nodeR: 0,
    nodes: new Map(),
    down: new Set(),
  };
  private readonly canvas: HTMLCanvasElement;
  private palette: Palette = readPalette();
  private colours = new Map<string, string>();
  private flashes: LiveFlash[] = [];
  private animationRequest = 0;
  private frame: Frame | null = null;

  constructor(canvas: HTMLCanvasElement) {
    this.canvas = canvas;
  }

  showFrame(frame: Frame): void {
    const sinceMs = performance.now();
    this.frame = frame;
    addFlashes(this.flashes, frame.flashes, sinceMs);
    this.repaint();
  }

  /** Reads the colours again, because the theme has changed. */
  readColours(): void {
    this.palette = readPalette();
    this.colours.clear();
    this.repaint();
  }

  /** Requests one redraw in the next animation frame. */
  repaint(): void {
    if (this.animationRequest !== 0) return;
    this.animationRequest = requestAnimationFrame(() => {
      this.animationRequest = 0;
      this.paint();
    });
  }

  stop(): void {
    cancelAnimationFrame(this.animationRequest);
  }

  private paint(): void {
    const fitted = fitCanvas(this.canvas);
    const { frame } = this;
    const { scene } = this.drawing;
    if (!fitted || !frame || frame.links.length === 0) return;
    const { context } = fitted;
    const view = this.view();
    drawLinks(
      context,
      { ...scene, bundles: [...this.activeSpareLinks(frame), ...scene.bundles] },
      frame,
      view,
    );
    this.paintTimers(context, frame);
    drawMessages(context, scene, frame, view);
    // The label of a fault lies above the messages.
    const labelled = scene.bundles.filter((one) => labelOf(linkStateOf(one, frame, NO_RATES), false) !== '');
    drawLinks(context, { ...scene, bundles: labelled }, frame, view);
    this.paintFlashes(context, scene);
  }

  private activeSpareLinks({ messages }: Frame): Bundle[] {
    const busyLinks = new Set(messages.filter((_, at) => at % MESSAGE_STRIDE === 0));
    return this.drawing.spare.flatMap((cable) =>
      busyLinks.has(cable.there) || busyLinks.has(cable.back) ? [[cable]] : [],
    );
  }

  private view(): DrawOptions {
    const { selection, life } = useLab.getState();
    return {
      palette: this.palette,
      rates: NO_RATES,
      paused: life !== 'running',
      chosen: selection?.kind === 'message' ? selection : null,
      down: this.drawing.down,
      zoom: 1,
      lit: useWhy.getState().lit,
    };
  }

  /** Draws each node's timer as an arc that shrinks towards the top. Leaders get none, as they wait for nobody. */
  private paintTimers(context: CanvasRenderingContext2D, frame: Frame): void {
    const { nodes, nodeR } = this.drawing;
    for (let at = 0; at < frame.dials.length; at += DIAL_STRIDE) {
      const node = nodes.get(frame.dials[at] ?? -1);
      if (!node || node.leads) continue;
      const dueUs = frame.dials[at + 1] ?? 0;
      // At speeds at which single messages cannot be followed, the timer is always drawn full, because it would
      // flicker.
      const isFlowOnly = frame.detail === 'flow';
      const fractionLeft = isFlowOnly
        ? 1
        : timerFractionLeft(dueUs, frame.dials[at + 2] ?? 0, frame.position.us);
      const { x, y } = node.centre;
      const radius = nodeR + 7;
      context.lineWidth = 5;
      context.strokeStyle = this.colourOf('--line');
      context.beginPath();
      context.arc(x, y, radius, 0, TAU);
      context.stroke();
      context.strokeStyle = this.colourOf(node.token);
      context.lineCap = 'round';
      context.beginPath();
      context.arc(x, y, radius, -TAU / 4, -TAU / 4 + TAU * fractionLeft);
      if (fractionLeft > 0.002) context.stroke();
      context.lineCap = 'butt';
    }
  }

  private colourOf(token: string): string {
    let colour = this.colours.get(token);
    if (colour === undefined) {
      colour = getComputedStyle(document.documentElement).getPropertyValue(token).trim();
      this.colours.set(token, colour);
    }
    return colour;
  }

  private paintFlashes(context: CanvasRenderingContext2D, { tracks }: Scene): void {
    const nowMs = performance.now();
    this.flashes = this.flashes.filter(({ sinceMs }) => nowMs - sinceMs < FLASH_MS);
    for (const { kind, link, along, sinceMs } of this.flashes) {
      const track = tracks[link];
      // Without its line, a loss would seem to belong to another link.
      if (!track || this.drawing.spare.some(({ there, back }) => there === link || back === link)) continue;
      const age = displayedFlashAge((nowMs - sinceMs) / FLASH_MS);
      drawFlash(context, { kind, at: flashPoint(track, { kind, along }, age), age }, this.palette);
    }
    if (this.flashes.length > 0) this.repaint();
  }
}
