import { isRecord } from '../../../lib/is-record';
import type { AccountId } from '../../base/ids';
import type { StreamModel } from '../../cluster/model/cluster-model';
import { compareStreams } from '../../cluster/model/stream-order';
import type { AccountMappings, SubjectMapping } from '../../replies/accounts';
import type { ReportedConsumerConfig } from '../../replies/jsz';
import { applyTransform } from '../schema/apply-transform';
import { intersectionOf, isLiteral, isSubject } from '../../base/subjects';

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

/** `subject` may have wildcards. Imports between accounts, mirrors, sources and republishing are not followed. */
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

/** Of mappings that overlap, a server takes the first, but does not report their order. So all of them count. */
function rewrite(subject: string, mappings: readonly SubjectMapping[]): readonly string[] {
  const results = mappings.flatMap(({ source, destinations }) => {
    const part = intersectionOf(subject, source);
    if (part === null) return [];
    return destinations.map((destination) =>
      destination === source ? part : applyTransform(part, source, destination),
    );
  });
  const isCovered = mappings.some(({ source }) => intersectionOf(subject, source) === subject);
  return [...new Set(isCovered ? results : [subject, ...results])];
}

export function takesAnyOf({ filterSubjects }: ReportedConsumerConfig, subjects: readonly string[]): boolean {
  const matches = (filter: string) => subjects.some((subject) => intersectionOf(subject, filter) !== null);
  return filterSubjects.length === 0 || filterSubjects.some(matches);
}
