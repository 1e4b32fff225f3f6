/**
 * All that passes between the service, which has the port and the people, and one of its clusters. It is plain data on a
 * message port, so that the cluster can have a thread of its own.
 */
import { createBirpc, type BirpcReturn } from 'birpc';
import type { AuditedWallChange } from '#contract/features/routes.ts';
import type { Person } from '#domain/session/access/roles.ts';
import type { WebhookStatus } from '#domain/session/installation/webhook-status.ts';
import type { Result } from '#lib/result.ts';
import type { ClusterApi } from '#service/api/cluster-api.ts';
import type { StartFailure } from '#service/failure.ts';
import type { FileCalls } from '#service/files/file-calls.ts';
import type { OtherClusters, SiteCall } from '#service/handovers/other-sites.ts';
import type { MessageKind } from '#service/http/page-line.ts';
import type { Metric } from '#service/metrics/metrics.ts';
import type { LockedFolder } from '#service/state/state-folder.ts';
import type { Terminal } from '#service/terminal.ts';
import type { ListedState } from './cluster-list.ts';

export interface ClusterCalls extends FileCalls {
  /** Resolves after the first attempt to sign in. `url` is where the service listens. */
  readonly start: (url: string) => Promise<Result<null, StartFailure>>;
  /** Saves the state, whether started or not. */
  readonly stop: () => Promise<void>;
  readonly openPage: (page: number, person: Person, build: string | null) => void;
  readonly fromPage: (page: number, data: unknown) => void;
  readonly endPage: (page: number) => void;
  readonly api: ClusterApi['respond'];
  readonly metrics: () => readonly Metric[];
  readonly webhookStatus: () => WebhookStatus | null;
  readonly testWebhook: (person: Person) => Promise<void>;
  readonly auditWall: (person: Person, change: AuditedWallChange) => void;
  /** For a handover in another cluster. `null`: this one is not connected, or is read-only. */
  readonly site: (call: SiteCall) => Promise<unknown>;
}

export interface ServiceCalls extends Terminal {
  readonly toPage: (page: number, data: string | Uint8Array, kind: MessageKind) => void;
  readonly closePage: (page: number, code: number, reason: string) => void;
  /** The service lists its clusters from these reports, and so never waits for a busy one. */
  readonly report: (state: ListedState) => void;
  readonly requireLock: LockedFolder['requireLock'];
  readonly diskFault: LockedFolder['fault'];
  readonly noteDiskFault: LockedFolder['noteFault'];
  readonly otherClustersOf: OtherClusters['allowedTo'];
  readonly callOtherCluster: OtherClusters['call'];
}

/** The calls as the other side makes them: each returns a promise. */
export type Remote<Calls extends object> = Pick<BirpcReturn<Calls>, keyof Calls>;

/** What a `MessagePort` and a `Worker` have in common. */
interface Port {
  postMessage(message: unknown, transfer: ArrayBuffer[]): void;
  on(event: 'message', receive: (message: unknown) => void): unknown;
}

const movables = new WeakMap<object, ArrayBuffer>();

/** A call that has these bytes as an argument moves their buffer to the other side, instead of a copy. */
export function movable(bytes: Uint8Array<ArrayBuffer>): Uint8Array {
  movables.set(bytes, bytes.buffer);
  return bytes;
}

/** Calls arrive in order. Those from the other side wait for `own`. */
export function linkOver<Other extends object>(port: Port, own: () => object): Remote<Other> {
  return createBirpc<Other>(
    {},
    {
      post: (message: { readonly a?: readonly object[] }) =>
        port.postMessage(message, message.a?.flatMap((argument) => movables.get(argument) ?? []) ?? []),
      on: (receive) => void port.on('message', receive),
      // oxlint-disable-next-line typescript/consistent-type-assertions -- both sides take the names from this file
      resolver: async (name) => ((await Promise.resolve(own())) as Record<string, () => unknown>)[name],
      timeout: -1,
    },
  );
}
