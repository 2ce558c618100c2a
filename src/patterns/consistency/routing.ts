/** How a model is enforced: by the choice of the replica, or by a token. */
import type { Model } from './models';

type Means = 'token' | 'sticky' | 'primary';

/** Tells whether the model gives guarantees to each session separately. These can be implemented in several ways. */
export function isSessionModel(model: Model): boolean {
  return model !== 'eventual' && model !== 'bounded' && model !== 'sequential' && model !== 'linearizable';
}

export function sendsToken(model: Model, means: Means): boolean {
  return model === 'sequential' || (isSessionModel(model) && means === 'token');
}

/**
 * Tells whether only the primary may serve an operation. Such an operation fails while the primary is unreachable.
 * @shown checks whether its {operation} must go to the primary
 */
// prettier-ignore
export function needsPrimary(
  model: Model, means: Means, operation: 'read' | 'write',
): boolean {
  // One replica serves everything, so a read sees every write that
  // has finished, whoever made it.
  if (model === 'linearizable') return true;

  // One replica orders the writes, and reads may lag behind.
  if (model === 'sequential') return operation === 'write';

  // A session that uses only the primary needs no token.
  return isSessionModel(model) && means === 'primary';
}
