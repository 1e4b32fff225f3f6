import { useStore } from 'zustand';
import { levelOf, type AccessLevel } from '../../domain/session/access/levels';
import { useEngine } from '../engine/engine-context';

/** How much of the cluster Conclave can see. */
export function useLevel(): AccessLevel {
  return useStore(useEngine().state, ({ status }) => (status?.identity ? levelOf(status.identity) : 'system'));
}
