/** What the build and the page tell the service worker, and what it answers. */

export interface Release {
  /** A hash of all files. */
  version: string;
  /** The first module of the page. */
  entry: string;
  /** All files that the page uses, beside the page itself. */
  files: readonly string[];
  /** The pages of the manual, as folders, and its other files. */
  manual: readonly string[];
  /** The ids of the labs and outages, which are short addresses. */
  labs: readonly string[];
}

/** The requests of the page: fetch the remaining files, or replace the previous version. */
export type ToServiceWorker = 'keep all' | 'take over';
/** The answer to `keep all`, when the last missing file has come. */
export type FromServiceWorker = 'all kept';
