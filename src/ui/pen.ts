/** The drawing functions: the part of a canvas context that drawings use, so that a picture file can replace it. */
export type Pen = Pick<
  CanvasRenderingContext2D,
  | 'fillStyle'
  | 'strokeStyle'
  | 'lineWidth'
  | 'lineCap'
  | 'globalAlpha'
  | 'font'
  | 'textAlign'
  | 'textBaseline'
  | 'beginPath'
  | 'closePath'
  | 'moveTo'
  | 'lineTo'
  | 'bezierCurveTo'
  | 'arc'
  | 'rect'
  | 'fillRect'
  | 'setLineDash'
  | 'fillText'
> & {
  fill: () => void;
  stroke: () => void;
  measureText: (text: string) => Pick<TextMetrics, 'width'>;
};

/** A pen that also takes paths as objects, and clips to them. */
export type PathPen = Omit<Pen, 'fill' | 'stroke'> &
  Pick<CanvasRenderingContext2D, 'lineJoin' | 'strokeRect' | 'save' | 'restore'> & {
    fill(path: Path2D): void;
    stroke(path: Path2D): void;
    clip(path: Path2D): void;
  };
