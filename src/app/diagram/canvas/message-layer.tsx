/** The 2D canvas below the node cards, on which links and messages are animated. */
import { useStoreApi } from '@xyflow/react';
import { useEffect, useRef } from 'react';
import { type Flash, type Frame } from '../../../protocol/messages';
import type { Pen } from '../../../ui/pen';
import type { Picture } from '../layout/types';
import { currentLessonStep } from '../../state/lesson/store';
import { useLab } from '../../state/run/store';
import { useWhy } from '../../state/why/store';
import { drawFlash, nameTimeouts, drawLinks, drawMessages, type FlashView, type View } from './draw';
import { fitCanvas } from '../../../ui/fit-canvas';
import { placeOnTrack, type Box } from './geometry';
import { shownAge } from './stillness';
import styles from './canvas.module.css';
import { measureLinks, sentOn, type LinkRates } from './link-rates';
import { readPalette } from '../../../ui/colours';
import { useReplaced } from './replaced';
import type { Scene } from './scene';
import { framesOf, useDown, useSide } from './side';
import { hideTopology, showTopology } from './shown-topology';

const FLASH_MS = 700;

interface LiveFlash extends Flash {
  sinceMs: number;
}

/** Mutable drawing state of one mounted layer. */
class Painter {
  scene: Scene = { cables: [], bundles: [], tracks: [] };
  boxes: ReadonlyMap<string, Box> = new Map();
  placed: { picture: Picture; scene: Scene } | null = null;
  viewport = { x: 0, y: 0, zoom: 1 };
  palette = readPalette();
  /** Nodes that are down. */
  down: ReadonlySet<string> = new Set();
  private readonly canvas: HTMLCanvasElement;
  private flashes: LiveFlash[] = [];
  private traffic: LinkRates | null = null;
  private asked = 0;
  private frame: Frame | null = null;

  constructor(canvas: HTMLCanvasElement) {
    this.canvas = canvas;
  }

  take(frame: Frame): void {
    const nowMs = performance.now();
    this.frame = frame;
    this.measure(frame);
    this.flashes.push(...frame.flashes.map((flash) => ({ ...flash, sinceMs: nowMs })));
    this.repaint();
  }

  private measure({ links, position }: Frame): void {
    this.traffic = measureLinks(this.traffic, position.us, sentOn(links));
  }

  /** Requests one redraw in the next animation frame. */
  repaint(): void {
    if (this.asked !== 0) return;
    this.asked = requestAnimationFrame(() => {
      this.asked = 0;
      this.paint();
    });
  }

  stop(): void {
    cancelAnimationFrame(this.asked);
  }

  private paint(): void {
    const fitted = fitCanvas(this.canvas);
    const { frame, viewport } = this;
    if (!fitted || !frame) return;
    const { context, ratio } = fitted;
    const scale = viewport.zoom * ratio;
    context.setTransform(scale, 0, 0, scale, viewport.x * ratio, viewport.y * ratio);
    const view = this.view();
    drawLinks(context, this.scene, frame, view);
    drawMessages(context, this.scene, frame, view);
    this.paintFlashes(context);
  }

  cardElements(): Iterable<Element> {
    return this.canvas.parentElement?.querySelectorAll('.react-flow__node') ?? [];
  }

  /** Draws links and messages with another pen, for image export. */
  drawInto(pen: Pen): void {
    if (!this.frame) return;
    drawLinks(pen, this.scene, this.frame, this.view());
    drawMessages(pen, this.scene, this.frame, this.view());
  }

  private view(): View {
    const state = useLab.getState();
    const { selection, life } = state;
    return {
      palette: this.palette,
      rates: this.traffic?.rates ?? new Float64Array(0),
      paused: life !== 'running',
      chosen: selection?.kind === 'message' ? selection : null,
      down: this.down,
      zoom: this.viewport.zoom,
      lit: useWhy.getState().lit,
      isTold: life !== 'running' && currentLessonStep(state)?.toldUs === this.frame?.position.us,
      replaced: useReplaced.getState().links,
    };
  }

  private paintFlashes(context: CanvasRenderingContext2D): void {
    const nowMs = performance.now();
    this.flashes = this.flashes.filter((flash) => nowMs - flash.sinceMs < FLASH_MS);
    const named = new Set<string>();
    for (const flash of this.flashes) {
      const at = this.placeOf(flash);
      if (!at) continue;
      const shown: FlashView = { kind: flash.kind, at, age: shownAge((nowMs - flash.sinceMs) / FLASH_MS) };
      drawFlash(context, shown, this.palette);
      if (flash.kind !== 'timeout' || named.has(flash.node)) continue;
      named.add(flash.node);
      nameTimeouts(context, at, this.palette);
    }
    if (this.flashes.length > 0) this.repaint();
  }

  private placeOf(flash: Flash): { x: number; y: number } | null {
    const track = this.scene.tracks[flash.link];
    if (track) return placeOnTrack(track, flash.along, { x: 0, y: 0 });
    const box = this.boxes.get(flash.node);
    return box ? { x: box.x + box.width - 8, y: box.y - 6 } : null;
  }
}

/** Repaints on every frame of the run, and follows React Flow's pan and zoom. */
export function MessageLayer({
  picture,
  scene,
  boxes,
}: {
  picture: Picture;
  scene: Scene;
  boxes: ReadonlyMap<string, Box>;
}) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const painter = useRef<Painter | null>(null);
  const flow = useStoreApi();
  const side = useSide();

  useEffect(() => {
    if (!canvas.current) return;
    const own = new Painter(canvas.current);
    painter.current = own;
    if (side === 'own') showTopology(own);
    const follow = (): void => {
      const [x, y, zoom] = flow.getState().transform;
      own.viewport = { x, y, zoom };
      own.repaint();
    };
    follow();
    const observer = new ResizeObserver(() => {
      own.repaint();
    });
    observer.observe(canvas.current);
    const themed = new MutationObserver(() => {
      own.palette = readPalette();
      own.repaint();
    });
    themed.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    const ends = [
      flow.subscribe(follow),
      framesOf(side).subscribe((frame) => {
        own.take(frame);
      }),
      useLab.subscribe((state, before) => {
        if (state.selection !== before.selection || state.life !== before.life) own.repaint();
      }),
      ...[useWhy, useReplaced].map((store) =>
        store.subscribe(() => {
          own.repaint();
        }),
      ),
    ];
    return () => {
      hideTopology(own);
      own.stop();
      observer.disconnect();
      themed.disconnect();
      for (const end of ends) end();
    };
  }, [flow, side]);

  const down = useDown();
  useEffect(() => {
    if (!painter.current) return;
    painter.current.down = new Set(down.split(' '));
    painter.current.scene = scene;
    painter.current.boxes = boxes;
    painter.current.placed = { picture, scene };
    painter.current.repaint();
  }, [picture, scene, boxes, down]);

  return <canvas ref={canvas} className={styles.layer} aria-hidden="true" />;
}
