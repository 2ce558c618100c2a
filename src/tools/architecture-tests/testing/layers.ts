/** Who may import whom. */

/**
 * The allowed imports of each layer. A star stands for any name, and `types:` allows the import of types only.
 * A folder with an entry of its own has the imports of its layer too.
 */
export const LAYERS: Readonly<Record<string, readonly string[]>> = {
  kernel: [],
  patterns: ['kernel/shared/maths', 'kernel/shared/hash', 'types:kernel'],
  nodes: ['kernel', 'patterns'],
  scenario: ['kernel', 'patterns/reading/*', 'nodes'],
  // Edits of a scenario, and what can be said of it without a run.
  builder: [
    'kernel/shared/params',
    'kernel/shared/required-links',
    'kernel/shared/maths',
    'nodes/serving/shared/operations',
    'scenario',
    'patterns/reading/*',
    'types:kernel',
    'types:nodes',
  ],
  // Claims read the pictures that invariants give, in the types that views read.
  labs: ['types:scenario', 'types:kernel', 'types:nodes/*/view'],
  run: ['kernel', 'patterns', 'nodes', 'scenario', 'labs'],
  // The resilience report, its fixes and guesses, and the point of no return.
  report: ['run', 'builder', 'kernel', 'nodes', 'scenario'],
  // Challenges as data, the checks of a design, and its verdict.
  challenges: [
    'nodes/serving/shared/operations',
    'builder',
    'kernel',
    'scenario',
    'run',
    'report/runs/*',
    'patterns/reading/*',
  ],
  // Exercises for own code as data, and the check of a solution.
  exercises: ['kernel', 'nodes', 'scenario', 'run', 'patterns/reading/*'],
  protocol: [
    'types:exercises',
    'types:challenges',
    'types:kernel',
    'types:report',
    'types:run',
    'types:scenario',
  ],
  worker: [
    'exercises',
    'nodes/own-code/shared/watchdog',
    'challenges',
    'report',
    'run',
    'protocol',
    'labs',
    'scenario',
    'kernel',
    'nodes/tasks',
    'nodes/languages',
  ],
  // Runs, searches and sweeps in Node: for programs, and for the command line.
  library: [
    'builder/warnings',
    'exercises',
    'patterns/reading/*',
    'nodes/own-code/guest/*',
    'challenges',
    'report',
    'run',
    'labs',
    'scenario',
    'kernel',
  ],
  cli: [
    'exercises',
    'challenges',
    'builder',
    'library',
    'report',
    'run',
    'labs',
    'scenario',
    'kernel',
    'patterns/reading/*',
  ],
  bench: [
    'library',
    'exercises',
    'challenges',
    'builder',
    'report',
    'run',
    'labs',
    'scenario',
    'kernel',
    'nodes',
    'patterns',
    'protocol',
  ],
  tools: [],
  tidy: [],
  // Plugins of the build.
  build: [
    'tools/build',
    'builder/skill',
    'nodes/index',
    'labs/index',
    'labs/guides',
    'labs/lessons',
    'labs/outages/index',
    'types:builder',
    'types:offline',
    'scenario/lab/story',
    'scenario/lab/shown-code',
    'scenario/lab/glossary',
    'types:scenario',
  ],
  // The figures of the stories are drawn from runs, by the pure drawing code of the page.
  figures: [
    'run',
    'labs',
    'scenario',
    'kernel',
    'protocol',
    'types:nodes/serving/station',
    'frames/frame',
    'frames/details',
    'frames/opened',
    'types:drawing/geometry',
    'drawing/pens/marks-pen',
    'drawing/widgets/*',
    'drawing/stills/still',
    'drawing/charts/bands',
    'drawing/charts/*',
    'drawing/text/key-names',
    'drawing/charts/outage-marks',
    'drawing/text/lesson-narration',
    'drawing/pens/colours',
    'drawing/text/format',
    'drawing/text/text-width',
    'types:ui',
  ],
  'build/stories': [
    'figures',
    'ui/tokens',
    'run',
    'labs',
    'scenario',
    'kernel',
    'exercises/shared/titles',
    'drawing/stills/part',
    'types:drawing/geometry',
    'drawing/widgets/*',
    'drawing/stills/still',
    'drawing/pens/svg-pen',
    'drawing/text/format',
    'drawing/text/text-width',
    'ui/theme/*',
    'types:ui',
  ],
  // The service worker.
  offline: [],
  ui: ['types:protocol', 'types:scenario/text/typed'],
  // The page never runs a simulation. Besides types it only imports pure functions of the lower layers.
  app: [
    'ui',
    'builder',
    'protocol',
    'labs/index',
    'scenario/system/types',
    'scenario/system/guessed',
    'scenario/system/drawn-grid',
    'scenario/cards/*',
    '../docs/glossary.md',
    'scenario/lab/glossary',
    'scenario/lab/story',
    'scenario/text/words',
    'scenario/text/input-label',
    'scenario/text/read-input',
    'scenario/text/wording',
    'scenario/text/typed',
    'scenario/formats/scenarios/schema',
    'scenario/formats/scenarios/shorten',
    // The page writes and reads links, recordings and drafts.
    'scenario/formats/links/moment',
    'scenario/formats/links/write-moment',
    'scenario/formats/links/moment-link',
    'scenario/formats/links/read-moment-link',
    'scenario/formats/revision',
    // Newer pages read the data that the browser has stored.
    'scenario/formats/migrate',
    'scenario/lab/experiment',
    // Guides as data, those of the labs and own ones.
    'labs/guides',
    'labs/outages/cards',
    'labs/outages/index',
    'labs/outages/words',
    'scenario/formats/guides/guide',
    'scenario/formats/guides/guide-file',
    'scenario/formats/guides/guide-goal',
    'scenario/formats/talks/talk',
    'scenario/formats/talks/talk-file',
    'scenario/formats/pack',
    // The results of a class are found and tabled by the code of the command line. The worker judges them.
    'scenario/formats/results/guide-result',
    'scenario/formats/results/class-table',
    'scenario/formats/results/result-links',
    'labs/first-revisions',
    'run/shared/class-results',
    'scenario/lab/first-break',
    'kernel/shared/removal',
    'kernel/shared/sent-request',
    // All of a challenge but its checks and runs, which the worker makes.
    ...'class design fairness file list/index make means result types verdict words'
      .split(' ')
      .map((name) => `challenges/${name}`),
    // The names of the exercises, and the code in a result.
    'exercises/shared/titles',
    'exercises/shared/result',
    // Lesson steps as data.
    'labs/lessons',
    'labs/routes',
    // The words of the search, and the former words of questions.
    'labs/keywords',
    'labs/former-questions',
    'scenario/lab/lesson',
    'scenario/lab/variants',
    'scenario/lab/variant-id',
    'scenario/lab/main-knobs',
    'scenario/lab/signal-figures',
    'scenario/text/signal-format',
    'scenario/lab/signals',
    // A part that somebody opens, and a lab around it.
    'scenario/formats/file',
    'scenario/formats/backup-mark',
    'scenario/formats/file-names',
    'scenario/formats/recording',
    'scenario/formats/checking',
    'patterns/reading/*',
    'scenario/lab/fitted',
    // Outcomes as data and words, and the distribution of seeds, which needs no simulation.
    'scenario/lab/outcome',
    'run/shared/seeds',
    // The plan of a sweep, and the meaning of its numbers.
    'run/shared/sweep/sweep-plan',
    'run/shared/sweep/held-knobs',
    'run/shared/sweep/figures',
    'run/shared/sweep/statistics',
    'scenario/text/axis',
    // Which runs a report and a search for rescues need, and their words. Workers make the runs.
    'report/shared/jobs',
    'report/shared/report',
    'report/shared/failure-rows',
    'report/shared/incidents/words',
    'report/shared/markdown/report-markdown',
    'report/shared/replay',
    'report/shared/typed-slo',
    'scenario/system/slo',
    'report/shared/report-words',
    'report/shared/incidents/words',
    'report/shared/incidents/slo',
    'report/shared/no-return/no-return',
    'report/shared/no-return/no-return-words',
    'report/shared/no-return/mitigations',
    'report/shared/guesses/guesswork',
    'report/shared/guesses/words',
    'report/shared/fixes/find-fixes',
    'report/shared/fixes/words',
    'types:report',
    'kernel/shared/params',
    'kernel/shared/time',
    // The page shows the steps of a lookup on a ring with the same search function.
    'patterns/consistent-hashing/search',
    // Two views give the queries and payloads of the shop to the real SQLite and to a real sanitiser.
    'patterns/web-defences/index',
    'run/shared/log',
    'run/shared/quorum',
    // The Code panel lays the values of a call over the text of its function.
    'run/shared/listing',
    // The page joins the narration's sentences, and counts their words.
    'run/shared/narration-parts',
    'run/shared/narrated-step',
    // Links and files open with the scenario of their version, as on the command line.
    'run/shared/saved-moment',
    'run/shared/saved-slide',
    'types:scenario',
    // The page only uses its address and never runs it.
    'worker/main',
    'types:offline',
  ],
  // Views may import the types of node data from the `view.ts` of a module, and nothing else of that module.
  'app/views': ['types:nodes/*/view'],
  // The page leads a check, and workers make its runs.
  'app/pages/exercise': [
    ...'check class code-file extent faults fitting glomers lab list moment scenario tasks terms threads types'
      .split(' ')
      .map((name) => `exercises/${name}`),
    'kernel/shared/input',
    'types:exercises/runs/editor-help',
    'nodes/own-code/shared/rules',
    'types:nodes/own-code/view',
  ],
  'app/state': ['types:exercises/*'],
  'app/state/actions': ['kernel/shared/input'],
  'drawing/layout': ['kernel/shared/input'],
  'app/diagram/request': ['types:nodes/caching/view'],
  'app/diagram/sketch': ['types:nodes/own-code/view'],
  'app/state/programs': ['nodes/own-code/shared/watchdog'],
  // Widgets know no system: only the data that all modules share.
  'drawing/widgets': ['types:nodes/serving/view'],
};

/** The layers of `app/`, from the lowest. A layer imports only from lower ones, so equal ones not from each other. */
export const APP_LAYERS: Readonly<Partial<Record<string, number>>> = {
  state: 1,
  charts: 2,
  diagram: 2,
  views: 3,
  features: 4,
  pages: 5,
};

/** The modules of `nodes/` that each module may import, in addition to `serving`, which is the base of all. */
export const MODULES: Readonly<Record<string, readonly string[]>> = {
  // A hash router can stand in front of caches.
  placement: ['caching'],
  // A registry shows the lists of the balancers that it feeds.
  discovery: ['balancing'],
  // The service behind an outbox gets its events from a queue.
  outbox: ['work-queue'],
  // Accepted orders wait in a queue.
  orders: ['work-queue'],
  // Schedulers compete for a lease, and launch runs to a queue.
  scheduling: ['leases', 'work-queue'],
  // Votes wait in a partitioned log.
  voting: ['partitioned-log'],
};

/** Layers that must give the same bits everywhere: no clock, no ambient random numbers, no approximate arithmetic. */
export const PURE = [
  'exercises',
  'challenges',
  'report',
  'builder',
  'kernel',
  'patterns',
  'nodes',
  'scenario',
  'labs',
  'run',
  'protocol',
];
