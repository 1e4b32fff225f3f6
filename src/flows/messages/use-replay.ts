import type { Count } from '../../domain/base/count';
import type { RangeArgs } from '../../domain/messages/reading/message-search';
import { useFlows } from '../../state/flows';
import { useOpenCommand } from '../open-command';
/** Returns a function that opens the plan for replaying a range, or `only` some of it. `null`: this page may not. */
export function useReplay(): ((range: RangeArgs, only: readonly Count[] | null) => void) | null {
  const open = useOpenCommand();
  if (useFlows().FailureActions === undefined) return null;
  return (range, only) => open({ resend: { kind: 'replay', ...range, only, target: { kind: 'original' } } });
}
