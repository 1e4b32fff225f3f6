import { useState } from 'react';
import type { StreamingAddress } from '#domain/session/installation/streaming-address.ts';
import { useInstallation } from '#state/installation.ts';
import { rememberedUrls } from '#state/stored/remembered-urls.ts';
import type { StreamingSystems } from '#state/stored/streaming-systems.ts';
import { lastAddress } from './address-input.ts';

/** Addresses to fill the form with: those of `config.json`, the one used last, then what is found in this cluster. */
export function useSuggestions({ found, connected }: StreamingSystems): readonly StreamingAddress[] {
  const listed = useInstallation().config.streaming;
  const [{ last, urls }] = useState(() => ({ last: lastAddress(), urls: rememberedUrls().slice(0, 1) }));
  const all = [
    ...listed,
    ...(last === null ? [] : [last]),
    ...found.map(({ clusterId }) => ({ name: clusterId, clusterId, urls, monitors: [] })),
  ];
  return all.filter(
    ({ name }, index) => !connected.includes(name) && all.findIndex((one) => one.name === name) === index,
  );
}
