/** Draws the diagram on its canvas, at most once per animation frame. */
import { fitCanvas } from '../../../ui/fit-canvas';
import { drawSpaceTime } from './draw';
import { lensNow, pictureNow } from './stage';

export class Painter {
  private readonly canvas: HTMLCanvasElement;
  private asked = 0;

  constructor(canvas: HTMLCanvasElement) {
    this.canvas = canvas;
  }

  /** Requests a redraw in the next animation frame. */
  repaint(): void {
    if (this.asked !== 0) return;
    this.asked = requestAnimationFrame(() => {
      this.asked = 0;
      this.paint();
    });
  }

  stop(): void {
    cancelAnimationFrame(this.asked);
    this.asked = 0;
  }

  private paint(): void {
    const fitted = this.canvas.clientWidth > 0 ? fitCanvas(this.canvas) : null;
    if (fitted) drawSpaceTime(fitted.context, lensNow(), pictureNow());
  }
}
