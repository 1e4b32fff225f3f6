import type { IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import type { AuditedWallChange } from '#contract/features/routes.ts';
import type { Person } from '#domain/session/access/roles.ts';
import {
  provisionedWall,
  wallDraftSchema,
  wallLimits,
  type ChangedWall,
  type ListedWall,
  type WallDraft,
} from '#domain/session/access/walls.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { HttpRefusal } from '#service/access/admission.ts';
import type { HttpCall } from '#service/http/place.ts';
import { refuse, sendJson } from '#service/http/reply.ts';
import type { RouteDeps } from '#service/http/routes.ts';
import { parseJson } from '#service/state/json-file.ts';
import type { StoredWall } from './wall-file.ts';
import { sessionOfWall } from './wall-way.ts';

type Change = Result<AuditedWallChange & { readonly wall: StoredWall; readonly code: string | null }, HttpRefusal>;

const maxDraftBytes = 2048;

const noSuchRequest: HttpRefusal = { status: 405, text: 'There is no such request about walls.' };
const noSuchWall: HttpRefusal = { status: 404, text: 'There is no such wall.' };
const tooMany: HttpRefusal = { status: 409, text: `A service has at most ${String(wallLimits.walls)} walls.` };
const notSaved: HttpRefusal = { status: 507, text: 'The change applies, but it could not be saved.' };
const invalidDraft: HttpRefusal = {
  status: 400,
  text: `A wall needs a "name" of up to ${String(wallLimits.nameLength)} characters, and its settings as a "query".`,
};

/** Lists and changes the walls, for a person who may. A new wall shows the cluster under whose path it is created. */
export async function serveWalls(deps: RouteDeps, call: HttpCall, person: Person): Promise<void> {
  const { request, response, target } = call;
  const own = await deps.gate.clustersOf(call, deps.clusters, 'manageWalls');
  // The walls of a cluster that is gone are left to those who manage all.
  const isOwn = (wall: StoredWall) => own.length === deps.clusters.length || own.some(({ id }) => id === wall.cluster);
  if (request.method === 'GET' && target.pathname === '/walls') {
    const list = deps.walls
      .list()
      .filter(isOwn)
      .map((wall) => listed(deps, wall));
    sendJson(response, list);
    return;
  }
  const changed = await change(deps, call, person, isOwn);
  if (!changed.ok) {
    refuse(response, changed.error);
    return;
  }
  const shown = deps.clusters.find(({ id }) => id === changed.value.wall.cluster) ?? call.cluster;
  void shown.calls.auditWall(person, changed.value);
  if (await deps.walls.save())
    sendJson(response, { wall: listed(deps, changed.value.wall), code: changed.value.code } satisfies ChangedWall);
  else refuse(response, notSaved);
}

async function change(
  { walls, sockets }: RouteDeps,
  call: HttpCall,
  person: Person,
  isOwn: (wall: StoredWall) => boolean,
): Promise<Change> {
  const { request, target, cluster } = call;
  const [, id, part = ''] = /^\/walls\/([^/]*)(.*)$/.exec(target.pathname) ?? [];
  const draft = await readDraft(request);
  if (id === undefined) {
    if (request.method !== 'POST') return err(noSuchRequest);
    if (draft === null) return err(invalidDraft);
    const wall = walls.create(draft, cluster.id, person.name);
    return wall === null ? err(tooMany) : ok({ kind: 'wallCreate', wall, code: walls.issueCode(wall) });
  }
  const wall = walls.find(id);
  if (wall === undefined || !isOwn(wall)) return err(noSuchWall);
  const asked = `${request.method ?? ''}${part}`;
  // Also a second time, because the first may not have been saved, or its response was lost.
  if (asked === 'DELETE') {
    walls.revoke(wall);
    sockets.closeAllOf(sessionOfWall(id));
    return ok({ kind: 'wallRevoke', wall, code: null });
  }
  if (wall.isRevoked) return err(noSuchWall);
  // Its only secret is the one in its file.
  if (id === provisionedWall) return err(noSuchRequest);
  if (asked === 'POST/address') return ok({ kind: 'wallAddress', wall, code: walls.issueCode(wall) });
  if (asked === 'POST/token') return ok({ kind: 'wallToken', wall, code: walls.issueToken(wall) });
  if (asked !== 'PUT') return err(noSuchRequest);
  if (draft === null) return err(invalidDraft);
  walls.edit(wall, draft);
  return ok({ kind: 'wallEdit', wall, code: null });
}

async function readDraft(request: IncomingMessage): Promise<WallDraft | null> {
  const fits = Number(request.headers['content-length']) <= maxDraftBytes;
  return fits ? parseJson(await text(request), wallDraftSchema) : null;
}

function listed({ gate, sockets, clusters }: RouteDeps, wall: StoredWall): ListedWall {
  const { id, name, query, cluster, createdBy, createdAt, lastContact } = wall;
  const served = clusters.find((one) => one.id === cluster);
  return {
    id,
    name,
    query,
    createdBy,
    createdAt,
    lastContact,
    cluster: served === undefined ? cluster : served.label,
    document: served === undefined ? null : `${gate.site.url}/clusters/${cluster}/wall.html`,
    connections: sockets.countOf(sessionOfWall(id)),
  };
}
