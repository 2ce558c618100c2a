/** Refreshes cache entries without a stampede of identical requests to the database. Rules: `SPEC.md`. */
export {
  createRefresh,
  factsOf,
  lifeOf,
  loaderOf,
  type CopyFacts,
  type Loader,
  type RefreshRules,
  type RefreshState,
} from './freshness';
export { isLocked, lock, unlock } from './locks';
export { board, land, type Flights } from './single-flight';
