/** Multi-level caching: how entries move between the tiers, and how they age. Rules: `SPEC.md`. */
export {
  createLevel,
  forget,
  forgetAll,
  handOver,
  keep,
  look,
  outdate,
  resizeLevel,
  type Copy,
  type Leaver,
  type Level,
} from './level';
