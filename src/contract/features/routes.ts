import { nameOfEntry } from '#domain/buckets/object-entry.ts';
import type { DownloadSource } from '#domain/account/querying-page.ts';
import type { OperationKind } from '#domain/actions/audit/operation.ts';
import { ofAccount, ofCluster, type AccessRule } from '#contract/access.ts';
import type { AuditRule } from '#contract/audit-rule.ts';
import { transferAccess } from '#contract/job-rights.ts';

export interface AuditedWallChange {
  readonly kind: Extract<OperationKind, `wall${string}`>;
  readonly wall: { readonly id: string; readonly name: string };
}

const route = <Args = null>(access: AccessRule, audit: AuditRule<Args, null>) => ({ access, audit });

/** What the service does over HTTP. */
export const routesContract = {
  listClusters: route(ofCluster('viewer', 'read'), 'readsOnly'),
  webhookStatus: route(ofCluster('viewer', 'read'), 'readsOnly'),
  metrics: route(ofCluster('viewer', 'read'), 'readsOnly'),
  testWebhook: route(ofCluster('operator'), { entry: () => ({ kind: 'webhookTest' }) }),
  /** The entry is for a browser that fetches the file that a job has made. */
  transferFiles: route<DownloadSource>(transferAccess, {
    entry: ({ stream, entry }) =>
      entry === null
        ? { kind: 'backupDownload', stream }
        : { kind: 'objectDownload', stream, item: nameOfEntry(entry) },
  }),
  /** With the id, because a wall's name can change and need not be unique. */
  manageWalls: route<AuditedWallChange>(ofCluster('administrator'), {
    entry: ({ kind, wall }) => ({ kind, name: `${wall.name} (${wall.id})` }),
  }),
  issueFrameTokens: route(ofAccount('administrator'), 'printed'),
};
