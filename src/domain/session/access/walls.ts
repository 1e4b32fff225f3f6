import * as v from 'valibot';
import type { DurationMs } from '#domain/base/time.ts';

export const wallLimits = { walls: 100, nameLength: 60 } as const;
/** How long a wall's one-time address waits for its browser. */
export const wallCodeLifetime: DurationMs = 7 * 24 * 3_600_000;
/** The wall of `--wall-code-file`. Its id is fixed, so that its address is known before the service starts. */
export const provisionedWall = 'provisioned';

/** What an administrator says about a wall. */
export const wallDraftSchema = v.object({
  name: v.pipe(v.string(), v.trim(), v.nonEmpty(), v.maxLength(wallLimits.nameLength)),
  /** Its settings as they stand in its address. Only pages read them. */
  query: v.pipe(v.string(), v.maxLength(400), v.regex(/^(?:(?!wall=)[a-z]+=[\w,./%+-]+(?:&(?!$)|$))*$/)),
});
export type WallDraft = v.InferOutput<typeof wallDraftSchema>;

/** A wall in the service's list. Times are by the service's clock. */
export const listedWallSchema = v.object({
  id: v.string(),
  name: v.string(),
  query: v.string(),
  /** Tells its cluster from the service's others. `null`: there are none. */
  cluster: v.nullable(v.string()),
  /** The URL of its `wall.html`. `null`: the service no longer has its cluster. */
  document: v.nullable(v.string()),
  /** `null` for the provisioned wall. */
  createdBy: v.nullable(v.string()),
  createdAt: v.number(),
  /** `null`: it was never opened. */
  lastContact: v.nullable(v.number()),
  /** How many pages show it now. */
  connections: v.number(),
});
export type ListedWall = v.InferOutput<typeof listedWallSchema>;

/** The response to a change. `code`: a new secret, which the service cannot tell again. */
export const changedWallSchema = v.object({ wall: listedWallSchema, code: v.nullable(v.string()) });
export type ChangedWall = v.InferOutput<typeof changedWallSchema>;

/** The code goes in the fragment, which browsers send neither to servers nor to proxies. */
export function wallAddress(document: string, id: string | null, query: string, code: string | null = null): string {
  const search = [id === null ? '' : `wall=${id}`, query].filter((part) => part !== '').join('&');
  return `${document}${search === '' ? '' : `?${search}`}${code === null ? '' : `#code=${code}`}`;
}
