import { approximate, compare, type Count } from '../../../base/count';
import { streamPlace, type ServerId, type ServerName, type StreamKey } from '../../../base/ids';
import type { DurationMs, LocalMs, ServerMs } from '../../../base/time';
import { reportedStreams } from '../../assembly/reports';
import type { ClusterModel, StreamModel } from '../../model/cluster-model';
import type { FindingSubject } from '../finding';
import type { FindingCandidate, FindingRule } from '../finding-rule';
import { serverDownId } from '../subjects';
import { worstFirst } from './assets';
import { Suspects, type Some } from './suspects';

/** The least that tells afterwards what a file stream held. Updated in place, as there is one for every stream. */
interface Held {
  server: ServerName;
  /** The process that reported it. Its streams share one string. */
  run: ServerId;
  lastSeq: Count;
  messages: Count;
  readonly created: ServerMs | null;
  readonly knownSince: LocalMs;
}

interface Loss {
  readonly code: 'streamsDropped' | 'streamRewound';
  readonly key: StreamKey;
  readonly held: Held;
  readonly at: LocalMs;
}

interface Member extends Loss {
  /** `null`: the stream is gone. */
  readonly lastSeq: Count | null;
}

/** A server deletes unassigned streams 30 s after its start, and it may take a minute more until Conclave is sure. */
const afterStart: DurationMs = 180_000;
/** Nothing repairs such a loss by itself. It is listed until the stream is back, or for this long. */
const listedFor: DurationMs = 3_600_000;
/** The record of a request to delete a stream may come later than the deletion, and a recovering store looks empty. */
const settlingTime: DurationMs = 15_000;

/** File streams that a server had before its restart, and that are gone or have lost their newest messages after it. */
export function lostOnRestart(): FindingRule {
  const suspects = new Suspects<Member>();
  const known = new Map<StreamKey, Held>();
  const losses = new Map<StreamKey, Loss>();
  return ({ model, requestedDeletions }) => {
    const { now, streams } = model;
    for (const [stream, stamp] of reportedStreams(model)) {
      const loss = stamp === null || losses.has(stream.key) ? null : note(model, stream, stamp.id, known);
      if (loss) losses.set(loss.key, loss);
    }
    for (const [key, held] of known) {
      if (streams.has(key)) continue;
      known.delete(key);
      if (hasJustRestarted(model, held)) losses.set(key, { code: 'streamsDropped', key, held, at: now });
    }
    const requested = losses.size > 0 ? requestedDeletions() : null;
    for (const [key, loss] of losses) {
      const stream = streams.get(key);
      const isOver = stream
        ? loss.code === 'streamsDropped' || isBack(stream, loss.held)
        : loss.code === 'streamRewound' || requested?.has(key) === true;
      if (isOver || now - loss.at > listedFor) losses.delete(key);
    }
    const dropping = serversThatDropped(model, losses.values());
    for (const [key, loss] of losses) {
      const stream = streams.get(key);
      const { server } = loss.held;
      if (stream && stream.group.leadership.kind !== 'led') suspects.keep(key);
      else if (stream || dropping.has(server) || suspects.isConfirmed(key)) {
        const id = `${loss.code}:${streamPlace(key).domain}`;
        const member = { ...loss, lastSeq: stream?.state?.lastSeq ?? null };
        suspects.add(now, { key, id, member, holdFor: settlingTime, asOf: stream ? stream.asOf : now });
      }
    }
    return suspects.results((members) => describe(model, members));
  };
}

/** Records what the stream holds, unless that is less than before its server's restart. */
function note(model: ClusterModel, stream: StreamModel, run: ServerId, known: Map<StreamKey, Held>): Loss | null {
  const { key, config, state, created, group } = stream;
  if (state === null || group.leadership.kind !== 'led') return null;
  const server = group.leadership.by;
  const held = known.get(key);
  if (held?.created !== created) {
    if (config?.storage === 'file')
      known.set(key, { server, run, lastSeq: state.lastSeq, messages: state.messages, created, knownSince: model.now });
    else known.delete(key);
  } else if (compare(state.lastSeq, held.lastSeq) < 0 && hasRestarted(model, held)) {
    known.delete(key);
    return { code: 'streamRewound', key, held, at: model.now };
  } else {
    held.server = server;
    held.run = run;
    held.lastSeq = state.lastSeq;
    held.messages = state.messages;
  }
  return null;
}

function hasRestarted({ servers }: ClusterModel, { server, run }: Held): boolean {
  return (servers.get(server)?.id ?? run) !== run;
}

function hasJustRestarted({ servers, now }: ClusterModel, { server, knownSince }: Held): boolean {
  const upSince = servers.get(server)?.upSince ?? null;
  return upSince !== null && upSince > knownSince && now - upSince < afterStart;
}

/** Created anew, or with all its sequences. */
function isBack({ created, state, group }: StreamModel, held: Held): boolean {
  if (group.leadership.kind !== 'led' || state === null) return false;
  return created !== held.created || compare(state.lastSeq, held.lastSeq) >= 0;
}

/** The servers that lost at least half of their streams. Fewer may have been deleted in an account that is not heard. */
function serversThatDropped({ servers }: ClusterModel, losses: Iterable<Loss>): ReadonlySet<ServerName> {
  const lost = new Map<ServerName, number>();
  for (const { code, held } of losses)
    if (code === 'streamsDropped') lost.set(held.server, (lost.get(held.server) ?? 0) + 1);
  return new Set([...lost].flatMap(([name, count]) => (count >= (servers.get(name)?.replicaCount ?? 0) ? [name] : [])));
}

function describe(model: ClusterModel, all: Some<Member>): Omit<FindingCandidate, 'id'> {
  const [first, ...others] = worstFirst(all, ({ held }) => approximate(held.messages));
  const subjectOf = ({ key }: Member): FindingSubject => {
    const { account, name } = streamPlace(key);
    return { kind: 'stream', stream: key, name: `${model.accounts.get(account)?.name ?? account} / ${name}` };
  };
  const servers = [...new Set(all.map(({ held }) => held.server))].sort();
  return {
    code: first.code,
    severity: 'P1',
    subjects: [subjectOf(first), ...others.slice(0, 11).map(subjectOf)],
    count: all.length,
    causedBy: servers.map(serverDownId),
    values: {
      servers,
      first: subjectOf(first).name,
      messages: all.reduce((sum, { held }) => sum + approximate(held.messages), 0),
      before: approximate(first.held.lastSeq),
      after: approximate(first.lastSeq ?? 0),
    },
    raiseAfter: 1,
  };
}
