import type { KnobValues } from '../../scenario/model/build';
import type { Opening } from '../../scenario/lab/types';
import type { Variant, VariantFault, Variants } from '../../scenario/lab/variants';

export const NO_DEFENCES: KnobValues = {
  'shop.binds': false,
  'shop.output': 'raw',
  'shop.csp': 'off',
  'shop.sameSite': 'None',
  'shop.postOnly': false,
  'shop.checksOwner': false,
  'shop.limitsLogins': false,
};

/** Defences can be combined, and a variant is one of them alone. */
function alone(knobs: KnobValues): Pick<Variant, 'knobs' | 'when'> {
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

const XSS: VariantFault = { button: 'Post scripts (XSS)', inputs: ['0s do attacker script'] };
const CSRF: VariantFault = { button: 'Forge payments', inputs: ['0s do attacker forgery'] };

export const parameterised: Variant = {
  id: 'parameterised-queries',
  title: 'Parameterised queries',
  summary: 'The database gets the input as a bound value, apart from the SQL, so it cannot change the query.',
  keywords: ['parameterized queries', 'bound parameters', 'prepared statements'],
  ...alone({ 'shop.binds': true }),
  code: ['searchOrders', 'renderComment'],
};

export const validation: Variant = {
  id: 'input-validation',
  title: 'Input validation',
  summary: 'The shop rejects every input with a character that is not on its allowlist.',
  ...alone({ 'shop.validates': true }),
  figure: { says: 'users rejected', metric: 'shop.honest.validation', stat: 'count', isCost: true },
  code: ['isValid'],
};

export const waf: Variant = {
  id: 'waf',
  title: 'WAF',
  summary:
    'A web application firewall in front of the shop blocks inputs that match the signature of a known attack.',
  keywords: ['web application firewall'],
  ...alone({ 'edge.filters': true }),
  diagram: {
    cards: ['users', 'attacker', 'edge', 'shop', 'db'],
    columns: [2, 1, 2],
    opened: [{ id: 'edge' }],
  },
  code: ['looksLikeAttack'],
};

export const csp: Variant = {
  id: 'csp',
  title: 'Content security policy',
  summary:
    'A header tells browsers to run only the shop’s own script files, so they block scripts in comments.',
  keywords: ['CSP'],
  ...alone({ 'shop.csp': 'strict' }),
  diagram: browserDiagram,
  fault: XSS,
  code: ['fateOf', 'renderComment'],
};

export const csrfToken: Variant = {
  id: 'csrf-token',
  title: 'CSRF token',
  summary: 'A payment must carry the secret token of its session, which pages of other sites cannot read.',
  keywords: ['synchronizer token', 'anti-forgery token'],
  ...alone({ 'shop.csrfTokens': true }),
  diagram: browserDiagram,
  fault: CSRF,
  code: ['checkCsrfToken'],
};

export const variants: Variants = {
  title: 'Defence',
  otherTitle: 'Other defences',
  list: [
    {
      id: 'undefended',
      title: 'Undefended',
      summary:
        'The shop concatenates input into its SQL and HTML, and trusts every request with a session cookie.',
      ...alone({}),
      code: ['searchOrders', 'concatenateSql', 'renderComment'],
    },
    parameterised,
    validation,
    waf,
    {
      id: 'sanitising',
      title: 'Sanitising',
      summary: 'The shop removes scripts from comments before readers get them, and keeps harmless HTML.',
      keywords: ['sanitizing', 'HTML sanitizer'],
      ...alone({ 'shop.output': 'sanitised' }),
      diagram: browserDiagram,
      fault: XSS,
      code: ['renderComment'],
    },
    csp,
    csrfToken,
  ],
  figure: {
    says: 'attacks not stopped',
    metric: '*.through',
    stat: 'count',
  },
  threats: [
    { title: 'SQL injection', inputs: ['0s do attacker injection'], metric: 'injection.through' },
    { title: 'XSS', inputs: XSS.inputs, metric: 'script.through' },
    { title: 'CSRF', inputs: CSRF.inputs, metric: 'forgery.through' },
  ],
};
