import type { Count } from '#domain/base/count.ts';
import type { RangeArgs } from '#domain/messages/reading/message-search.ts';
import { useFlows } from '#state/flows.tsx';
import { useOpenCommand } from '#flows/open-command.ts';
/** Returns a function that opens the plan for replaying a range, or `only` some of it. `null`: this page may not. */
export function useReplay(): ((range: RangeArgs, only: readonly Count[] | null) => void) | null {
  const open = useOpenCommand();
  if (useFlows().FailureActions === undefined) return null;
  return (range, only) => open({ resend: { kind: 'replay', ...range, only, target: { kind: 'original' } } });
}
