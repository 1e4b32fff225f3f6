import { isRecord } from '#lib/is-record.ts';
import { add } from '#domain/base/count.ts';
import {
  domainName,
  streamKey,
  streamName,
  type AccountId,
  type DomainName,
  type StreamKey,
} from '#domain/base/ids.ts';
import { intersectionOf, isSubset, subjectsOverlap } from '#domain/base/subjects.ts';
import type { ServiceImport } from '#domain/replies/accounts.ts';
import type { ReportedStreamConfig, SourceFacts } from '#domain/replies/jsz.ts';
import type { ClusterModel, StreamModel } from './cluster-model.ts';

/** One upstream of a stream, as that stream's configuration and its leader describe it. */
export interface UpstreamLink extends SourceFacts {
  readonly kind: 'mirror' | 'source';
  /** The subjects that it takes. Empty: all. */
  readonly filters: readonly string[];
  /** It is set to begin at a sequence or a time. */
  readonly hasStart: boolean;
}

/** The services that each account imports, as far as they have been read. */
export type AccountImports = ReadonlyMap<AccountId, readonly ServiceImport[]>;

/** A source that is listed several times, with different filters, is one link. It has the worst of their reports. */
export function linksOf({ mirror, sources, config }: StreamModel): readonly UpstreamLink[] {
  const kind = mirror === null ? 'source' : 'mirror';
  const reports = new Map<string, SourceFacts>();
  for (const report of mirror === null ? sources : [mirror]) {
    const same = reports.get(labelOf(report));
    reports.set(labelOf(report), same ? worstOf(same, report) : report);
  }
  return [...reports.values()].map((report) => {
    const entries = entriesOf(config, report);
    const filters = entries.map(filtersOf);
    return {
      ...report,
      kind,
      filters: filters.some((own) => own.length === 0) ? [] : filters.flat(),
      hasStart: entries.some((entry) => Boolean(entry['opt_start_seq'] ?? entry['opt_start_time'])),
    };
  });
}

/** Sources in different domains often have the same name. */
export function labelOf({ name, external }: Pick<SourceFacts, 'name' | 'external'>): string {
  return external === undefined ? name : `${name} (${external})`;
}

/** The entries of `mirror` or `sources` in a configuration that name this upstream. */
export function entriesOf(
  config: ReportedStreamConfig | null,
  link: Pick<SourceFacts, 'name' | 'external'>,
): readonly Readonly<Record<string, unknown>>[] {
  return [config?.other['mirror'], config?.other['sources']]
    .flat()
    .filter(isRecord)
    .filter(
      ({ name, external }) =>
        name === link.name && ((isRecord(external) ? external['api'] : null) ?? '') === (link.external ?? ''),
    );
}

function filtersOf(entry: Readonly<Record<string, unknown>>): readonly string[] {
  const transforms = [entry['subject_transforms']].flat().filter(isRecord);
  const subjects = transforms.length > 0 ? transforms.map(({ src }) => src) : [entry['filter_subject']];
  const filters = subjects.filter((one): one is string => typeof one === 'string' && one !== '' && one !== '>');
  return filters.length < subjects.length ? [] : filters;
}

function worstOf(a: SourceFacts, b: SourceFacts): SourceFacts {
  const { name, external } = a;
  return {
    name,
    ...(external !== undefined && { external }),
    lag: add(a.lag, b.lag),
    active: a.active === null || b.active === null ? null : Math.max(a.active, b.active),
    error: a.error ?? b.error,
  };
}

type Reader = Pick<StreamModel, 'domain' | 'account'>;
type NamedUpstream = Pick<SourceFacts, 'name' | 'external'>;

/** The stream that a link reads, in any domain or account. `undefined`: it is not in the model, or cannot be told. */
export function upstreamOf(
  { streams }: Pick<ClusterModel, 'streams'>,
  stream: Reader,
  link: NamedUpstream,
  imports: AccountImports,
): StreamModel | undefined {
  return placesOf(stream, link, imports)
    .map((key) => streams.get(key))
    .find((upstream) => upstream !== undefined);
}

function placesOf(stream: Reader, link: NamedUpstream, imports: AccountImports): readonly StreamKey[] {
  const name = streamName(link.name);
  if (link.external === undefined) return [streamKey(stream.domain, stream.account, name)];
  const imported = importOf(stream, link, imports);
  const routes = [
    ...(imported ? [{ account: imported.account, subject: imported.subject }] : []),
    { account: stream.account, subject: `${link.external}.>` },
  ];
  return routes.flatMap(({ account, subject }) => {
    const api = /^\$JS\.(?:([^.*>]+)\.)?API\./.exec(subject);
    return api === null ? [] : streamKey(api[1] === undefined ? stream.domain : domainName(api[1]), account, name);
  });
}

/**
 * For a link that leads to no known stream: the domain that was probably meant. That is the only other one with a stream of
 * that name if the link names none, or one that differs only in case from the one that it names.
 */
export function intendedDomain(
  streams: Iterable<Pick<StreamModel, 'domain' | 'account' | 'name'>>,
  own: Pick<StreamModel, 'domain' | 'account'>,
  { name, external }: Pick<SourceFacts, 'name' | 'external'>,
): DomainName | null {
  const domains = [...streams]
    .filter((one) => one.account === own.account && one.name === name && one.domain !== '')
    .map(({ domain }) => domain);
  const isMeant = (domain: DomainName) => {
    const api = `$JS.${domain}.API`;
    return external === undefined
      ? domain !== own.domain
      : external !== api && external.toLowerCase() === api.toLowerCase();
  };
  const [domain = null, another] = domains.filter(isMeant);
  return another === undefined ? domain : null;
}

/** The import through which the link's requests leave its account. */
function importOf(
  { account }: Reader,
  { name, external }: NamedUpstream,
  imports: AccountImports,
): ServiceImport | undefined {
  if (external === undefined) return undefined;
  const requests = [`${external}.CONSUMER.*.${name}`, `${external}.CONSUMER.*.${name}.>`];
  return imports.get(account)?.find(({ local }) => requests.some((request) => subjectsOverlap(local, request)));
}

/** Without that import, the upstream stops sending after about 2 MB and waits for a reply that never comes. */
export function lacksFlowControl(stream: StreamModel, link: SourceFacts, imports: AccountImports): boolean {
  const from = importOf(stream, link, imports)?.account;
  const isFlowControl = ({ account, subject }: ServiceImport) =>
    account === from && subjectsOverlap(subject, '$JS.FC.>');
  return from !== undefined && imports.get(stream.account)?.some(isFlowControl) === false;
}

/** Whether the link's filters let every message of the upstream through. */
export function takesAll({ filters }: UpstreamLink, upstream: ReportedStreamConfig): boolean {
  if (filters.length === 0) return true;
  const { mirrorOf, sourcesOf, subjects, other } = upstream;
  const storesOthers = mirrorOf !== null || sourcesOf.length > 0 || other['subject_transform'] != null;
  return !storesOthers && subjects.every((subject) => filters.some((filter) => isSubset(subject, filter)));
}

/**
 * The subjects that a stream listens on itself, and also takes from an upstream that listens on them. Within one account, a
 * message on them reaches both streams, even across domains.
 */
export function subjectsTakenTwice(
  own: readonly string[],
  filters: readonly string[],
  ofUpstream: readonly string[],
): readonly string[] {
  const common = (a: readonly string[], b: readonly string[]) =>
    a.flatMap((left) => b.flatMap((right) => intersectionOf(left, right) ?? []));
  return [...new Set(common(own, filters.length === 0 ? ofUpstream : common(filters, ofUpstream)))];
}
