import { bucketOf, type BucketKind } from '#domain/base/bucket-names.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { AccountModel, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { conditionOf } from '#domain/cluster/model/health.ts';
import type { ConsumerRow } from '#domain/cluster/trends/consumer-row.ts';
import type { SubjectRoute } from '#domain/config/stream/subject-route.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { paths } from '#text/paths.ts';
import type { MessageKey, Translate } from '#text/translator.ts';
import { inEnglish } from '#ui/translate.ts';
import type { OfferedScreens } from './use-screens.ts';

export interface PaletteEntry {
  readonly id: string;
  readonly text: string;
  /** What kind of thing it is, and where. */
  readonly detail: string;
  /** Words that a query may also contain, such as its account or a synonym. */
  readonly within?: string;
  readonly href: string;
  /** The shortcut that opens it. */
  readonly keys?: readonly string[];
  /** It belongs to another cluster, and so to another document. */
  readonly leaves?: true;
  /** It opens beside the console. */
  readonly isManual?: true;
  /** Hands its page what must not be in an address. */
  readonly onChoose?: () => void;
}

/** An action on entries of one kind. Choosing it opens its plan or its form, and sends nothing. */
export interface PaletteAction {
  readonly label: string;
  /** Synonyms. */
  readonly words?: string;
  readonly targets: readonly PaletteEntry[];
  /** Its address for the target at that index. */
  readonly href: (index: number) => string;
}

/** These messages in the page's language and in English. */
export function searchWords(t: Translate, ...keys: readonly MessageKey[]): string {
  return keys.flatMap((key) => [t(key), inEnglish(key)]).join('\n');
}

export function screenEntries(t: Translate, cluster: string, screens: OfferedScreens): readonly PaletteEntry[] {
  return screens.destinations.map(({ screen, key, href }) => ({
    id: `screen ${screen}`,
    text: screens.nameOf(screen),
    detail: t('palette:kind.screen'),
    within: inEnglish(`shell:nav.${screen}`),
    href: href(cluster),
    keys: ['g', key],
  }));
}

/** Tasks that are done on a page of another name. */
export function taskEntries(t: Translate, cluster: string, screens: OfferedScreens): readonly PaletteEntry[] {
  const tasks = [
    ['balance', 'placement', paths.placement(cluster, { view: 'balance' })],
    ['zones', 'placement', paths.placement(cluster, { view: 'zones' })],
    ['removeServer', 'meta', paths.meta(cluster)],
    ['advice', 'overview', `${paths.overview(cluster)}?open=advice`],
    ['readiness', 'report', paths.report(cluster)],
    ['incidents', 'activity', paths.activity(cluster)],
  ] as const;
  return tasks
    .filter(([, page]) => screens.destinations.some(({ screen }) => screen === page))
    .map(([task, page, href]) => ({
      id: `task ${task}`,
      text: t(`palette:task.${task}.name`),
      detail: screens.nameOf(page),
      within: searchWords(t, `palette:task.${task}.name`, `palette:task.${task}.words`),
      href,
    }));
}

export function serverEntry(t: Translate, cluster: string, { name }: ServerModel): PaletteEntry {
  return {
    id: `server ${name}`,
    text: literal(name),
    detail: t('palette:kind.server'),
    href: paths.server(cluster, name),
  };
}

export function accountEntry(t: Translate, cluster: string, { id, name }: AccountModel): PaletteEntry {
  return {
    id: `account ${id}`,
    text: literal(name),
    detail: t('palette:kind.account'),
    href: paths.account(cluster, id),
  };
}

export function streamEntry(t: Translate, cluster: string, stream: StreamModel, hasOneAccount: boolean): PaletteEntry {
  const within = literal(stream.accountName);
  return {
    id: `stream ${stream.key}`,
    text: literal(stream.name),
    detail: joinFacts([t('palette:kind.stream'), hasOneAccount ? '' : within]),
    within,
    href: paths.stream(cluster, stream),
  };
}

/** The bucket that a stream holds, if any. A page that may not read a bucket shows its stream. */
export function bucketEntries(
  t: Translate,
  cluster: string,
  stream: StreamModel,
  mayOpen: Readonly<Record<BucketKind, boolean>>,
  hasOneAccount: boolean,
): readonly PaletteEntry[] {
  const bucket = bucketOf(stream.name);
  if (bucket === null) return [];
  const within = literal(stream.accountName);
  return [
    {
      id: `bucket ${stream.key}`,
      text: bucket.name,
      detail: joinFacts([t(`palette:kind.${bucket.kind}`), hasOneAccount ? '' : within]),
      within,
      href: mayOpen[bucket.kind] ? paths.bucket(cluster, bucket.kind, stream) : paths.stream(cluster, stream),
    },
  ];
}

export function consumerEntry(
  t: Translate,
  cluster: string,
  consumer: ConsumerRow,
  hasOneAccount: boolean,
): PaletteEntry {
  const within = `${literal(consumer.accountName)} / ${literal(consumer.streamName)}`;
  return {
    id: `consumer ${consumer.key}`,
    text: literal(consumer.name),
    detail: joinFacts([t('palette:kind.consumer'), hasOneAccount ? literal(consumer.streamName) : within]),
    within,
    href: paths.consumer(cluster, streamPlace(consumer.stream), consumer.name),
  };
}

/** Says in brief where a subject goes, and leads to the rest. */
export function subjectEntry(t: Translate, cluster: string, route: SubjectRoute, isPartial: boolean): PaletteEntry {
  const { subject, stores, unknownStreams } = route;
  const [only] = stores;
  const none = t(isPartial || unknownStreams > 0 ? 'streams:route.noneKnown' : 'streams:route.none');
  const first = only && joinFacts([literal(only.stream.name), t(`model:health.${conditionOf(only.stream)}`)]);
  return {
    id: 'subject',
    text: t('streams:route.title', { subject: fullName(subject) }),
    detail: stores.length > 1 ? t('streams:count', { count: stores.length }) : (first ?? none),
    href: paths.streams(cluster, { filter: subject }),
  };
}
