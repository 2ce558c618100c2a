/** The products of a shop, and their form in each version of the API. */
import type { Shared } from '../../../kernel/index';
import type { JsonObject } from '../../../patterns/http-api/index';

export const MOST_PRODUCTS = 2000;

export type Product = Shared & {
  readonly id: number;
  /** In the form of the newest version. */
  readonly fields: JsonObject;
  /** From 1. It grows with each change of the fields. */
  readonly revision: number;
  /** The number of its last change among all changes of the shop. */
  readonly changed: number;
  readonly createdAtUs: number;
};

export type Shop = { products: Map<number, Product>; lastId: number; changes: number };

const NAMES = ['Lamp', 'Rake', 'Kite'];
const CATEGORIES = ['home', 'garden', 'toys'];
/** So many products are created on one day. */
const EACH_DAY = 7;

/** The keys by which the list can be sorted. */
export const KEYS = {
  id: ({ id }: Product) => id,
  changed: ({ changed }: Product) => changed,
  day: ({ id }: Product) => Math.ceil(id / EACH_DAY),
};

export function createShop(products: number): Shop {
  const shop: Shop = { products: new Map(), lastId: 0, changes: 0 };
  for (let id = 1; id <= products; id++)
    add(shop, { name: `${NAMES[id % 3]} ${id}`, category: CATEGORIES[id % 3], stock: 0 }, 0);
  return shop;
}

export function add(shop: Shop, fields: JsonObject, createdAtUs: number): Product {
  const id = ++shop.lastId;
  const product: Product = { $shared: true, id, fields, revision: 1, changed: ++shop.changes, createdAtUs };
  shop.products.set(id, product);
  return product;
}

export function change(shop: Shop, before: Product, fields: JsonObject): Product {
  const product = { ...before, fields, revision: before.revision + 1, changed: ++shop.changes };
  shop.products.set(product.id, product);
  return product;
}

/** Version 2 has renamed one field. */
export function nameField(version: number): string {
  return version === 1 ? 'title' : 'name';
}

/** Exchanges the two names for version 1. That leads from its form to the newest, and back. */
export function translate(fields: JsonObject, version: number): JsonObject {
  if (version !== 1) return fields;
  const other = (name: string): string => (name === 'name' ? 'title' : name === 'title' ? 'name' : name);
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [other(name), value]));
}

/** Each version has its own form, and so its own tags. */
export function tagOf({ revision }: Product, version: number): string {
  return `"v${version}-${revision}"`;
}
