/**
 * The schedule that tells Multi-Paxos from Zab. The leader s3 is cut off and logs A and then B. A second leader commits
 * C in the place of A, and both its servers crash. A third leader comes of s1, which has C, and s3, which has B.
 * @param healsSec the end of the partition; C must be confirmed by then
 */
export const bWithoutA = (healsSec: number) => ({
  knobs: {
    'servers.present': 3,
    'clients.sessions': 0,
    'clients.keys': 1,
    // c1 sends A and B once each. c2 repeats C until it is confirmed.
    'c1.to': 's3',
    'c1.attemptTimeoutMs': 100,
    'c1.giveUpAfterMs': 1,
    'c2.giveUpAfterMs': 0,
  },
  inputs: [
    `1s..${healsSec}s partition s3,c1 | s1,s2,c2`,
    '1.1s do c1 write',
    '1.3s do c1 write',
    '1.5s do c2 write',
    `${healsSec}s..${healsSec + 0.1}s crash s1`,
    `${healsSec}s crash s2`,
  ],
});
