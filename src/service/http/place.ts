import type { IncomingMessage, ServerResponse } from 'node:http';
import { goneHeader } from '#domain/session/installation/served-clusters.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { HttpRefusal } from '#service/access/admission.ts';
import type { ServedCluster, ServedClusters } from '#service/served-cluster.ts';
import { targetOf } from './reply.ts';

/** What a request is for. */
export interface Place {
  readonly cluster: ServedCluster;
  /** Without the cluster's prefix. */
  readonly target: URL;
}

/** A request that has passed the check of its host. */
export interface HttpCall extends Place {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
}

/** Each cluster has all paths under `/clusters/<id>/`. The first has them under `/` as well. */
export function placeOf(request: IncomingMessage, clusters: ServedClusters): Result<Place, HttpRefusal> {
  const target = targetOf(request);
  if (target === undefined) return err({ status: 400, text: 'Invalid URL.' });
  const { id, rest } = splitPath(target.pathname);
  if (id === null) return ok({ cluster: clusters[0], target });
  const cluster = clusters.find((one) => one.id === id);
  if (cluster === undefined)
    return err({ status: 404, text: 'This service has no such cluster.', headers: { [goneHeader]: '1' } });
  target.pathname = rest;
  return ok({ cluster, target });
}

/** `id` is `null` for a path outside `/clusters/<id>/`. */
export function splitPath(path: string): { readonly id: string | null; readonly rest: string } {
  const [, id = null, rest = path] = /^\/clusters\/([^/]+)(\/.*)$/.exec(path) ?? [];
  return { id, rest };
}
