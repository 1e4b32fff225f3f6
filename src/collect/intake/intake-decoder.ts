import type { ServerName, StreamName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Observation, RequestKind, Undecodable } from '#domain/replies/observation.ts';
import { assertNever } from '#lib/invariant.ts';
import type { Decoded, ReplyProblem } from '#wire/decoded.ts';
import { offlineReason } from '#wire/stream-names.ts';
import { decodeApi, decodeLookup } from './decode-api.ts';
import { decodeEvent } from './decode-event.ts';
import { decodeNames } from './decode-names.ts';
import { decodeReply, type ServerReply } from './decode-reply.ts';
import type { IntakeEntry } from './intake.ts';

/** The decoded content of one intake entry. */
export interface DecodedEntry {
  readonly observations: readonly Observation[];
  /** The sender, if it can be determined. */
  readonly server: ServerName | null;
  readonly problem: ReplyProblem | null;
}

interface OpenRound {
  readonly request: RequestKind;
  readonly startedAt: LocalMs;
  readonly responseTimes: Map<ServerName, DurationMs>;
  readonly undecodable: Undecodable[];
  /** Of servers that are asked in turn. One by one, they would show consumers without their leaders. */
  readonly heldBack: Observation[];
}

interface EndedRound {
  readonly round: OpenRound;
  readonly end: IntakeEntry & { kind: 'roundEnd' };
}

const nothing: DecodedEntry = { observations: [], server: null, problem: null };

/** Maximum undecodable replies kept per round. Further ones are dropped. */
const maxUndecodable = 100;

/** Decodes the intake log entry by entry. The only path from raw input to observations, both live and in a replay. */
export class IntakeDecoder {
  readonly #open = new Map<number, OpenRound>();
  /** A late reply still counts for its round until the next one of that request has ended. */
  readonly #latest = new Map<RequestKind, EndedRound>();

  take(entry: IntakeEntry): DecodedEntry {
    switch (entry.kind) {
      case 'link':
      case 'ports':
      case 'access':
      case 'periods':
      case 'oversize':
        return observed(entry);
      case 'roundBegin':
        this.#open.set(entry.round, {
          request: entry.request,
          startedAt: entry.at,
          responseTimes: new Map(),
          undecodable: [],
          heldBack: [],
        });
        return nothing;
      case 'reply':
        return this.#reply(entry);
      case 'roundEnd':
        return this.#end(entry);
      case 'event':
        return fromDecoded(decodeEvent(entry.subject, entry.payload, entry.at, entry.account));
      case 'api': {
        const report = decodeApi(entry);
        return report.ok ? observed({ kind: 'api', ...report.value }) : fromDecoded(report);
      }
      case 'lookup':
        return fromDecoded(decodeLookup(entry));
      case 'names':
        return fromDecoded(decodeNames(entry));
      case 'untold':
        return observed({ kind: 'offline', at: entry.at, account: entry.account, reasons: reasonsOf(entry.infos) });
      default:
        return assertNever(entry);
    }
  }

  #reply(entry: IntakeEntry & { kind: 'reply' }): DecodedEntry {
    const decoded = fromReply(decodeReply(entry.family, entry.payload, entry.at));
    const { server, problem } = decoded;
    const open = this.#open.get(entry.round);
    const ended = open ? undefined : [...this.#latest.values()].find(({ end }) => end.round === entry.round);
    const round = open ?? ended?.round;
    // A refusal is a valid response, not a decoding failure.
    if (problem?.kind === 'undecodable') keep(round, problem.undecodable);
    if (server === null) return decoded;
    noteResponse(round, server, entry.at);
    if (open?.request === 'consumers') {
      open.heldBack.push(...decoded.observations.map(asDetails));
      return { ...decoded, observations: [] };
    }
    if (open) return decoded;
    const late: Observation = { kind: 'lateReply', at: entry.at, server };
    const amended = ended ? [roundOf(ended)] : [];
    return { ...decoded, observations: [...decoded.observations, late, ...amended] };
  }

  /** Skips a round whose start was not recorded, because its list of responders is incomplete. */
  #end(entry: IntakeEntry & { kind: 'roundEnd' }): DecodedEntry {
    const round = this.#open.get(entry.round);
    if (!round) return nothing;
    this.#open.delete(entry.round);
    for (let i = 0; i < entry.damaged; i += 1) {
      keep(round, { what: round.request, reason: 'could not be unpacked', server: null });
    }
    const ended = { round, end: entry };
    this.#latest.set(round.request, ended);
    const held = round.heldBack.splice(0);
    return { ...nothing, observations: [...(entry.interrupted ? [] : held), roundOf(ended)] };
  }
}

function asDetails(observation: Observation): Observation {
  return observation.kind === 'accountPlacement' ? { ...observation, kind: 'accountDetails' } : observation;
}

function roundOf({ round, end }: EndedRound): Observation {
  return {
    kind: 'round',
    round: {
      id: end.round,
      request: round.request,
      startedAt: round.startedAt,
      endedAt: end.at,
      answered: [...round.responseTimes.keys()],
      responseTimes: new Map(round.responseTimes),
      undecodable: [...round.undecodable],
      interrupted: end.interrupted,
    },
  };
}

function fromReply(decoded: Decoded<ServerReply>): DecodedEntry {
  if (decoded.ok) return { ...decoded.value, problem: null };
  const problem = decoded.error;
  const server = problem.kind === 'refused' ? problem.refusal.server : problem.undecodable.server;
  return { observations: [], server, problem };
}

function reasonsOf(infos: Extract<IntakeEntry, { kind: 'untold' }>['infos']): ReadonlyMap<StreamName, string> {
  const reasons = new Map<StreamName, string>();
  for (const { stream, payload } of infos) {
    const reason = offlineReason(payload);
    if (reason !== null) reasons.set(stream, reason);
  }
  return reasons;
}

/** A server's first response counts. The clock may have been set back meanwhile. */
function noteResponse(round: OpenRound | undefined, server: ServerName, at: LocalMs): void {
  if (round && !round.responseTimes.has(server)) round.responseTimes.set(server, Math.max(at - round.startedAt, 0));
}

function keep(round: OpenRound | undefined, undecodable: Undecodable): void {
  if (round && round.undecodable.length < maxUndecodable) round.undecodable.push(undecodable);
}

function observed(observation: Observation): DecodedEntry {
  return { observations: [observation], server: null, problem: null };
}

function fromDecoded(decoded: Decoded<readonly Observation[]>): DecodedEntry {
  return decoded.ok
    ? { observations: decoded.value, server: null, problem: null }
    : { observations: [], server: null, problem: decoded.error };
}
