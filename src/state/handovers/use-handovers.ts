import type { StreamKey } from '../../domain/base/ids';
import { isOver } from '../../domain/handovers/course';
import type { Handover } from '../../domain/handovers/handover';
import { useEngine } from '../engine/engine-context';
import { useRows } from '../engine/use-topic';
import { useMay } from '../sign-in/use-person';

/** The service's conversions and failovers that are unfinished or have ended lately. */
export function useHandovers() {
  const isServed = useEngine().home !== 'worker';
  const { rows, loaded } = useRows('handovers', useMay('watch:handovers') && isServed ? {} : null);
  return { handovers: rows, loaded: loaded || !isServed };
}

/** The unfinished handover in which a stream of this cluster gives or takes. */
export function handoverOf(handovers: readonly Handover[], stream: StreamKey): Handover | undefined {
  const involves = ({ legs }: Handover) =>
    legs.some(({ from, to }) => [from, to].some((end) => end.cluster === null && end.stream === stream));
  return handovers.find((one) => !isOver(one) && involves(one));
}
