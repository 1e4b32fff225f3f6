import { compareNames } from '#lib/compare-names.ts';
import type { StreamModel } from './cluster-model.ts';

type NamedStream = Pick<StreamModel, 'accountName' | 'name' | 'domain'>;

/** The default order of the stream list. */
export function compareStreams(a: NamedStream, b: NamedStream): number {
  return compareNames(a.accountName, b.accountName) || compareNames(a.name, b.name) || compareNames(a.domain, b.domain);
}

/** The start of the stream list, without sorting all of it. */
export function firstStreams<Stream extends NamedStream>(streams: Iterable<Stream>, count: number): readonly Stream[] {
  const first: Stream[] = [];
  for (const stream of streams) {
    const place = first.findLastIndex((other) => compareStreams(other, stream) <= 0) + 1;
    if (place >= count) continue;
    first.splice(place, 0, stream);
    if (first.length > count) first.pop();
  }
  return first;
}
