/** What the front page loads when somebody searches. */
export { searchLabs } from '../search/search';
export { Found } from './found';
