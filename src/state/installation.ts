import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { DurationMs } from '../domain/base/time';
import {
  defaults,
  mayHideAudit,
  readConfig,
  type ParsedInstallationConfig,
} from '../domain/session/installation/config';
import type { ConfigFault } from '../domain/session/installation/config-fault';
import type { InstallationSettings } from '../engine/protocol';
import type { EngineClient } from './engine-client';

/** The page is not drawn without its settings, nor can it wait long for them (ms). */
const fetchTimeout: DurationMs = 5000;
/** Until a file that could not be read, or not all of it, is read again (ms). */
const retryDelay: DurationMs = 10_000;

const noFile: ParsedInstallationConfig = { config: defaults, faults: [] };
const store = createStore<ParsedInstallationConfig>(() => noFile);

/** What `config.json` says, as last read. */
export function useInstallation(): ParsedInstallationConfig {
  return useStore(store);
}

/** What a login takes from it. */
export function installationSettings(): InstallationSettings {
  const reading = store.getState();
  const { accountPrefix, audit, allowWriting } = reading.config;
  return { accountPrefix, audit, readOnly: mayHideAudit(reading) || !(window.isSecureContext || allowWriting) };
}

/** Reads it, and again until no audit can be hidden in it. A login in use is told what changed. */
export async function readInstallation(engine: EngineClient): Promise<void> {
  const reading = await fetchConfig();
  store.setState(reading, true);
  if (!mayHideAudit(reading)) return;
  setTimeout(() => {
    void readInstallation(engine).then(() => engine.request('settings', installationSettings()));
  }, retryDelay);
}

/** Only a file that is not there leaves the defaults: whatever else goes wrong may hide an audit. */
async function fetchConfig(): Promise<ParsedInstallationConfig> {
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

/** Many static hosts send this app's own document in place of any file that is missing. */
function isOwnDocument(bytes: Uint8Array): boolean {
  return /^\s*<!doctype html>[^]*\/theme-init\.js"/i.test(new TextDecoder().decode(bytes));
}
