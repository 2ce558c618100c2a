/** Authorisation: decides each request from the user's role, the device and the risk. Rules [AC1] … in `SPEC.md`. */
import { isSafe, segmentsOf, type HttpRequest } from '../edge/http';

/** The rights of each role. A star stands for any resource or any action. */
const RIGHTS = {
  reader: ['posts:read'],
  editor: ['posts:*'],
  admin: ['*:*'],
} as const;

export type Role = keyof typeof RIGHTS;

/** [AC1] */
export function roleOf(user: string): Role {
  return user === 'cleo' ? 'admin' : user === 'ann' ? 'editor' : 'reader';
}

/** [AC2] The permission that a request needs: `posts:read`. */
export function permissionOf(request: Pick<HttpRequest, 'method' | 'target'>): string {
  const action = isSafe(request.method) ? 'read' : request.method === 'DELETE' ? 'delete' : 'write';
  // A colon in a path must not look like the end of the resource.
  return `${segmentsOf(request)[0].replaceAll(':', '%3A')}:${action}`;
}

/** [AC3] */
export function grants(role: Role, permission: string): boolean {
  const wanted = permission.split(':');
  return RIGHTS[role].some((right) =>
    right.split(':').every((part, i) => part === '*' || part === wanted[i]),
  );
}

/** What a gateway asks about a request. */
export type Access = {
  readonly user: string;
  readonly permission: string;
  /** The device has shown a certificate of the company. */
  readonly isManaged: boolean;
};

export type AccessVerdict = 'allowed' | 'highRisk' | 'noRight' | 'unknownDevice';

/** [AC4] */
export function decide({ user, permission, isManaged }: Access, isRisky: boolean): AccessVerdict {
  if (isRisky) return 'highRisk';
  if (!grants(roleOf(user), permission)) return 'noRight';
  return isManaged || permission.endsWith(':read') ? 'allowed' : 'unknownDevice';
}
