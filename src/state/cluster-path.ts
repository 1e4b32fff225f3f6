/** The `/clusters/<id>/` in a document's path. Empty if it has none. */
export function clusterPrefix(pathname: string): string {
  return /\/clusters\/[^/]+\/(?=[^/]*$)/u.exec(pathname)?.[0] ?? '';
}
