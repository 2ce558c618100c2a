import type { LabWords } from '../../scenario/types';

export const words: LabWords = {
  keywords: ['sql injection', 'xss', 'csrf', 'idor', 'waf', 'csp', 'samesite', 'stride', 'owasp', 'security',
    'parameterised query',
    'account lockout',],
  products: ['owasp', 'modsecurity', 'dompurify', 'cloudflare waf', 'aws waf', 'sqlmap', 'burp', 'helmet'],
  symptoms: [
    'we were hacked',
    'cross-site scripting',
    'cross-site request forgery',
    'sqli',
    'data breach',
    'data leak',
    'users can read the orders of others',
    'a script runs in the browser',
    'prepared statements',
    'sanitise input',
    'vulnerability',
    'cookies are stolen',
    'firewall',
    'pentest',
  ],
};
