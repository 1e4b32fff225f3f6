import { useState } from 'react';
import type { StreamingAddress } from '../../domain/session/installation/streaming-address';
import { useInstallation } from '../../state/installation';
import { rememberedUrls } from '../../state/stored/remembered-urls';
import type { StreamingSystems } from '../../state/stored/streaming-systems';
import { lastAddress } from './address-input';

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
