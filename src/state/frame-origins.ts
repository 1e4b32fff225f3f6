import type { ConfigFault } from '#domain/session/installation/config-fault.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { fetchConfig } from './installation.ts';

/**
 * The origins that may be this page's host, from `config.json`. The service publishes that one setting under the same
 * name. Fails if the file cannot be read, or the setting has an error.
 */
export async function readFrameOrigins(): Promise<Result<readonly string[], ConfigFault>> {
  const { config, faults } = await fetchConfig();
  const fault = faults.find((one) => !('field' in one) || ('part' in one && one.part === 'embed'));
  return fault === undefined ? ok(config.embed.origins) : err(fault);
}
