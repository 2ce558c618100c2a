/** The 2D canvas below the node cards, on which links and messages are animated, and one above them for timeouts. */
import { useReactFlowStoreApi } from '@xyflow/react';
import { useEffect, useRef } from 'react';
import { type Flash, type Frame } from '../../../protocol/messages';
import type { Pen } from '../../../drawing/pens/pen';
import type { Diagram } from '../../../drawing/layout/types';
import { currentLessonStep } from '../../state/lesson/store';
import { useLab } from '../../state/run/store';
import { useWhy } from '../../state/why/store';
import {
  drawFlash,
  flashPoint,
  drawTimeoutLabel,
  drawLinks,
  drawMessages,
  type FlashView,
  type DrawOptions,
} from '../../../drawing/diagram/draw';
import { fitCanvas } from '../../../ui/fit-canvas';
import { addFlashes, FLASH_MS, type LiveFlash } from './flashes';
import { type Box } from '../../../drawing/geometry';
import { displayedFlashAge } from './reduced-motion';
import styles from './canvas.module.css';
import { measureLinks, sentCounters, type LinkRates } from './link-rates';
import { readPalette } from '../../../drawing/pens/colours';
import { useReplacedLinks } from './replaced';
import type { Scene } from '../../../drawing/diagram/scene';
import { controller } from '../../state/run/controller';
import { useDownIds } from './summaries';
import { hideTopology, showTopology } from './shown-topology';

const LOW_CARD_PX = 60;

/** Mutable drawing state of one mounted layer. */
class Painter {
  scene: Scene = { cables: [], bundles: [], tracks: [] };
  boxes: ReadonlyMap<string, Box> = new Map();
  /** The current layout and its scene, for image export. */
  placed: { picture: Diagram; scene: Scene } | null = null;
  viewport = { x: 0, y: 0, zoom: 1 };
  palette = readPalette();
  /** Nodes that are down. */
  down: ReadonlySet<string> = new Set();
  private readonly canvas: HTMLCanvasElement;
  private readonly badges: HTMLCanvasElement;
  private hasBadges = false;
  private flashes: LiveFlash[] = [];
  private traffic: LinkRates | null = null;
  private animationFrameId = 0;
  private frame: Frame | null = null;

  constructor(canvas: HTMLCanvasElement, badges: HTMLCanvasElement) {
    this.badges = badges;
    this.canvas = canvas;
  }

  setFrame(frame: Frame): void {
    const nowMs = performance.now();
    if (frame.run !== this.frame?.run) this.traffic = null;
    this.frame = frame;
    if (frame.isSnapshot || !this.traffic) this.measure(frame);
    addFlashes(this.flashes, frame.flashes, nowMs);
    this.repaint();
  }

  private measure({ links, position, window }: Frame): void {
    this.traffic = measureLinks(this.traffic, position.us, sentCounters(links), window);
  }

  /** Requests one redraw in the next animation frame. */
  repaint(): void {
    if (this.animationFrameId !== 0) return;
    this.animationFrameId = requestAnimationFrame(() => {
      this.animationFrameId = 0;
      this.paint();
    });
  }

  stop(): void {
    cancelAnimationFrame(this.animationFrameId);
  }

  /** Clears a canvas, and gives it the coordinates of the diagram. */
  private contextOf(canvas: HTMLCanvasElement): CanvasRenderingContext2D | null {
    const fitted = fitCanvas(canvas);
    if (!fitted) return null;
    const [{ context, ratio }, { viewport }] = [fitted, this];
    const scale = viewport.zoom * ratio;
    context.setTransform(scale, 0, 0, scale, viewport.x * ratio, viewport.y * ratio);
    return context;
  }

  private paint(): void {
    const [context, { frame }] = [this.contextOf(this.canvas), this];
    if (!context || !frame) return;
    const options = this.drawOptions();
    drawLinks(context, this.scene, frame, options);
    drawMessages(context, this.scene, frame, options);
    this.paintFlashes(context);
  }

  cardElements(): Iterable<Element> {
    return this.canvas.parentElement?.querySelectorAll('.react-flow__node') ?? [];
  }

  /** Draws links and messages with another pen, for image export. */
  drawInto(pen: Pen): void {
    if (!this.frame) return;
    drawLinks(pen, this.scene, this.frame, this.drawOptions());
    drawMessages(pen, this.scene, this.frame, this.drawOptions());
  }

