import type { Catalogue } from '../scenario/model/catalogue';

/** What the command line and a program each bring to their runs. */
export interface Host {
  catalogue: Catalogue;
  /** Takes a sentence on what had no effect, or on how it was read. The work goes on. */
  note: (sentence: string) => void;
  /** The script of a thread. It calls `serveThread`. */
  thread: URL;
  /** Makes the process collect garbage sooner, which costs time. Only a host that owns its process has this. */
  saveMemory?: (dropsOldObjects: boolean) => void;
}
