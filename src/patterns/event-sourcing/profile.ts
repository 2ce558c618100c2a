/**
 * The profile of an account besides the money: a name and the number of followers. Both are missing until an event sets
 * them.
 */
import type { DomainEvent } from './events';
import { NEWEST_SCHEMA } from './upcasters';

export type Profile = {
  name?: string;
  followers?: number;
};

export type ProfileCommand =
  | { readonly kind: 'rename'; readonly name: string }
  | { readonly kind: 'follow' | 'unfollow' };

/** The event that a command causes. Null when a follower should leave and there is none. */
export function decideProfile(
  { followers = 0 }: Readonly<Profile>,
  command: ProfileCommand,
): DomainEvent | null {
  if (command.kind === 'rename')
    return { type: 'Renamed', schema: NEWEST_SCHEMA, data: { name: command.name } };
  if (command.kind === 'unfollow' && followers === 0) return null;
  return { type: command.kind === 'follow' ? 'Followed' : 'Unfollowed', schema: NEWEST_SCHEMA, data: {} };
}

/** The change of the number of followers by an event. */
export function followersChange({ type }: DomainEvent): number {
  return type === 'Followed' ? 1 : type === 'Unfollowed' ? -1 : 0;
}

/** Changes a profile according to an event. Events of other types change nothing. */
export function applyProfile(profile: Profile, event: DomainEvent): void {
  if (event.type === 'Renamed') profile.name = String(event.data.name);
  const change = followersChange(event);
  if (change !== 0) profile.followers = (profile.followers ?? 0) + change;
}
