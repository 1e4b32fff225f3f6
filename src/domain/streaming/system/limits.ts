import { patternMatches } from '#domain/session/access/rights.ts';
import type { ChannelLimits } from './channel.ts';
import type { StreamingStore } from './system.ts';

type PatternLimits = StreamingStore['channelLimits'][number];

/**
 * A channel has the limits of the narrowest pattern that matches it.
 * https://github.com/nats-io/nats-streaming-server/blob/v0.25.6/stores/common.go#L138
 */
export function limitsOfChannel(store: StreamingStore, channel: string): ChannelLimits {
  return matching(store.channelLimits, channel).at(-1)?.limits ?? store.limits;
}

/**
 * Fills in the limits as they are configured, where 0 inherits and a negative number means no limit. A server does so
 * only when it becomes active. https://github.com/nats-io/nats-streaming-server/blob/v0.25.6/stores/limits.go#L108
 */
export function withInheritedLimits(store: StreamingStore): StreamingStore {
  const resolved = new Map<string, ChannelLimits>();
  for (const { pattern: subject } of store.channelLimits.toSorted(widestFirst)) {
    let parent = store.limits;
    for (const { pattern, limits } of matching(store.channelLimits, subject)) {
      parent = resolved.get(pattern) ?? inherit(limits, parent);
      resolved.set(pattern, parent);
    }
  }
  const channelLimits = store.channelLimits.map(({ pattern, limits }) => ({
    pattern,
    limits: resolved.get(pattern) ?? limits,
  }));
  return { ...store, channelLimits };
}

function inherit(own: ChannelLimits, parent: ChannelLimits): ChannelLimits {
  const limit = (name: keyof ChannelLimits) => (own[name] === 0 ? parent[name] : Math.max(own[name], 0));
  return {
    maxMessages: limit('maxMessages'),
    maxBytes: limit('maxBytes'),
    maxAge: limit('maxAge'),
    maxSubscriptions: limit('maxSubscriptions'),
    maxInactivity: limit('maxInactivity'),
  };
}

function matching(all: readonly PatternLimits[], subject: string): readonly PatternLimits[] {
  const tokens = subject.split('.');
  return all.filter(({ pattern }) => patternMatches(pattern, tokens)).sort(widestFirst);
}

/** The first token that differs decides, so `a.>` counts as narrower than `*.b`. */
function widestFirst(a: PatternLimits, b: PatternLimits): number {
  const [first, second] = [narrowness(a.pattern), narrowness(b.pattern)];
  return first < second ? -1 : Number(first > second);
}

function narrowness(pattern: string): string {
  return pattern
    .split('.')
    .map((token) => (token === '>' ? 0 : token === '*' ? 1 : 2))
    .join('');
}
