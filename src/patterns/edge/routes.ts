/** Which service gets a request, and whether the request fits it. */
import { utf8 } from '../../kernel/shared/hash';
import { headerOf, segmentsOf, type HttpMethod, type HttpRequest } from './http';

export const READING: readonly HttpMethod[] = ['GET', 'HEAD'];

/** [ED7] The route whose name is the whole first segment of the path; null for none. */
export function routeOf(routes: readonly string[], request: HttpRequest): string | null {
  if (routes.length === 0) return null;
  const [first] = segmentsOf(request);
  return routes.includes(first) ? first : null;
}

/** [ED8] Under a personal route, the second segment names the owner. Without it a user means their own data. */
export function isOwnPath(request: HttpRequest, user: string): boolean {
  const [, owner = ''] = segmentsOf(request);
  return owner === '' || owner === user;
}

/** [ED9] The announced size counts too, so that a large body is refused before it is read. */
export function bodyBytesOf(request: HttpRequest): number {
  return Math.max(Number(headerOf(request, 'Content-Length')) || 0, utf8(request.body).length);
}
