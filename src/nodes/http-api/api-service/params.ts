import { choice, int, onOff, real, ref, type ParamsOf } from '../../../kernel/index';
import { MOST_PRODUCTS } from './shop';

export const apiParams = {
  database: ref({
    title: 'Database',
    help: 'The node that must answer before a product is read or changed.',
  }),
  timeoutMs: real({
    title: 'Database timeout',
    help: 'After this time without an answer of the database, the request fails.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 300,
    logScale: true,
  }),
  products: int({
    title: 'Products',
    help: 'Number of products at the start.',
    unit: 'products',
    min: 0,
    max: MOST_PRODUCTS,
    default: 100,
    high: 'the shop has no room for more.',
    logScale: true,
    restarts: true,
  }),
  errors: choice({
    title: 'Form of errors',
    help: 'How a response says that something went wrong.',
    options: [
      { value: 'problem', title: 'problem details', help: 'an error status, and a body as in RFC 9457' },
      { value: 'envelope', title: 'envelope', help: 'an error status, and success: false in the body' },
      { value: 'always200', title: '200 for failures', help: 'a mistake: only the body says success: false' },
    ],
    default: 'problem',
  }),
  paging: choice({
    title: 'Paging',
    help: 'How the link to the next page says where that page begins.',
    options: [
      { value: 'cursor', title: 'by cursor', help: 'after the last product of this page' },
      {
        value: 'offset',
        title: 'by offset',
        help: 'after so many products; inserts and deletions shift the pages',
      },
    ],
    default: 'cursor',
  }),
  order: choice({
    title: 'Order of the list',
    help: 'The key by which the list is sorted, the newest first. A cursor holds this key.',
    options: [
      { value: 'id', title: 'by id', help: 'unique, and never changes' },
      {
        value: 'changed',
        title: 'by time of change',
        help: 'a mistake: a changed product jumps over the cursor',
      },
      { value: 'day', title: 'by day of creation', help: 'a mistake: several products have the same key' },
    ],
    default: 'id',
  }),
  maxAgeSec: int({
    title: 'Cache lifetime',
    help: 'The max-age of a product. For so long a client uses its copy without asking.',
    unit: 's',
    min: 0,
    max: 3600,
    default: 1,
    low: 'with 0, clients ask every time.',
    high: 'clients would not see a change for hours.',
  }),
  demandsMatch: onOff({
    title: 'Demand If-Match',
    help: 'A PUT or PATCH without If-Match gets 428.',
    default: false,
  }),
  retiresV1: onOff({ title: 'Retire version 1', help: 'Requests for version 1 get 410.', default: false }),
  hasMoved: onOff({
    title: 'Move the addresses',
    help: 'The products are under /articles. Their old addresses get 404.',
    default: false,
  }),
};

export type ApiParams = ParamsOf<typeof apiParams>;
