import { join } from 'node:path';
import * as v from 'valibot';
import { readJsonFile } from '#service/state/json-file.ts';
import { replaceFile } from '#service/state/replace-file.ts';

/** Secrets are stored as their SHA-256 hashes. */
const storedWallSchema = v.object({
  id: v.pipe(v.string(), v.regex(/^\w+$/)),
  name: v.string(),
  /** The id of the only cluster that it opens. */
  cluster: v.string(),
  query: v.string(),
  createdBy: v.nullable(v.string()),
  createdAt: v.number(),
  lastContact: v.nullable(v.number()),
  /** A revoked wall is kept, so that its browser can be told why it is refused. */
  isRevoked: v.boolean(),
  /** The unused one-time address. `cookie`: what its code was last exchanged for, which no browser has sent yet. */
  address: v.nullable(v.object({ code: v.string(), issuedAt: v.number(), cookie: v.nullable(v.string()) })),
  /** What opens it as a cookie, the most recently used last. A standing token is also a code, any number of times. */
  keys: v.array(v.object({ hash: v.string(), isStanding: v.boolean() })),
});
export type StoredWall = v.InferOutput<typeof storedWallSchema>;

const pathOf = (stateFolder: string) => join(stateFolder, 'access', 'walls.json');

export async function readWalls(stateFolder: string, warn: (text: string) => void): Promise<readonly StoredWall[]> {
  const file = await readJsonFile(pathOf(stateFolder), v.object({ walls: v.array(storedWallSchema) }), warn);
  return file?.walls ?? [];
}

export function writeWalls(stateFolder: string, walls: readonly StoredWall[]): Promise<void> {
  return replaceFile(pathOf(stateFolder), `${JSON.stringify({ walls })}\n`);
}
