import { approximate, type Count } from '#domain/base/count.ts';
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
import { formatBytesParts, formatCount, formatDuration, joinValueAndUnit } from '#text/format.ts';
import { formatList, joinFacts } from '#text/locale.ts';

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

export function describeDuration(ns: Count): string {
  // The exact, re-typeable text keeps what the readable form rounds away.
  const readable = formatDuration(approximate(ns) / 1e6);
  const exact = durationText(ns);
  // `1.0 s` and `5 min` are the same as `1s` and `5m`.
  const same = readable.replaceAll(' ', '').replace('.0', '').replace('min', 'm') === exact;
  return same ? readable : joinFacts([readable, exact]);
}

/** Formats the server's default for an empty field in the field's unit. */
export function formatServerDefault(shape: Shape, value: Count): string {
  return shape.kind === 'duration'
    ? durationText(value)
    : shape.kind === 'byteLimit'
      ? bytesText(value)
      : formatCount(value);
}
