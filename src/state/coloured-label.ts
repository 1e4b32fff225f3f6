import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ColouredLabel } from '#domain/session/installation/cluster-label.ts';
import { useInstallation } from './installation.ts';
import { useServedCluster } from './service/served-cluster.ts';

/** The URLs with which this page has signed in. */
export const signedInUrls = createStore<readonly string[]>(() => []);

/** The label that `config.json` gives this cluster. A page that may have reached another cluster has none. */
export function useColouredLabel(): ColouredLabel | null {
  const served = useServedCluster();
  const { servers, labels } = useInstallation().config;
  const used = useStore(signedInUrls);
  if (served !== null) return served.colouredLabel ?? null;
  const listed = servers.find(({ urls }) => used.length > 0 && used.every((url) => urls.some(isSameAs(url))));
  return labels.find(({ cluster }) => cluster === listed?.name) ?? null;
}

function isSameAs(url: string) {
  return (other: string) => URL.parse(other)?.href === URL.parse(url)?.href;
}
