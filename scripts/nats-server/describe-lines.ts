import { describe } from 'vitest';
import type { Line } from './lines.ts';
import { testedLines } from './tested-lines.ts';

/** `describe.each` over the release lines that a test runs on: the newest and, in `npm run verify`, the given older ones. */
export function describeLines(...older: Line[]): (title: string, body: (line: Line) => void) => void {
  return (title, body) => {
    // The project `older-servers` chooses its tests by the line in their names.
    if (!title.includes('%s')) throw new Error(`The title "${title}" needs %s for the release line.`);
    for (const line of testedLines(...older)) describe(title.replace('%s', line), () => body(line));
  };
}
