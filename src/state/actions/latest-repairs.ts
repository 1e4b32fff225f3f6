import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Repair } from '#domain/cluster/diagnosis/repair-effect.ts';
import { onHolderChange } from '#lib/storage.ts';

/** The latest repair that this page has carried out for each incident. It outlasts the incident's guide. */
const repairs = createStore<Readonly<Record<string, Repair | undefined>>>(() => ({}));
onHolderChange(() => repairs.setState({}, true));

export function useLatestRepair(key: string): Repair | undefined {
  return useStore(repairs, (all) => all[key]);
}

export function setLatestRepair(key: string, repair: Repair | undefined): void {
  repairs.setState({ [key]: repair });
}
