/** What the page and the frame that draws its film tell each other. Types only. */
import type { RunSpec, Narration } from '../../../protocol/messages';
import type { Lab } from '../../../scenario/types';
import type { Subject } from '../../charts/model/subject';
import type { DiagramContent } from '../../views/picture';
import type { Theme } from '../../state/storage/prefs';
import type { Selection } from '../../state/run/store';

/** What is filmed: the run, and the picture that is open. */
export interface Shot {
  lab: Lab;
  spec: RunSpec;
  shown: DiagramContent;
  /** What the lesson chart is about. The frame knows no steps. */
  subject: Subject;
  selection: Selection | null;
  theme: Theme;
  fromUs: number;
  speed: number;
  /** The words under the picture. @param narration what the run says then */
  lineAt: (us: number, narration: Narration | null) => Narration['parts'];
}

/** Draws the picture of a time. Times only grow. */
export type Take = (us: number, pen: CanvasRenderingContext2D) => Promise<void>;

/** The element of the frame carries the shot, and is notified when its page is ready. */
export type SetFrame = HTMLIFrameElement & { shot: Shot; onReady: (take: Promise<Take>) => void };
