/** The SVG thumbnails of labs. */
import { thumbnailOf } from '../../../labs/thumbnails';

/** The thumbnail is decorative: the question beside it says the same in words. */
export function Thumb({ labId }: { labId: string }) {
  const shapes = thumbnailOf(labId).flat();
  return (
    <svg viewBox="0 0 120 72" strokeLinecap="round" strokeLinejoin="round" aria-hidden="true">
      {shapes.map((shape, index) => (
        <path key={index} {...shape} />
      ))}
    </svg>
  );
}
