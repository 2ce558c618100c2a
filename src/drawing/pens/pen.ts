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
