import { readFileSync } from 'node:fs';
import type { InstallationSettings } from '#contract/features/sign-in.ts';
import {
  defaults,
  faultsThatMayHideAudit,
  readConfig,
  type InstallationConfig,
} from '#domain/session/installation/config.ts';
import type { ConfigFault } from '#domain/session/installation/config-fault.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { unicodeText } from '#lib/unicode-text.ts';
import { manualFile } from './manual.ts';
import { notUnicode, type StartFailure } from './failure.ts';

/** A shorter code could be guessed. */
const minCodeLength = 22;

const originsRule =
  'Write "embed": { "origins": ["https://cloud.example.com"] }. Each origin is exact and in lower case, with no ' +
  'wildcard, path, final "/" or default port. Plain http is only for localhost and 127.0.0.1.';

/** What the service takes from a cluster's `config.json`. */
export interface ClusterConfig {
  readonly settings: InstallationSettings;
  readonly frameOrigins: readonly string[];
  readonly labels?: InstallationConfig['labels'] | undefined;
}

/** Reads `config.json`. A file with errors is refused, because it may require an audit record. */
export function readSettings(
  file: string | undefined,
  warn: (text: string) => void,
): Result<ClusterConfig, StartFailure> {
  if (file === undefined) return ok({ settings: { accountPrefix: defaults.accountPrefix }, frameOrigins: [] });
  const config = readConfigFile(file, warn);
  if (!config.ok) return config;
  const { accountPrefix, audit, thresholds, pollBudget, embed, streaming, labels } = config.value;
  if (streaming.length > 0) warn(`${file}: "streaming" is only for page-only mode. Use --streaming-context.`);
  return ok({ settings: { accountPrefix, audit, thresholds, pollBudget }, frameOrigins: embed.origins, labels });
}

export function readConfigFile(file: string, warn: (text: string) => void): Result<InstallationConfig, StartFailure> {
  const bytes = read(file, '--config');
  if (!bytes.ok) return bytes;
  const parsed = readConfig(bytes.value);
  const faults = faultsThatMayHideAudit(parsed);
  if (faults.length > 0)
    return err({
      problem: `${file} is invalid: ${faults.map(describe).join('; ')}.`,
      next: faults.some((fault) => 'part' in fault && fault.part === 'embed')
        ? originsRule
        : `Correct it. The settings are listed in ${manualFile('config')}`,
    });
  for (const fault of parsed.faults) warn(`${file}: ${describe(fault)}.`);
  return ok(parsed.config);
}

/** Reads a code that works any number of times: that of an address, or the token for metrics. `null` without a file. */
export function readStandingCode(file: string | undefined, flag = '--code-file'): Result<string | null, StartFailure> {
  if (file === undefined) return ok(null);
  const bytes = read(file, flag);
  if (!bytes.ok) return bytes;
  const code = unicodeText(bytes.value)?.trim();
  if (code === undefined) return err(notUnicode(`The file ${file}`));
  if (code.length >= minCodeLength && /^[\w-]{0,256}$/.test(code)) return ok(code);
  return err({
    problem: `The code in ${file} must be ${String(minCodeLength)} to 256 letters, digits, "-" or "_".`,
    next: 'Create one with "openssl rand -hex 24".',
  });
}

function read(file: string, flag: string): Result<Uint8Array, StartFailure> {
  try {
    return ok(readFileSync(file));
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return err({ problem: `Cannot read ${file} (${reason}).`, next: `Check the path after ${flag}.` });
  }
}

function describe(fault: ConfigFault): string {
  switch (fault.kind) {
    case 'empty':
      return 'it is empty';
    case 'notUnicode':
      return 'it is neither UTF-8 nor UTF-16 with a byte order mark';
    case 'comment':
      return `line ${String(fault.line)} has a comment`;
    case 'trailingComma':
      return `line ${String(fault.line)} has a trailing comma`;
    case 'noJson':
      return `it is not JSON (${fault.detail})`;
    case 'wrong':
      return `"${fault.field}" has a wrong value`;
    case 'missing':
      return `"${fault.field}" is missing`;
    case 'unknown':
      return `"${fault.field}" is ignored`;
    case 'maybeAudit':
      return `"${fault.field}" is unknown and may be a misspelt "audit"`;
    case 'noObject':
    case 'page':
    case 'status':
    case 'late':
    case 'unreachable':
      return 'it must contain a single JSON object';
  }
}
