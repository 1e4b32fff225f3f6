import type { StreamKey } from '#domain/base/ids.ts';
import type { StreamVerification } from '#domain/runs/verification.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { useMay } from '#state/sign-in/use-person.ts';

/** One for each stream, in their order. Empty until they are known. */
export function useVerifications(streams: readonly StreamKey[]): readonly StreamVerification[] {
  const [only, other] = streams;
  const filter = only !== undefined && other === undefined ? { stream: only } : {};
  const { rows, loaded } = useRows('verifications', useMay('watch:verifications') ? filter : null);
  const known = new Map(rows.map((row) => [row.stream, row]));
  return loaded ? streams.map((stream) => known.get(stream) ?? { stream, comparison: null, attempt: null }) : [];
}
