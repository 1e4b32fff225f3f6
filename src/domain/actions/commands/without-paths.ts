/**
 * Strips host paths from reload errors, which should not expose them. A word that starts with a slash or a drive and
 * contains a directory is reduced to its last segment.
 */
export function withoutPaths(text: string): string {
  return text.replace(/(?<=^|[\s"'`(=[])(?:[A-Za-z]:)?[\\/](?:[^\s"'`()[\]\\/]*[\\/])+/g, '…/');
}
