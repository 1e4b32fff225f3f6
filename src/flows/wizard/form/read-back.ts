import { type Count } from '#domain/base/count.ts';
import { wordsOf } from '#domain/config/form/draft.ts';
import {
  bytesText,
  durationText,
  parseBytes,
  parseCount,
  parseDuration,
  parseTimestamp,
} from '#domain/config/form/units.ts';
import type { Shape } from '#domain/config/schema/field.ts';
import { formatBytesParts, formatCount, joinValueAndUnit } from '#text/format.ts';
import { formatList, joinFacts } from '#text/locale.ts';
import { formatExactDuration } from '#widgets/exact-duration.ts';

/** Formats the input as it was parsed; `null` if it is invalid or would read the same. */
export function readBack(shape: Shape, typed: string): string | null {
  const text = typed.trim();
  if (text === '') return null;
  switch (shape.kind) {
    case 'byteLimit': {
      const read = parseBytes(text);
      return read.ok ? describeBytes(read.value) : null;
    }
    case 'limit':
    case 'count': {
      const read = parseCount(text);
      const readable = read.ok ? formatCount(read.value) : null;
      return readable === text ? null : readable;
    }
    case 'duration': {
      const read = parseDuration(text);
      return read.ok ? describeDuration(read.value) : null;
    }
    case 'durations': {
      const read = wordsOf(text).map(parseDuration);
      return read.every((one) => one.ok)
        ? formatList(
            read.map(({ value }) => describeDuration(value)),
            'comma',
          )
        : null;
    }
    case 'time': {
      const read = parseTimestamp(text);
      return read.ok && read.value !== text ? read.value : null;
    }
    case 'name':
    case 'text':
    case 'subject':
    case 'subjects':
    case 'texts':
    case 'flag':
    case 'entries':
    case 'choice':
    case 'part':
    case 'parts':
      return null;
  }
}

/** `10 GiB · 10,737,418,240 B` */
export function describeBytes(bytes: Count): string {
  const reading = formatBytesParts(bytes);
  const readable = joinValueAndUnit(reading);
  return readable === reading.exact ? readable : joinFacts([readable, reading.exact]);
}

/** Never rounded: `30 d`, `1m30s`. */
export function describeDuration(ns: Count): string {
  const isWholeMs = ns >= 0 && BigInt(ns) % 1_000_000n === 0n;
  return isWholeMs ? formatExactDuration(Number(BigInt(ns) / 1_000_000n)) : durationText(ns);
}

/** Formats the server's default for an empty field in the field's unit. */
export function formatServerDefault(shape: Shape, value: Count): string {
  return shape.kind === 'duration'
    ? durationText(value)
    : shape.kind === 'byteLimit'
      ? bytesText(value)
      : formatCount(value);
}
