/** The data of this module that views may read. This file has only types. */

/** Follows by how often their authors post and their readers look. */
export type FollowPlane = { name: 'follow-plane'; ask: null; picture: FollowPlanePicture };

export type FollowPlanePicture = {
  /** The title of the way that is in use. */
  way: string;
  /** Push costs less where looks × this number > posts. */
  pullCost: number;
  /** Both rates count the time in which the least active user posts once. */
  follows: readonly { posts: number; looks: number; isPushed: boolean }[];
};