  private drawOptions(): DrawOptions {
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
      isAtOutcome: life !== 'running' && currentLessonStep(state)?.toldUs === this.frame?.position.us,
      replaced: useReplacedLinks.getState().links,
    };
  }

  private paintFlashes(context: CanvasRenderingContext2D): void {
    const nowMs = performance.now();
    this.flashes = this.flashes.filter((flash) => nowMs - flash.sinceMs < FLASH_MS);
    const hasTimeouts = this.flashes.some(({ kind }) => kind === 'timeout');
    const badges = hasTimeouts || this.hasBadges ? this.contextOf(this.badges) : null;
    this.hasBadges = hasTimeouts;
    const labelledCards = new Set<string>();
    for (const flash of this.flashes) {
      // The link's arrows say which requests are rejected or lost, and a flash would cover their text.
      if (flash.kind !== 'timeout' && useReplacedLinks.getState().links.has(flash.link)) continue;
      const age = displayedFlashAge((nowMs - flash.sinceMs) / FLASH_MS);
      const at = this.positionOf(flash, age);
      if (!at) continue;
      const flashView: FlashView = { kind: flash.kind, at, age };
      const pen = flash.kind === 'timeout' ? badges : context;
      if (!pen) continue;
      if (pen === badges && !labelledCards.has(`${at.x} ${at.y}`)) {
        labelledCards.add(`${at.x} ${at.y}`);
        drawTimeoutLabel(pen, at, this.palette);
      }
      drawFlash(pen, flashView, this.palette);
    }
    if (this.flashes.length > 0) this.repaint();
  }

  private positionOf(flash: Flash, age: number): { x: number; y: number } | null {
    const track = this.scene.tracks[flash.link];
    if (track) return flashPoint(track, flash, age);
    // A message that is lost on a link that is not drawn has no place.
    const box = flash.kind === 'timeout' ? this.boxes.get(flash.node) : undefined;
    if (!box) return null;
    // The upper edge of a card has its button, and a low card has text in its lower right corner.
    return { x: box.x + (box.height < LOW_CARD_PX ? 70 : box.width - 34), y: box.y + box.height + 1 };
  }
}

/** Repaints on every frame of the run, and follows React Flow's pan and zoom. */
export function MessageLayer({
  diagram,
  scene,
  boxes,
}: {
  diagram: Diagram;
  scene: Scene;
  boxes: ReadonlyMap<string, Box>;
}) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const badges = useRef<HTMLCanvasElement>(null);
  const painter = useRef<Painter | null>(null);
  const flow = useReactFlowStoreApi().viewportStore;

  useEffect(() => {
    if (!canvas.current || !badges.current) return;
    const instance = new Painter(canvas.current, badges.current);
    painter.current = instance;
    showTopology(instance);
    const syncViewport = (): void => {
      const [x, y, zoom] = flow.getState().transform;
      instance.viewport = { x, y, zoom };
      instance.repaint();
    };
    syncViewport();
    const observer = new ResizeObserver(() => {
      instance.repaint();
    });
    observer.observe(canvas.current);
    const themeObserver = new MutationObserver(() => {
      instance.palette = readPalette();
      instance.repaint();
    });
    themeObserver.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    const unsubscribers = [
      flow.subscribe(syncViewport),
      controller.frames.subscribe((frame) => {
        instance.setFrame(frame);
      }),
      useLab.subscribe((state, before) => {
        if (state.selection !== before.selection || state.life !== before.life) instance.repaint();
      }),
      ...[useWhy, useReplacedLinks].map((store) =>
        store.subscribe(() => {
          instance.repaint();
        }),
      ),
    ];
    return () => {
      hideTopology(instance);
      instance.stop();
      observer.disconnect();
      themeObserver.disconnect();
      for (const unsubscribe of unsubscribers) unsubscribe();
    };
  }, [flow]);

  const down = useDownIds();
  useEffect(() => {
    if (!painter.current) return;
    painter.current.down = new Set(down.split(' '));
    painter.current.scene = scene;
    painter.current.boxes = boxes;
    painter.current.placed = { picture: diagram, scene };
    painter.current.repaint();
  }, [diagram, scene, boxes, down]);

  return (
    <>
      <canvas ref={canvas} className={styles.layer} aria-hidden="true" />
      <canvas ref={badges} className={`${styles.layer} ${styles.above}`} aria-hidden="true" />
    </>
  );
}
