import { constants, deflateRawSync, inflateRawSync } from 'node:zlib';
import * as v from 'valibot';
import type { LocalMs } from '#domain/base/time.ts';
import { maxTrendBytes, type TrendHistory } from '#domain/cluster/trends/history.ts';
import type { Frame } from '#domain/cluster/trends/table.ts';
import { sampledRanges, trendKinds, trendMetrics, trendRanges, type TrendRange } from '#domain/cluster/trends/trend.ts';
import { catchUpWeeks } from '#domain/cluster/trends/weeks.ts';
import { mebibyte, saved } from './history-format.ts';

const { count } = saved;
const time = v.pipe(saved.time, v.transform(Number));
const floatBytes = Float32Array.BYTES_PER_ELEMENT;
const minPieceValues = 32 * 1024;

const savedTable = v.object({
  kind: v.picklist(trendKinds),
  range: v.picklist(trendRanges),
  /** In the order of the values, with commas between them. */
  metrics: v.string(),
  ids: v.array(v.nullable(v.string())),
  frames: v.array(
    v.object({ at: time, step: v.pipe(count, v.minValue(1)), sampledAt: time, samples: count, size: count }),
  ),
  /** The frames' values as 32-bit floats, one after the other, deflated and in base64. */
  values: v.string(),
});

type SavedTable = v.InferOutput<typeof savedTable>;

export const trendsPart = { name: 'trends', maxBytes: 24 * mebibyte, head: v.null(), item: savedTable };

export const weeksPart = { ...trendsPart, name: 'weeks', maxBytes: 36 * mebibyte };

/** The largest tables come last, where the file may be cut. */
export function* savedTrends(
  { tables }: TrendHistory,
  ranges: readonly TrendRange[] = sampledRanges,
): Generator<SavedTable> {
  for (const kind of trendKinds)
    for (const range of ranges.toReversed()) {
      const { ids, frames } = tables[kind][range].saved;
      yield {
        kind,
        range,
        metrics: trendMetrics[kind].join(),
        ids: [...ids],
        frames: frames.map(({ values, ...frame }) => ({ ...frame, size: values.length })),
        values: deflated(frames),
      };
    }
}

/** A table whose values are damaged starts empty. */
export function restoreTrends({ tables }: TrendHistory, items: readonly SavedTable[], now: LocalMs): void {
  for (const { kind, range, metrics, ids, frames, values } of items) {
    const floats = inflated(values);
    if (floats?.length !== frames.reduce((sum, { size }) => sum + size, 0)) continue;
    let end = 0;
    const filled = frames.map(({ size, ...frame }) => ({
      ...frame,
      values: rearranged(floats.subarray(end, (end += size)), metrics.split(','), trendMetrics[kind]),
    }));
    tables[kind][range].restore({ ids, frames: filled }, now);
  }
  for (const kind of trendKinds) catchUpWeeks(kind, tables[kind]);
}

/** Another release may have recorded other metrics. Those that it lacked are unknown. */
function rearranged(values: Float32Array, from: readonly string[], to: readonly string[]): Float32Array {
  if (from.join() === to.join()) return values;
  const offsets = to.map((metric) => from.indexOf(metric));
  return new Float32Array(Math.floor(values.length / from.length) * to.length).map((_, index) => {
    const offset = offsets[index % to.length] ?? -1;
    return offset < 0 ? NaN : (values[Math.floor(index / to.length) * from.length + offset] ?? NaN);
  });
}

/** In pieces that join to one stream, because a copy of all values would double their memory. */
function deflated(frames: readonly Frame[]): string {
  const size = frames.reduce((largest, { values }) => Math.max(largest, values.length), minPieceValues);
  const piece = new Float32Array(size);
  const packed: Buffer[] = [];
  let length = 0;
  for (const { values } of frames) {
    if (length + values.length > size) {
      packed.push(deflateRawSync(piece.subarray(0, length), { level: 1, finishFlush: constants.Z_SYNC_FLUSH }));
      length = 0;
    }
    piece.set(values, length);
    length += values.length;
  }
  return Buffer.concat([...packed, deflateRawSync(piece.subarray(0, length), { level: 1 })]).toString('base64');
}

function inflated(text: string): Float32Array | null {
  try {
    const bytes = inflateRawSync(Buffer.from(text, 'base64'), { maxOutputLength: 4 * maxTrendBytes });
    // Copied, because a buffer from the pool need not be aligned.
    return new Float32Array(new Uint8Array(bytes).buffer, 0, Math.floor(bytes.length / floatBytes));
  } catch {
    return null;
  }
}
