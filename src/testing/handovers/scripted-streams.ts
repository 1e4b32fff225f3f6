/** Streams that respond to the requests of a handover as servers do. */
import type { JsonObject } from '../../domain/config/schema/write';
import { textsIn } from '../../domain/handovers/settings';

/** Requests change this object. */
export interface ScriptedStreams {
  /** The settings of each, by name. */
  readonly streams: Record<string, JsonObject>;
  /** The sequences of the messages in each. Other streams are empty. An update applies `max_msgs`. */
  readonly messages?: Record<string, readonly number[]>;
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

/** `null`: the reply is lost. */
export function respond(
  world: ScriptedStreams,
  { tokens: [kind, verb, name = ''], body }: ScriptedRequest,
): object | null {
  const { streams } = world;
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
