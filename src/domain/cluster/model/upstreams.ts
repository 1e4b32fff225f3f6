import type { Count } from '../../base/count';
import type { StreamKey } from '../../base/ids';
import type { DurationMs } from '../../base/time';
import type { SourceFacts } from '../../replies/jsz';
import type { StreamModel } from './cluster-model';
import { upstreamStalledAfter } from './upstream-silence';

/** A mirror or source relationship, as reported by the receiving stream's leader. */
export interface UpstreamLink {
  readonly kind: 'mirror' | 'source';
  /** Name of the other stream. */
  readonly name: string;
  /** `null`: the stream is in another account or domain, or is unknown. */
  readonly stream: StreamKey | null;
  /** The API prefix of the other stream's account or domain. */
  readonly external: string | null;
  /** Messages not yet received. `null`: unknown, because without contact a server reports 0 whatever it is missing. */
  readonly lag: Count | null;
  /** Time since the upstream was last seen; `null`: never. */
  readonly active: DurationMs | null;
  readonly error: string | null;
  readonly state: UpstreamState;
}

export type UpstreamState =
  | 'even'
  | 'behind'
  /** The upstream has not been seen for a while. */
  | 'silent'
  | 'failing'
  /** No current report: the receiving stream has no responding leader. */
  | 'unknown';

/** A stream's upstreams, and the streams that read from it. */
export interface UpstreamLinks {
  readonly into: readonly UpstreamLink[];
  readonly outOf: readonly UpstreamLink[];
}

export function upstreamLinksOf(stream: StreamModel, streams: readonly StreamModel[]): UpstreamLinks {
  const near = streams.filter(({ account, domain }) => account === stream.account && domain === stream.domain);
  const keys = new Map(near.map(({ name, key }) => [String(name), key]));
  const into = upstreamsOf(stream).map(([kind, facts]) =>
    upstreamLink(kind, facts, facts.name, facts.external === undefined ? (keys.get(facts.name) ?? null) : null, stream),
  );
  const outOf = near.flatMap((other) =>
    upstreamsOf(other)
      .filter(([, { name, external }]) => name === stream.name && external === undefined)
      .map(([kind, facts]) => upstreamLink(kind, facts, other.name, other.key, other)),
  );
  return { into, outOf };
}

function upstreamsOf({ mirror, sources }: StreamModel): readonly (readonly [UpstreamLink['kind'], SourceFacts])[] {
  return [
    ...(mirror === null ? [] : [['mirror', mirror] as const]),
    ...sources.map((source) => ['source', source] as const),
  ];
}

function upstreamLink(
  kind: UpstreamLink['kind'],
  facts: SourceFacts,
  name: string,
  stream: StreamKey | null,
  { group, config }: StreamModel,
): UpstreamLink {
  const { lag, active, error, external } = facts;
  const state = group.leadership.kind === 'led' ? stateOf(facts, upstreamStalledAfter(config, facts)) : 'unknown';
  const isKnown = lag !== 0 || state === 'even';
  return { kind, name, stream, external: external ?? null, lag: isKnown ? lag : null, active, error, state };
}

function stateOf({ lag, active, error }: SourceFacts, stalledAfter: DurationMs): UpstreamState {
  if (error !== null) return 'failing';
  if (active === null || active > stalledAfter) return 'silent';
  return lag === 0 ? 'even' : 'behind';
}
