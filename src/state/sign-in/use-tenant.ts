import type { AccountId } from '#domain/base/ids.ts';
import { useSelected } from '#state/engine/use-topic.ts';
import { useFrame } from '#state/frame.ts';
import { useLevel } from './use-level.ts';

/** The one account that this page sees. `null`: it sees the whole cluster, or nothing yet. */
export function useTenant(): AccountId | null {
  return useSelected('cluster', {}, ({ rows }) => rows[0]?.tenant ?? null);
}

/** Whether someone else has limited this page to one account, as opposed to Conclave's having only an ordinary user. */
export function useHasProvider(): boolean {
  const isFramed = useFrame() !== null;
  const level = useLevel();
  return useTenant() !== null && (isFramed || level !== 'account');
}
