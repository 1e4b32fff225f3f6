import { useState } from 'react';
import { subtract, type Count } from '../../domain/base/count';
import type { StreamKey } from '../../domain/base/ids';
import { serverMs } from '../../domain/base/time';
import { useAccountQuery } from '../../state/use-account-query';
import { currentTime } from '../../ui/use-now';
import { positionOf, type Position } from './position';
import type { PageLoadError } from './use-paged';

type RangeEnd =
  /** `null`: the end is open. */
  | { readonly kind: 'at'; readonly seq: Count | null }
  /** `beyond`: the range starts after the last message. */
  | { readonly kind: 'invalid' | 'looking' | 'beyond' }
  | { readonly kind: 'failed'; readonly problem: PageLoadError };

/** One end of a range, typed as a sequence or a time. Both ends are included. */
export function useRangeEnd(stream: StreamKey, side: 'first' | 'last') {
  const [{ text, position }, setTyped] = useState<{ text: string; position: Position | null }>({
    text: '',
    position: null,
  });
  const enabled = position?.kind === 'time';
  const time = serverMs(enabled ? position.time + (side === 'last' ? 1 : 0) : 0);
  const found = useAccountQuery('sequenceAt', { stream, time }, { enabled, keep: false });
  const endOf = (): RangeEnd => {
    if (position === null) return text.trim() === '' ? { kind: 'at', seq: null } : { kind: 'invalid' };
    if (position.kind === 'sequence') return { kind: 'at', seq: position.seq };
    if (found === null) return { kind: 'looking' };
    if (!found.ok) return { kind: 'failed', problem: found.error };
    if (side === 'last') return { kind: 'at', seq: found.value === null ? null : subtract(found.value, 1) };
    return found.value === null ? { kind: 'beyond' } : { kind: 'at', seq: found.value };
  };
  return {
    text,
    end: endOf(),
    type: (typed: string) => setTyped({ text: typed, position: positionOf(typed, currentTime()) }),
  };
}
