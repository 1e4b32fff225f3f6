import { useStore } from 'zustand';
import { levelOf, type AccessLevel } from '#domain/session/access/levels.ts';
import { useEngine } from '#state/engine/engine-context.tsx';

/** How much of the cluster Conclave can see. */
export function useLevel(): AccessLevel {
  return useStore(useEngine().state, ({ status }) => (status?.identity ? levelOf(status.identity) : 'system'));
}
