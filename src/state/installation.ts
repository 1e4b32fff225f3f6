import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { InstallationSettings } from '#contract/features/sign-in.ts';
import type { DurationMs } from '#domain/base/time.ts';
import {
  defaults,
  mayHideAudit,
  readConfig,
  type InstallationConfig,
  type ParsedInstallationConfig,
} from '#domain/session/installation/config.ts';
import type { ConfigFault } from '#domain/session/installation/config-fault.ts';
import type { EngineClient } from './engine/engine-client.ts';

/** The page does not render without its settings, so it cannot wait long for them (ms). */
const fetchTimeout: DurationMs = 5000;
/** Delay before re-reading a file that could not be read in full (ms). */
const retryDelay: DurationMs = 10_000;

const noFile: ParsedInstallationConfig = { config: defaults, faults: [] };
const store = createStore<ParsedInstallationConfig>(() => noFile);

/** The most recently read content of `config.json`. */
export function useInstallation(): ParsedInstallationConfig {
  return useStore(store);
}

/** The clusters that `config.json` offers. */
export function listedServers(): InstallationConfig['servers'] {
  return store.getState().config.servers;
}

/** The settings that a session takes from `config.json`. */
export function installationSettings(): InstallationSettings {
  const reading = store.getState();
  const { accountPrefix, audit, allowWriting, thresholds, pollBudget } = reading.config;
  return {
    accountPrefix,
    audit,
    thresholds,
    pollBudget,
    readOnly: mayHideAudit(reading) || !(window.isSecureContext || allowWriting),
  };
}

/**
 * Reads `config.json`, and retries for as long as an audit setting may have been missed. Sends changes to the current
 * session.
 */
export async function readInstallation(engine: EngineClient): Promise<void> {
  const reading = await fetchConfig();
  store.setState(reading, true);
  if (!mayHideAudit(reading)) return;
  setTimeout(() => {
    void readInstallation(engine).then(() => engine.request('settings', installationSettings()));
  }, retryDelay);
}

/** Only a missing file means the defaults. Any other failure may hide an audit setting. */
export async function fetchConfig(): Promise<ParsedInstallationConfig> {
  const failed = (fault: ConfigFault): ParsedInstallationConfig => ({ config: defaults, faults: [fault] });
  try {
    const reply = await fetch('config.json', { cache: 'no-store', signal: AbortSignal.timeout(fetchTimeout) });
    if (reply.status === 404) return noFile;
    if (!reply.ok) return failed({ kind: 'status', status: reply.status });
    const bytes = new Uint8Array(await reply.arrayBuffer());
    return isOwnDocument(bytes) ? noFile : readConfig(bytes);
  } catch (error) {
    const isLate = error instanceof DOMException && error.name === 'TimeoutError';
    return failed({ kind: isLate ? 'late' : 'unreachable' });
  }
}

/** Many static hosts serve the app's own HTML in place of any missing file. */
function isOwnDocument(bytes: Uint8Array): boolean {
  return /^\s*<!doctype html>[^]*\/theme-init\.js"/i.test(new TextDecoder().decode(bytes));
}
