/** The words with which the ring, the log grid and the role timeline speak of a kind. Types only. */
export interface ClusterWords {
  /** The name of the number that `changeMode` records: `term`, `ballot`, `view`. */
  epoch: string;
  /** The name of the node that leads: `leader`, `primary`. */
  leader: string;
  /** The modes of the node's first machine, with the look of each and its words in a key. */
  roles: Readonly<Record<string, { look: ClusterLook; says: string }>>;
  /** What the arc of a dial means: two short lines beside the ring, and their explanation. */
  arc: { title: string; text: string };
}

export type ClusterLook = 'stopped' | 'follower' | 'preCandidate' | 'candidate' | 'leader';
