/** Words for the keys and values of the labs about caches, the most popular key first. */

export const PAGES = ['home', 'cart', 'shoes', 'deals', 'login', 'search', 'help', 'news'];

export const GOODS = [
  'shoes',
  'hats',
  'bags',
  'socks',
  'belts',
  'coats',
  'maps',
  'pens',
  'lamps',
  'rugs',
  'tents',
  'bikes',
];

/** All whole prices from $10 to $98, mixed. */
export const PRICES = Array.from({ length: 89 }, (_, i) => `$${10 + ((30 + i * 37) % 89)}`);
