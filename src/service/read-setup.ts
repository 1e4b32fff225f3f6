import { err, ok, type Result } from '#lib/result.ts';
import { readAccess, type AccessSetup } from './access/access-setup.ts';
import { readClusters, type ClusterSetups } from './clusters/read-clusters.ts';
import type { StateLocation } from './clusters/service-state.ts';
import type { CommandLine, ServiceFlags } from './command-line.ts';
import type { StartFailure } from './failure.ts';
import { newContentTotal, type ContentTotal } from './guard/content-ledger.ts';
import { readPages } from './http/pages.ts';
import { stateLocation } from './open-address.ts';
import { readStandingCode } from './settings.ts';
import type { Terminal } from './terminal.ts';
import { readWebhookSetup, type WebhookSetup } from './webhook/setup.ts';

/** Everything that the command line names, read and checked. */
export interface ServiceSetup extends Pick<Program, 'build' | 'script'> {
  readonly flags: ServiceFlags;
  readonly clusters: ClusterSetups;
  readonly access: AccessSetup;
  readonly standingCode: string | null;
  readonly metricsToken: string | null;
  /** Of the provisioned wall. */
  readonly wallCode: string | null;
  readonly webhook: WebhookSetup | null;
  readonly pages: ReadonlyMap<string, Buffer>;
  readonly state: StateLocation;
  readonly port: number;
  readonly contentTotal: ContentTotal;
}

/** What the installed program is made of. */
export interface Program {
  readonly build: string;
  readonly pagesFolder: string;
  /** The built program, which threads are started from. Without it, all clusters run in the calling thread. */
  readonly script?: URL | undefined;
}

/** Changes nothing, so bad input leaves no state folder behind. */
export function readSetup(
  { flags, port }: Omit<CommandLine, 'logFormat'>,
  env: NodeJS.ProcessEnv,
  { build, pagesFolder, script }: Program,
  terminal: Terminal,
): Result<ServiceSetup, StartFailure> {
  const clusters = readClusters(flags, env, terminal);
  if (!clusters.ok) return clusters;
  const labels = clusters.value.map(({ label }) => label);
  const access = readAccess(flags, env, labels, terminal);
  if (!access.ok) return access;
  const standingCode = readStandingCode(flags['code-file']);
  if (!standingCode.ok) return standingCode;
  const metricsToken = readStandingCode(flags['metrics-token-file'], '--metrics-token-file');
  if (!metricsToken.ok) return metricsToken;
  if (metricsToken.value !== null && metricsToken.value === standingCode.value)
    return err({
      problem: 'The token for metrics is also the code that signs in to the console.',
      next: 'Create another with "openssl rand -hex 24".',
    });
  const wallCode = readStandingCode(flags['wall-code-file'], '--wall-code-file');
  if (!wallCode.ok) return wallCode;
  if (wallCode.value !== null && [standingCode.value, metricsToken.value].includes(wallCode.value))
    return err({
      problem: 'The code for the wall also opens the console or the metrics.',
      next: 'Create another with "openssl rand -hex 24".',
    });
  const webhook = readWebhookSetup(flags, env);
  if (!webhook.ok) return webhook;
  const pages = readPages(flags.pages ?? pagesFolder, build);
  if (!pages.ok) return pages;
  return ok({
    build,
    script,
    flags,
    clusters: clusters.value,
    access: access.value,
    standingCode: standingCode.value,
    metricsToken: metricsToken.value,
    wallCode: wallCode.value,
    webhook: webhook.value,
    pages: pages.value,
    state: stateLocation(flags, env),
    port,
    contentTotal: newContentTotal(),
  });
}
