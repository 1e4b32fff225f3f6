import { useQuery } from '@tanstack/react-query';
import * as v from 'valibot';
import type { DurationMs } from '#domain/base/time.ts';
import {
  changedWallSchema,
  listedWallSchema,
  type ChangedWall,
  type ListedWall,
  type WallDraft,
} from '#domain/session/access/walls.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { queries } from '#state/engine/queries.ts';
import { useEngineState } from '#state/engine/use-engine-state.ts';
import { askService } from './service-request.ts';

const every: DurationMs = 2000;
const timeout: DurationMs = 5000;
const queryKey = ['walls'];

/** `noResponse`: the outcome of a change is unknown. `notSaved`: it applies until the service stops. */
export type WallsFailure = 'noResponse' | 'notAllowed' | 'gone' | 'tooMany' | 'notSaved' | 'refused';

const failures: Readonly<Record<number, WallsFailure>> = {
  401: 'notAllowed',
  403: 'notAllowed',
  404: 'gone',
  409: 'tooMany',
  507: 'notSaved',
};

export interface WallList {
  /** As last reported. `null` until then. */
  readonly walls: readonly ListedWall[] | null;
  /** The service is not responding. */
  readonly isStale: boolean;
}

/** The service's walls. Polled while shown, which costs the cluster nothing. */
export function useWalls(): WallList {
  const queryFn = async () => {
    const list = await request('GET', 'walls', v.array(listedWallSchema));
    if (!list.ok) throw new Error(list.error);
    return list.value;
  };
  const { data, isError } = useQuery({ queryKey, queryFn, refetchInterval: every }, queries);
  const { health } = useEngineState();
  return { walls: data ?? null, isStale: isError || health === 'silent' };
}

export type WallChange = Promise<Result<ChangedWall, WallsFailure>>;

export const wallChanges = {
  /** With the code of its first address. */
  create: (draft: WallDraft) => change('POST', 'walls', draft),
  edit: (id: string, draft: WallDraft) => change('PUT', `walls/${id}`, draft),
  newAddress: (id: string) => change('POST', `walls/${id}/address`),
  newToken: (id: string) => change('POST', `walls/${id}/token`),
  revoke: (id: string) => change('DELETE', `walls/${id}`),
};

async function change(method: string, path: string, draft?: WallDraft): WallChange {
  const changed = await request(method, path, changedWallSchema, draft);
  void queries.invalidateQueries({ queryKey });
  return changed;
}

async function request<T>(
  method: string,
  path: string,
  schema: v.GenericSchema<unknown, T>,
  draft?: WallDraft,
): Promise<Result<T, WallsFailure>> {
  const body = draft === undefined ? null : JSON.stringify(draft);
  try {
    const reply = await askService(path, { method, body, signal: AbortSignal.timeout(timeout) });
    if (reply.ok) return ok(v.parse(schema, await reply.json()));
    return err(failures[reply.status] ?? (reply.status < 500 ? 'refused' : 'noResponse'));
  } catch {
    return err('noResponse');
  }
}
