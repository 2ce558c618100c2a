/** Draws the diagram on its canvas, at most once per animation frame. */
import { fitCanvas } from '../../../ui/fit-canvas';
import { drawSpaceTime } from './draw';
import { currentViewport, currentScene } from './store';

export class Painter {
  private readonly canvas: HTMLCanvasElement;
  private frameRequest = 0;

  constructor(canvas: HTMLCanvasElement) {
    this.canvas = canvas;
  }

  /** Requests a redraw in the next animation frame. */
  repaint(): void {
    if (this.frameRequest !== 0) return;
    this.frameRequest = requestAnimationFrame(() => {
      this.frameRequest = 0;
      this.paint();
    });
  }

  stop(): void {
    cancelAnimationFrame(this.frameRequest);
    this.frameRequest = 0;
  }

  private paint(): void {
    const fitted = this.canvas.clientWidth > 0 ? fitCanvas(this.canvas) : null;
    if (fitted) drawSpaceTime(fitted.context, currentViewport(), currentScene());
  }
}
