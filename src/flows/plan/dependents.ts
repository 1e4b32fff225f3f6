import type { Plan } from '#domain/actions/commands/command.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { isSubset, subjectsOverlap } from '#domain/base/subjects.ts';
import type { CopyBalance } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { ConfigChange } from '#domain/config/schema/compare-config.ts';
import { parseJsonText } from '#domain/config/schema/json-text.ts';
import { isRecord } from '#lib/is-record.ts';
import { useCopies } from '#state/cluster/use-copies.ts';
import { useConsumers, useStreams } from '#state/cluster/use-streams.ts';
import { useMay } from '#state/sign-in/use-person.ts';

/** What reads a stream. */
export interface Dependents {
  /** The streams that mirror or source it. */
  readonly copies: readonly string[];
  /** `null` until they have been read. */
  readonly consumers: readonly { readonly name: string; readonly filters: readonly string[] }[] | null;
  /** Their filters are about other subjects than the stream listens on. */
  readonly hasTransform?: boolean;
}

/** Watches them only for the plans that name them. */
export function useDependents(plan: Plan | null): Dependents {
  const command = plan?.command;
  const isNamed =
    command?.kind === 'streamDelete' ||
    command?.kind === 'streamPurge' ||
    command?.kind === 'messageDelete' ||
    command?.kind === 'streamUpdate';
  const stream = isNamed ? command.stream : null;
  const copies = useCopiesOf(stream === null ? [] : [stream]).map(nameOfCopy);
  const { rows, loaded } = useConsumers(stream);
  const consumers = rows.map(({ name, config }) => ({ name, filters: config?.filterSubjects ?? [] }));
  const { rows: streams } = useStreams(command?.kind === 'streamUpdate');
  const hasTransform = streams.find(({ key }) => key === stream)?.config?.other['subject_transform'] != null;
  return { copies, consumers: loaded ? consumers : null, hasTransform };
}

/** The links by which other streams mirror or source these. */
export function useCopiesOf(streams: readonly StreamKey[]): readonly CopyBalance[] {
  const [stream, another] = streams;
  const isWatched = useMay('watch:copies') && stream !== undefined;
  const { rows } = useCopies(isWatched ? (another === undefined ? { stream } : {}) : null);
  const own = new Set<StreamKey | null>(streams);
  const links = rows.filter((link) => own.has(link.upstream) && !own.has(link.stream));
  return [...new Map(links.map((link) => [link.stream, link])).values()];
}

/** With its site if that is another, where it often has the same name. */
export function nameOfCopy({ stream, from, to }: CopyBalance): string {
  const { name } = streamPlace(stream);
  return from === to || to === '' ? name : `${name} (${to})`;
}

/** The sources, and the subjects or parts of them, that an update gives up, and the consumers whose filters then match none. */
export function narrowingOf(changes: readonly ConfigChange[], { consumers, hasTransform }: Dependents) {
  const change = changes.find(({ field }) => field === 'subjects');
  const [before, after] = [subjectsIn(change?.before), subjectsIn(change?.after)];
  const matches = (filters: readonly string[], subjects: readonly string[]) =>
    filters.some((filter) => subjects.some((subject) => subjectsOverlap(filter, subject)));
  const sources = changes.find(({ field }) => field === 'sources');
  return {
    unsourced: [...namesIn(sources?.before).difference(namesIn(sources?.after))],
    dropped: before.filter((subject) => !after.some((kept) => isSubset(subject, kept))),
    starved: (hasTransform ? null : consumers)
      ?.filter(({ filters }) => matches(filters, before) && !matches(filters, after))
      .map(({ name }) => name),
  };
}

const subjectsIn = (json: string | null | undefined) => itemsIn(json).map(String);
const namesIn = (json: string | null | undefined) =>
  new Set(
    itemsIn(json)
      .filter(isRecord)
      .map(({ name }) => String(name)),
  );

function itemsIn(json: string | null | undefined): readonly unknown[] {
  const parsed = parseJsonText(json ?? '[]');
  return parsed.ok && Array.isArray(parsed.value) ? parsed.value : [];
}
