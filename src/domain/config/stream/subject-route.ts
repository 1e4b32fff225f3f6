import { isRecord } from '#lib/is-record.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { CopyBalance } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { compareStreams } from '#domain/cluster/model/stream-order.ts';
import { entriesOf } from '#domain/cluster/model/upstreams.ts';
import type { AccountMappings, SubjectMapping } from '#domain/replies/accounts.ts';
import type { ReportedConsumerConfig } from '#domain/replies/jsz.ts';
import { applyTransform } from '#domain/config/schema/apply-transform.ts';
import { intersectionOf, isLiteral, isSubject } from '#domain/base/subjects.ts';

/** Where a message goes that a client publishes to a subject, for each account in which it might do so. */
export interface SubjectRoute {
  readonly subject: string;
  /** What the accounts' mappings make of it. */
  readonly mapped: ReadonlyMap<AccountId, readonly string[]>;
  readonly stores: readonly StoringStream[];
  /** Streams that might store it too, because their subjects are unknown. */
  readonly unknownStreams: number;
  readonly hasAllMappings: boolean;
}

export interface StoringStream {
  readonly stream: StreamModel;
  /** Those of its subjects that match. */
  readonly patterns: readonly string[];
  /** After its subject transform: what the filters of its consumers see. */
  readonly storedAs: readonly string[];
}

/** Whether a text can only be meant as a subject, since no stream can have it as its name. */
export function looksLikeSubject(text: string): boolean {
  return isSubject(text) && (text.includes('.') || !isLiteral(text));
}

/** `subject` may have wildcards. Imports between accounts and republishing are not followed. */
export function routeOfSubject(
  subject: string,
  streams: readonly StreamModel[],
  accounts: AccountMappings,
): SubjectRoute {
  const rewritten = new Map(accounts.map(({ account, mappings }) => [account, rewrite(subject, mappings)]));
  const stores = streams.flatMap((stream) => storing(stream, rewritten.get(stream.account) ?? [subject]) ?? []);
  return {
    subject,
    mapped: new Map([...rewritten].filter(([, subjects]) => subjects.some((one) => one !== subject))),
    stores: stores.sort((a, b) => compareStreams(a.stream, b.stream)),
    unknownStreams: streams.filter(({ config }) => config === null).length,
    hasAllMappings: streams.every(({ account }) => rewritten.has(account)),
  };
}

function storing(stream: StreamModel, subjects: readonly string[]): StoringStream | null {
  const within = (pattern: string) => subjects.flatMap((subject) => intersectionOf(subject, pattern) ?? []);
  const patterns = stream.config?.subjects.filter((pattern) => within(pattern).length > 0) ?? [];
  if (patterns.length === 0) return null;
  const storedAs = patterns.flatMap(within).flatMap((subject) => rewrite(subject, transformOf(stream)));
  return { stream, patterns, storedAs: [...new Set(storedAs)] };
}

function transformOf({ config }: StreamModel): readonly SubjectMapping[] {
  const transform = config?.other['subject_transform'];
  if (!isRecord(transform)) return [];
  const { src, dest } = transform;
  if (typeof dest !== 'string' || dest === '') return [];
  return [{ source: typeof src === 'string' && src !== '' ? src : '>', destinations: [dest] }];
}

/** A stream that gets the subject through a mirror or source. */
export interface CopyingStream {
  readonly stream: StreamModel;
  readonly via: CopyBalance;
  readonly storedAs: readonly string[];
}

/** The streams to which mirrors and sources take the messages of a stream, the nearest first. */
export function copiesOf(
  { stream: origin, storedAs }: StoringStream,
  copies: readonly CopyBalance[],
  streams: readonly StreamModel[],
): readonly CopyingStream[] {
  const byKey = new Map(streams.map((one) => [one.key, one]));
  const found: CopyingStream[] = [];
  const follow = (upstream: StreamModel, subjects: readonly string[]) => {
    for (const via of copies.filter((copy) => copy.upstream === upstream.key)) {
      const stream = byKey.get(via.stream);
      if (stream === undefined || stream === origin || found.some((one) => one.via === via)) continue;
      const link = { name: via.name, ...(via.external !== null && { external: via.external }) };
      const mappings = entriesOf(stream.config, link).flatMap(mappingsOf);
      const taken = subjects.flatMap((subject) => mapped(subject, mappings));
      const own = taken.flatMap((subject) => rewrite(subject, transformOf(stream)));
      if (own.length > 0) found.push({ stream, via, storedAs: [...new Set(own)] });
    }
  };
  follow(origin, storedAs);
  // The list grows while it is read.
  for (const one of found) follow(one.stream, one.storedAs);
  return found;
}

/** What one entry of `mirror` or `sources` takes, and under which subjects. */
function mappingsOf(entry: Readonly<Record<string, unknown>>): readonly SubjectMapping[] {
  const transforms = [entry['subject_transforms']].flat().filter(isRecord);
  return (transforms.length > 0 ? transforms : [{ src: entry['filter_subject'], dest: '' }]).map(({ src, dest }) => {
    const source = typeof src === 'string' && src !== '' ? src : '>';
    return { source, destinations: [typeof dest === 'string' && dest !== '' ? dest : source] };
  });
}

/** Of mappings that overlap, a server takes the first, but does not report their order. So all of them count. */
function rewrite(subject: string, mappings: readonly SubjectMapping[]): readonly string[] {
  const results = mapped(subject, mappings);
  const isCovered = mappings.some(({ source }) => intersectionOf(subject, source) === subject);
  return [...new Set(isCovered ? results : [subject, ...results])];
}

function mapped(subject: string, mappings: readonly SubjectMapping[]): readonly string[] {
  return mappings.flatMap(({ source, destinations }) => {
    const part = intersectionOf(subject, source);
    if (part === null) return [];
    return destinations.map((destination) =>
      destination === source ? part : applyTransform(part, source, destination),
    );
  });
}

export function takesAnyOf({ filterSubjects }: ReportedConsumerConfig, subjects: readonly string[]): boolean {
  const matches = (filter: string) => subjects.some((subject) => intersectionOf(subject, filter) !== null);
  return filterSubjects.length === 0 || filterSubjects.some(matches);
}
