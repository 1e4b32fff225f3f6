/** Takes one step of a handover from `OLD` to `NEW`, on empty streams that respond as servers do. */
import type { ApiRequest, HandoverSite } from '../../commands/handovers/site';
import { SiteStream } from '../../commands/handovers/site-stream';
import type { HandoverContext, Step } from '../../commands/handovers/step';
import { accountId, domainName, streamKey, streamName } from '../../domain/base/ids';
import { localMs } from '../../domain/base/time';
import type { JsonObject } from '../../domain/config/schema/write';
import { conversionSteps } from '../../domain/handovers/course';
import type { HandoverStep } from '../../domain/handovers/handover';
import type { HandoverRecord } from '../../domain/handovers/record';
import { textsIn } from '../../domain/handovers/settings';
import { err, ok } from '../../lib/result';

/** The step changes this object. */
export interface ScriptedStreams {
  /** The settings of each, by name. */
  readonly streams: Record<string, JsonObject>;
  /** The last settings of those that the step has deleted. */
  deleted?: Record<string, JsonObject>;
  /** Until they are updated, these have no leader. */
  leaderless?: readonly string[];
  /** Until they are updated, these are reported as not found. Only the meta leader knows them. */
  unstarted?: readonly string[];
  readonly losesCreateReply?: boolean;
  /** A stream that is created just before the step's own request arrives. */
  readonly createdByOther?: JsonObject;
}

type Planned = Record<'old' | 'wanted', JsonObject> & Partial<Pick<HandoverRecord, 'kind' | 'steps'>>;

const keyOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));
const notFound = { error: { code: 404, err_code: 10059, description: 'stream not found' } };
const nameInUse = { error: { code: 400, err_code: 10058, description: 'stream name already in use' } };

export function scriptedStep(step: Step, name: HandoverStep['name'], planned: Planned, world: ScriptedStreams) {
  const site = {
    request(_api, request) {
      const reply = respond(world, request);
      return Promise.resolve(
        reply ? ok(new TextEncoder().encode(JSON.stringify(reply))) : err({ kind: 'outcomeUnknown' }),
      );
    },
    publish: () => Promise.resolve(err({ kind: 'silent' })),
    shortReplicas: () => Promise.resolve([]),
  } as Pick<HandoverSite, 'request' | 'publish' | 'shortReplicas'> as HandoverSite;
  let now = 0;
  const clock = {
    now: () => localMs(now),
    after(ms: number, then: () => void) {
      now += ms;
      queueMicrotask(then);
      return () => undefined;
    },
  };
  const patience = { clock, signal: new AbortController().signal, ms: 1000 };
  const { kind = 'convert', steps = conversionSteps('mirror', 1) } = planned;
  const record = {
    id: 'run',
    kind,
    legs: [{}],
    steps,
    step: steps.findIndex((one) => one.name === name),
    old: JSON.stringify(planned.old),
    wanted: JSON.stringify(planned.wanted),
    lastSeq: 0,
    closedAt: null,
    consumers: [],
    untouched: [],
    tally: {},
  };
  const [from, to] = ['OLD', 'NEW'].map((stream) => new SiteStream(site, keyOf(stream), patience));
  const ignore = () => undefined;
  const context = { record, from, to, note: ignore, report: ignore, save: () => Promise.resolve(ok(null)) };
  return step(context as unknown as HandoverContext);
}

/** `null`: the reply is lost. */
function respond(world: ScriptedStreams, { tokens: [kind, verb, name = ''], body }: ApiRequest): object | null {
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
    for (const list of ['leaderless', 'unstarted'] as const)
      world[list] = world[list]?.filter((one) => one !== name) ?? [];
  }
  const cluster = world.leaderless?.includes(name) ? {} : { leader: 'n1' };
  const state = { messages: 0, bytes: 0, first_seq: 0, last_seq: 0 };
  return { config: streams[name] ?? config, state, cluster };
}
