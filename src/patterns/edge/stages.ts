/** The checks of a gateway, and the orders in which it can make them. */

export type Stage = 'per-IP limit' | 'size' | 'authenticate' | 'per-user limit' | 'authorise' | 'route';

/** [ED5] The first stage that refuses a request decides its status. Later stages do not see the request. */
export const ORDERS = {
  // Cheap checks protect the costly one, and the limit by user counts a name that is proven.
  addressFirst: ['per-IP limit', 'size', 'authenticate', 'per-user limit', 'authorise', 'route'],
  // [ED6] Before authentication, the limit by user can only count the name that a request claims.
  nginx: ['route', 'size', 'per-IP limit', 'per-user limit', 'authenticate', 'authorise'],
  kong: ['route', 'authenticate', 'size', 'authorise', 'per-IP limit', 'per-user limit'],
} as const satisfies Readonly<Record<string, readonly Stage[]>>;

export type Order = keyof typeof ORDERS;
