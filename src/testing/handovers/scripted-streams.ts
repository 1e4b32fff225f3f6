/** Streams that respond to the requests of a handover as servers do. */
import { serverMs } from '#domain/base/time.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { textsIn } from '#domain/handovers/settings.ts';
import { err, ok } from '#lib/result.ts';

/** Requests change this object. */
export interface ScriptedStreams {
  /** The settings of each, by name. */
  readonly streams: Record<string, JsonObject>;
  /** The sequences of the messages in each. Other streams are empty. An update applies `max_msgs`. */
  readonly messages?: Record<string, readonly number[]>;
  /** These have other messages under those sequences. */
  readonly rewritten?: readonly string[];
  /** No request gets through. */
  isCut?: boolean;
  /** The last settings of those that have been deleted. */
  deleted?: Record<string, JsonObject>;
  /** Until they are updated, these have no leader. */
  leaderless?: readonly string[];
  /** Until they are updated, these are reported as not found. Only the meta leader knows them. */
  unstarted?: readonly string[];
  readonly losesCreateReply?: boolean;
  /** A stream that is created just before the request to create it arrives. */
  readonly createdByOther?: JsonObject;
}

interface ScriptedRequest {
  readonly tokens: readonly string[];
  readonly body: string;
}

const notFound = { error: { code: 404, err_code: 10059, description: 'stream not found' } };
const nameInUse = { error: { code: 400, err_code: 10058, description: 'stream name already in use' } };

/** The part of a handover's site that these streams can answer. */
export function scriptedSite(world: ScriptedStreams): object {
  const request = (_to: unknown, sent: ScriptedRequest) => {
    if (world.isCut) return Promise.resolve(err({ kind: 'notLive' }));
    const reply = respond(world, sent);
    return Promise.resolve(
      reply ? ok(new TextEncoder().encode(JSON.stringify(reply))) : err({ kind: 'outcomeUnknown' }),
    );
  };
  return {
    request,
    change: request,
    publish: () => Promise.resolve(err({ kind: 'silent' })),
    shortReplicas: () => Promise.resolve([]),
    digests({
      place,
      from,
      to,
    }: {
      readonly place: { readonly name: string };
      readonly from: number;
      readonly to: number;
    }) {
      const held = world.messages?.[place.name]?.filter((seq) => seq >= from && seq <= to) ?? [];
      const sign = world.rewritten?.includes(place.name) ? -1 : 1;
      return Promise.resolve(ok(held.map((seq) => ({ seq, time: serverMs(seq), bytes: 1, digest: sign * seq }))));
    },
  };
}

/** `null`: the reply is lost. */
function respond(world: ScriptedStreams, { tokens, body }: ScriptedRequest): object | null {
  const { streams, messages = {} } = world;
  const [kind, verb] = tokens;
  const name = tokens[verb === 'MSG' ? 3 : 2] ?? '';
  const sent = (body === '' ? {} : JSON.parse(body)) as JsonObject;
  if (kind === 'STREAM' && verb === 'NAMES') {
    const listens = (stream: string) => textsIn(streams[stream]?.['subjects']).some((one) => one === sent['subject']);
    return { streams: Object.keys(streams).filter(listens) };
  }
  if (verb === 'CREATE') {
    if (world.createdByOther) streams[name] = world.createdByOther;
    if (name in streams) return nameInUse;
    streams[name] = sent;
    if (world.losesCreateReply) return null;
  }
  const config = streams[name];
  if (config === undefined) return notFound;
  if (kind === 'CONSUMER') return { consumers: [], missing: [], total: 0, limit: 256 };
  if (verb === 'INFO' && world.unstarted?.includes(name)) return notFound;
  if (verb === 'DELETE') {
    world.deleted = { ...world.deleted, [name]: config };
    Reflect.deleteProperty(streams, name);
  }
  if (verb === 'PURGE') messages[name] = messages[name]?.filter((seq) => seq >= Number(sent['seq'])) ?? [];
  if (verb === 'MSG') messages[name] = messages[name]?.filter((seq) => seq !== sent['seq']) ?? [];
  if (verb === 'UPDATE') {
    streams[name] = sent;
    if (world.messages?.[name]) world.messages[name] = world.messages[name].slice(-Number(sent['max_msgs']));
    for (const list of ['leaderless', 'unstarted'] as const)
      world[list] = world[list]?.filter((one) => one !== name) ?? [];
  }
  const cluster = world.leaderless?.includes(name) ? {} : { leader: 'n1' };
  const held = world.messages?.[name] ?? [];
  const state = { messages: held.length, bytes: 0, first_seq: held[0] ?? 0, last_seq: held.at(-1) ?? 0 };
  return { config: streams[name] ?? config, state, cluster };
}
