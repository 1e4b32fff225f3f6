import type { StreamKey } from '#domain/base/ids.ts';
import { isOver } from '#domain/handovers/course.ts';
import type { Handover } from '#domain/handovers/handover.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useRows } from '#state/engine/use-topic.ts';
import { useMay } from '#state/sign-in/use-person.ts';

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

/** The mirror that a conversion makes is its temporary copy, and nothing to fail over to. */
export function isConversionCopy(handovers: readonly Handover[], mirror: StreamKey): boolean {
  return handoverOf(handovers, mirror)?.kind === 'convert';
}
