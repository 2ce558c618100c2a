/** The thumbnail of each lab: a wordless sketch of its failure. `pen.ts` defines the letters for colours and styles. */
import { box, cross, dashed, dot, dots, grid, line, ring, vessel, wire, type Drawing } from './pen';

/** For a lab that has no drawing of its own yet: a client and a server. */
export const DEFAULT_DRAWING: Drawing = [wire(28, 36, 76, 36), dot(22, 36, 8, 'a'), box(76, 22, 32, 28, 'a')];

export const DRAWINGS: Readonly<Record<string, Drawing>> = {
  'load-balancing': [
    [wire(20, 36, 80, 13), wire(20, 36, 80, 28), wire(20, 36, 48, 43), wire(20, 36, 80, 58)],
    dot(16, 36, 8, 'a'),
    grid(80, 7, 32, 12, 'a/a/b/a'),
    grid(50, 39, 7, 8, 'www'),
  ],
  retries: [0, 1, 2, 3].flatMap((row) => grid(8 + 13 * row, 11 + 13 * row, 19.5, 10, 'aww')),
  'cache-stampede': [
    grid(6, 12, 14, 9, 'awww'),
    grid(13, 25, 14, 9, 'wwww'),
    grid(6, 38, 14, 9, 'wwww'),
    grid(13, 51, 14, 9, 'ww'),
    box(86, 18, 26, 36, 'x'),
  ],
  idempotency: [
    line('M34 66V12q0-7 7-7h38q7 0 7 7V66l-6.5-5-6.5 5-6.5-5-6.5 5-6.5-5-6.5 5-6.5-5z'),
    grid(41, 13, 38, 11, 'n/b/b'),
  ],
  replication: [grid(10, 11, 10, 15, 'dddddbbb/ddddd/ddddd')],
  cap: [
    line('M22 16H48M72 16H98M22 36H48M72 36H98M22 56H48M72 56H98'),
    dots(22, 16, 7, 20, 'a/a/a'),
    dots(98, 16, 7, 20, 'b/v/k'),
    line('M64 4l-8 16 8 16-8 16 8 16', 'p', 2.5),
  ],
  raft: [line('M60 10L86 29M60 10L76 59M60 10L34 29', 'k', 1.6), dashed('M60 10L48 47'), ring('waaxa', 7.5)],
  'partitioned-log': [grid(10, 11, 10, 15, 'dddddvv/dddxxvvv/dddddv')],

  'circuit-breaker': [
    line('M8 48H40M82 48H112', 'k', 3),
    line('M40 48L76 20', 'w', 4),
    dot(40, 48, 5.5, 'w'),
    dot(82, 48, 5.5, 'k'),
  ],
  'cascading-failure': [
    [17, 35, 53].map((y) => wire(62, y, 98, 48)),
    grid(10, 9, 16, 16, 'vvv/vvv/vvv'),
    dot(102, 48, 8, 'v'),
    dot(102, 17, 7, 'T'),
  ],
  'rate-limiting': [
    [vessel(12, 26, 'w'), vessel(47, 26, 'k'), vessel(82, 26, 'k')],
    [dot(25, 12, 3.5, 'a'), box(51, 20, 18, 38, 'a'), box(86, 26, 18, 32, 'a')],
  ],
  backpressure: [
    [vessel(6, 24, 'k', 26), vessel(46, 24, 'k', 26), vessel(86, 28, 'w', 26)],
    line('M36 40l5 5-5 5M76 40l5 5-5 5'),
    [box(10, 51, 16, 7, 'a'), box(50, 51, 16, 7, 'a')],
    grid(90, 6, 20, 8, 'b/b/a/a/a'),
  ],
  'tail-latency': [24, 100, 28, 20].map((width, i) => box(10, 12 + 13 * i, width, 9, i === 1 ? 'b' : 'a')),
  'health-checks': [
    line('M6 38H26l7-20 9 38 7-18H64', 'a', 2.8),
    { ...dashed('M71 38H114', 'b'), strokeWidth: 2.8, strokeDasharray: '2 7' },
  ],
  scaling: [grid(8, 36, 18, 26, 'aaaaA'), dots(17, 24, 5, 21, 'aa.ab'), dashed('M61 24Q78 0 96 16', 'b')],
  'service-discovery': [
    box(8, 8, 40, 56, 'K'),
    grid(14, 15, 28, 12, 'd/w/d'),
    [wire(48, 21, 84, 15), line('M48 36H80', 'b'), wire(48, 51, 84, 57)],
    [box(84, 7, 28, 16, 'a'), box(84, 28, 28, 16, 'x'), box(84, 49, 28, 16, 'a')],
  ],
  'service-mesh': [
    line('M60 12L33 42M60 12L69 42M60 12L105 42', 'k', 1.6),
    [8, 44, 80].flatMap((x, i) => [box(x, 42, 20, 20, i === 2 ? 'b' : 'd'), box(x + 22, 42, 7, 20, 't')]),
    dot(60, 12, 7, 't'),
  ],
  observability: [
    box(10, 12, 100, 9, 'a'),
    box(16, 25, 16, 9, 'a'),
    box(34, 38, 62, 9, 'b'),
    box(98, 51, 12, 9, 'a'),
  ],
  chat: [
    dots(12, 12, 3.6, 12, 'wwa/wbww/awwbw/wwbw/baw'),
    line('M70 20l9 12M70 52l9-12M70 36h8', 'w'),
    box(86, 20, 26, 32, 'b'),
  ],

  'cache-eviction': [
    grid(8, 14, 17, 30, 'nann'),
    line('M6 48H86', 'k', 2.5),
    { ...box(93, 34, 17, 28, 'b'), transform: 'rotate(22 101 48)' },
  ],
  'cache-invalidation': [
    line('M60 22V44M52 20L24 44', 'k', 1.8),
    dashed('M68 20L96 44', 'b'),
    box(45, 7, 30, 16, 'a'),
    [box(8, 44, 30, 20, 'a'), box(45, 44, 30, 20, 'a'), box(82, 44, 30, 20, 'b')],
  ],
  'multi-level-cache': [100, 74, 48, 28, 12].map((width, i) =>
    box(60 - width / 2, 7 + 12 * i, width, 9, i < 4 ? 'a' : 'w'),
  ),
  'cache-patterns': [
    grid(12, 8, 22, 20, 'aawa'),
    line('M23 31v10M48 31v10M98 31v10'),
    grid(12, 44, 22, 20, 'ddxd'),
  ],
  'consistent-hashing': [
    dot(60, 37, 27, 'K'),
    line('M60 10A27 27 0 0 1 85.7 28.7', 'w', 4),
    ring('awvty', 7),
  ],
  sharding: [14, 46, 18, 10].flatMap((height, i) => [
    box(10 + 26 * i, 54 - height, 22, height, i === 1 ? 'b' : 'a'),
    box(10 + 26 * i, 58, 22, 4, 'k'),
  ]),
  'graphql-n-plus-one': [
    grid(7, 6, 10, 7.5, '/////a'),
    grid(25, 6, 10, 7.5, '///aa/aa/aa'),
    grid(56, 6, 9, 7.5, 'wwwww/wwwww/wwwww/wwwww/wwwww/wwwww'),
  ],
  'database-choice': [
    grid(12, 8, 22, 14, 'aaaa'),
    line('M23 25v12M48 25v5M73 25v5M98 25v12'),
    grid(12, 40, 22, 24, 'gxxg'),
  ],
  cqrs: [
    grid(10, 12, 10, 16, 'ddddwwww'),
    line('M54 33v7M41 33v7M28 33v7M15 33v7'),
    grid(10, 45, 10, 16, 'tttt'),
  ],
  'social-feed': [
    [14, 36, 58].map((y) => wire(20, 36, 40, y)),
    dot(14, 36, 8, 'v'),
    dots(46, 14, 3.4, 11, 'vvvvnnn/vvvnnnn/vvvvvnn/vvvnnnn/vvnnnnn'),
  ],

  'consistency-models': [
    [box(8, 7, 44, 58, 'K'), box(68, 7, 44, 58, 'K')],
    [...grid(14, 15, 32, 12, 'd/d/a'), ...grid(74, 15, 32, 12, 'd/d/x')],
    line('M58 31l5 5-5 5'),
  ],
  'quorum-store': [box(8, 15, 68, 36, 'A'), box(44, 21, 68, 36, 'V'), dots(26, 36, 8, 34, 'aiv')],
  'distributed-lock': [box(10, 23, 70, 10, 'a'), box(58, 39, 52, 10, 'v'), box(56, 13, 26, 46, 'B')],
  'leader-lease': [
    [box(10, 44, 40, 18, 'a'), box(70, 44, 40, 18, 'b')],
    line('M16 36l-2-20 10 9 6-13 6 13 10-9-2 20zM76 36l-2-20 10 9 6-13 6 13 10-9-2 20z', 'w', 2.2),
  ],
  'two-phase-commit': [
    dashed('M50 22L26 38M60 25V34M70 22L94 38'),
    box(47, 4, 26, 16, 'x'),
    [13, 49, 85].flatMap((x) => [
      line(`M${x + 5} 52v-5a6 6 0 0 1 12 0v5`, 'w', 2.4),
      box(x, 52, 22, 15, 'w'),
    ]),
  ],
  gossip: [dot(60, 37, 27, 'K'), ring('aawwbwwwwaaaaa', 4.4)],
  paxos: [grid(11, 11, 17, 15, 'KKKvv/KKKKK/gggKK')],
  zab: [grid(10, 11, 10, 15, 'ddddtttt/ddddtttt/ddddt.b')],
  pbft: [
    line('M60 10L87 37L60 64L33 37zM33 37H87', 'k', 1.4),
    [line('M60 10L87 37', 'v', 3), line('M60 10L33 37', 't', 3)],
    ring('bvat', 7.5),
  ],
  'job-scheduler': [
    dot(30, 36, 22, 'A'),
    line('M30 22V36l10 6', 'a', 2.8),
    grid(63, 12, 14, 14, 'aaa/axx/ann'),
  ],
  'multi-region': [
    box(8, 12, 42, 48, 'x'),
    cross(29, 36, 7),
    box(70, 12, 42, 48, 'A'),
    grid(77, 19, 28, 9.3, 'a/a/a'),
  ],

  'work-queue': [
    dots(12, 36, 5.5, 14, 'aaaa'),
    [15, 36, 57].map((y) => wire(63, 36, 84, y)),
    grid(85, 6, 26, 18, 'a/x/a'),
  ],
  'sync-vs-async': [
    [box(10, 16, 82, 11, 'a'), cross(104, 21.5, 5)],
    [box(10, 44, 16, 11, 'a'), dashed('M32 49.5H82'), box(86, 44, 24, 11, 't')],
  ],
  saga: [grid(11, 14, 22, 22, 'wwbK'), line('M72 42Q72 58 48 58T22 44M17 50l5-7 7 5', 'w', 2.4)],
  outbox: [
    box(8, 12, 52, 48, 'G'),
    [box(15, 19, 38, 14, 'a'), box(15, 39, 38, 14, 't')],
    line('M62 46H86'),
    dot(100, 46, 10, 'x'),
  ],
  'pub-sub': [
    [15, 36, 57].map((y) => wire(22, 36, 68, y)),
    dot(17, 36, 8, 'a'),
    grid(70, 9, 12, 12, 'aaa'),
    grid(70, 30, 12, 12, 'ttt'),
    grid(70, 51, 12, 12, 'vxx'),
  ],
  'event-sourcing': [
    grid(9, 36, 8.7, 24, 'avaavaava'),
    line('M106 28Q60-6 14 27M15 18l-2 10 10-1', 'w', 2.4),
  ],
  'api-design': [grid(11, 11, 26, 15, 'g/g/g'), grid(40, 11, 69, 15, 'd/b/d')],
  'api-gateway': [
    line('M6 36H114'),
    [box(58, 12, 6, 48, 'b'), box(80, 12, 6, 48, 'k'), box(102, 12, 6, 48, 'k')],
    dots(12, 24, 4.6, 12, '.www/awww/..ww'),
  ],
  'zero-trust': [
    line('M6 36H68'),
    grid(14, 12, 6, 48, 'g.g.g'),
    dot(76, 36, 9, 'b'),
    line('M84 36h28v9M102 36v7', 'b', 4),
  ],
  'web-attacks': [grid(11, 11, 22, 10.3, 'gnnb/ngnn/nngn/nnng')],
  'live-voting': [
    line('M10 8V64'),
    [box(14, 13, 46, 12, 'a'), box(14, 30, 30, 12, 'v'), box(14, 47, 18, 12, 't')],
    [dots(70, 19, 4, 10, 'wwwww'), dots(54, 36, 4, 10, 'www'), dots(42, 53, 4, 10, 'w')].flat(),
  ],
};
