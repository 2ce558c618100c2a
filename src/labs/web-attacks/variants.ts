import type { KnobValues } from '../../scenario/model/build';
import type { Opening } from '../../scenario/lab/types';
import type { ExpectedFailure, Variant, VariantFault, Variants } from '../../scenario/lab/variants';
import { cheatSheet, CSRF, INJECTION, situations, XSS } from './situations';

const LOST_TOKENS: ExpectedFailure = {
  of: ['honest-are-served'],
  after: ['shop'],
  why: 'The shop keeps its CSRF tokens in memory, so open forms fail once after a crash. An experiment shows that.',
};

export const NO_DEFENCES: KnobValues = {
  'shop.binds': false,
  'shop.output': 'raw',
  'shop.csp': 'off',
  'shop.sameSite': 'None',
  'shop.postOnly': false,
  'shop.checksOwner': false,
  'shop.limitsLogins': false,
};

/** Defences can be combined, and a variant has exactly these. */
function exactly(knobs: KnobValues): Pick<Variant, 'knobs' | 'when'> {
  return {
    knobs,
    when: {
      ...NO_DEFENCES,
      'edge.filters': false,
      'shop.validates': false,
      'shop.csrfTokens': false,
      ...knobs,
    },
  };
}

function diagramFor(client: string, other: string): Opening {
  return {
    cards: [client, other, 'edge', 'db', 'shop'],
    columns: [1, 3, 1],
    opened: [
      { id: client, apart: 100 },
      { id: 'shop', wide: 2.4 },
    ],
  };
}

export const attackerDiagram: Opening = diagramFor('attacker', 'users');
export const browserDiagram: Opening = diagramFor('users', 'attacker');

const postScripts: VariantFault = { button: 'Post scripts (XSS)', inputs: [XSS] };

/** A layer promises to stop one attack at most. */
function allBut(attack?: string): string[] {
  return ['injection', 'script', 'forgery'].flatMap((id) => (id === attack ? [] : `${id}-stopped`));
}

/** A filter judges text by its look, so it misses some attacks and rejects some users. */
const FILTER_LIMITS = [...allBut(), 'honest-are-served'];

export const parameterised: Variant = {
  id: 'parameterised-queries',
  title: 'Parameterised queries',
  summary: 'The database gets the input as a bound value, apart from the SQL, so it cannot change the query.',
  brief: 'Keeps input apart from the SQL.',
  chooseWhen: { says: 'any input reaches an SQL query', source: cheatSheet('SQL Injection Prevention') },
  waives: allBut('injection'),
  keywords: ['parameterized queries', 'bound parameters', 'prepared statements'],
  ...exactly({ 'shop.binds': true }),
  code: ['searchOrders', 'renderComment'],
};

export const validation: Variant = {
  id: 'input-validation',
  title: 'Input validation alone',
  summary: 'The shop rejects every input with a character that is not on its allowlist.',
  brief: 'Allows only listed characters.',
  chooseWhen: { says: 'formats are fixed, as an extra check', source: cheatSheet('Input Validation') },
  waives: FILTER_LIMITS,
  ...exactly({ 'shop.validates': true }),
  figure: { says: 'users rejected', metric: 'shop.honest.validation', stat: 'count', isCost: true },
  code: ['isValid'],
};

export const waf: Variant = {
  id: 'waf',
  title: 'WAF alone',
  summary:
    'A web application firewall in front of the shop blocks inputs that match the signature of a known attack.',
  brief: 'Blocks known attack patterns.',
  chooseWhen: { says: 'you cannot fix the code yet', source: cheatSheet('Virtual Patching') },
  waives: FILTER_LIMITS,
  keywords: ['web application firewall'],
  ...exactly({ 'edge.filters': true }),
  diagram: {
    cards: ['users', 'attacker', 'edge', 'shop', 'db'],
    columns: [2, 1, 2],
    opened: [{ id: 'edge' }],
  },
  code: ['looksLikeAttack'],
};

