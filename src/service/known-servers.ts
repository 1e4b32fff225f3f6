import { join } from 'node:path';
import * as v from 'valibot';
import type { AdvertisedServers } from './nats/service-transport.ts';
import { readJsonFile } from './state/json-file.ts';
import { replaceFile } from './state/replace-file.ts';

const stored = v.object({ configured: v.string(), advertised: v.array(v.string()) });

/** What the last run learned about the configured servers, so that the service can restart during an outage. */
export interface RememberedUrls extends AdvertisedServers {
  /** These servers have been reached before, so a failure is an outage rather than a typing error. */
  readonly wereReached: boolean;
  reached(): Promise<void>;
}

export async function knownServers(
  stateFolder: string,
  urls: readonly string[],
  warn: (text: string) => void,
): Promise<RememberedUrls> {
  const file = fileIn(stateFolder);
  const configured = urls.join(',');
  const last = await readJsonFile(file, stored, warn);
  const wereReached = last?.configured === configured;
  let advertised: readonly string[] = wereReached ? last.advertised : [];
  let isReached = wereReached;
  const save = () =>
    replaceFile(file, JSON.stringify({ configured, advertised })).catch((error: unknown) =>
      warn(`Cannot write ${file}: ${String(error)}`),
    );
  return {
    wereReached,
    remembered: advertised,
    remember(latest) {
      advertised = latest;
      if (isReached) void save();
    },
    reached() {
      isReached = true;
      return save();
    },
  };
}

/** The URLs of all servers that were last reached with this state folder. */
export async function lastServers(stateFolder: string, warn: (text: string) => void): Promise<readonly string[]> {
  const last = await readJsonFile(fileIn(stateFolder), stored, warn);
  return last === null ? [] : [...last.configured.split(','), ...last.advertised];
}

function fileIn(stateFolder: string): string {
  return join(stateFolder, 'servers.json');
}