const sanitising: Variant = {
  id: 'sanitising',
  title: 'Sanitising',
  summary: 'The shop removes scripts from comments before readers get them, and keeps harmless HTML.',
  brief: 'Removes scripts from comments.',
  chooseWhen: {
    says: 'users must be able to write HTML',
    source: cheatSheet('Cross Site Scripting Prevention'),
  },
  exception: { kind: 'unmeasured', says: 'It removes scripts. Encode all other output.' },
  waives: allBut('script'),
  keywords: ['sanitizing', 'HTML sanitizer'],
  ...exactly({ 'shop.output': 'sanitised' }),
  diagram: browserDiagram,
  fault: postScripts,
  code: ['renderComment'],
};

export const csp: Variant = {
  id: 'csp',
  title: 'Content security policy',
  summary:
    'A header tells browsers to run only the shop’s own script files, so they block scripts in comments.',
  brief: 'Browsers block inline scripts.',
  chooseWhen: { says: 'you need a second layer against XSS', source: cheatSheet('Content Security Policy') },
  exception: { kind: 'unmeasured', says: 'Only a backup: the injected HTML stays.' },
  waives: allBut('script'),
  keywords: ['CSP'],
  ...exactly({ 'shop.csp': 'strict' }),
  diagram: browserDiagram,
  fault: postScripts,
  code: ['fateOf', 'renderComment'],
};

export const csrfToken: Variant = {
  id: 'csrf-token',
  title: 'CSRF token',
  summary: 'A payment must carry the secret token of its session, which pages of other sites cannot read.',
  brief: 'Forms carry a secret token.',
  chooseWhen: {
    says: 'a cookie authenticates your users',
    source: cheatSheet('Cross-Site Request Forgery Prevention'),
  },
  waives: allBut('forgery'),
  expectedFailures: [LOST_TOKENS],
  keywords: ['synchronizer token', 'anti-forgery token'],
  ...exactly({ 'shop.csrfTokens': true }),
  diagram: browserDiagram,
  fault: { button: 'Forge payments', inputs: [CSRF] },
  code: ['checkCsrfToken'],
};

export const variants: Variants = {
  title: 'Defence',
  question: 'Which layer stops which attack?',
  situations,
  otherTitle: 'Other defences',
  list: [
    {
      id: 'undefended',
      title: 'Undefended',
      summary:
        'The shop concatenates input into its SQL and HTML, and trusts every request with a session cookie.',
      brief: 'Trusts every input and cookie.',
      exception: { kind: 'baseline', says: 'Every attack succeeds.' },
      ...exactly({}),
      code: ['searchOrders', 'concatenateSql', 'renderComment'],
    },
    parameterised,
    validation,
    waf,
    sanitising,
    csp,
    csrfToken,
    {
      id: 'defence-in-depth',
      expectedFailures: [LOST_TOKENS],
      title: 'Bind, sanitise, CSP, token',
      summary: 'Parameterised queries, sanitising, a content security policy and CSRF tokens work together.',
      brief: 'Each attack meets its own layer.',
      chooseWhen: {
        says: 'you can fix the code: defence in depth',
        source: cheatSheet('Secure Product Design'),
      },
      usual: cheatSheet('Secure Product Design'),
      combines: [parameterised.id, sanitising.id, csp.id, csrfToken.id],
      keywords: ['defence in depth', 'defense in depth', 'layered security'],
      ...exactly({ ...parameterised.knobs, ...sanitising.knobs, ...csp.knobs, ...csrfToken.knobs }),
      fault: { button: 'Try three attacks', inputs: [INJECTION, XSS, CSRF] },
      code: ['searchOrders', 'renderComment', 'fateOf', 'checkCsrfToken'],
    },
  ],
  figure: {
    says: 'attacks not stopped',
    metric: '*.through',
    stat: 'count',
  },
};
