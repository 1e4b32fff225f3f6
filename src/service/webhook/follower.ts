import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { isLasting } from '#domain/cluster/diagnosis/lasting.ts';
import { serverDownId } from '#domain/cluster/diagnosis/subjects.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import { countUnnamedServers } from '#domain/cluster/model/unnamed-servers.ts';
import { isAboutConnection, isSame, partsOf, type Announcement } from './announcement.ts';
import { isoTime, messageOf, type WebhookMessage } from './message.ts';
import type { OpenFindings } from './open-findings.ts';
import { findAgainWithin, Recoveries } from './told.ts';

/** A finding has cleared once three checks of a slow rule have not found it (ms). */
const clearTime: DurationMs = 30_000;
/** No page lists an incident that is out of view, so no one could close it (ms). */
const expiresAfter: DurationMs = 86_400_000;

/** What the rules show at one moment. */
export interface Outlook {
  readonly incidents: readonly Incident[];
  readonly open: OpenFindings;
  readonly model: ClusterModel;
  readonly now: LocalMs;
}

/** An announcement as it continues, or its last message. */
type Course = Announcement | WebhookMessage;

/** Follows what was announced until it ends. */
export class Follower {
  readonly #recoveries = new Recoveries();
  /** Since when the rules could have found an incident, and have not. By key. */
  readonly #missing = new Map<string, { readonly since: LocalMs; readonly isVisible: boolean }>();

  /** Returns `before` itself if nothing has changed. */
  follow(before: Announcement, outlook: Outlook): Course {
    const { open, now } = outlook;
    const told = before.told.map((each) => this.#recoveries.update(each, open, now));
    const one = told.every((each, index) => each === before.told[index]) ? before : { ...before, told };
    const course = whileListed(one, outlook);
    if (course === null) return this.#whileMissing(one, outlook);
    this.#missing.delete(one.key);
    return 'status' in course || course.unseenSince === null ? course : { ...course, unseenSince: null };
  }

  #whileMissing(one: Announcement, { model, now }: Outlook): Course {
    const known = this.#missing.get(one.key);
    this.#missing.delete(one.key);
    if (!canBeJudged(one, model)) return one;
    const isVisible = isRecoveryVisible(one, model);
    const since = known?.isVisible === isVisible ? known.since : now;
    if (now - since >= timeToFindAgain(one, model)) {
      if (isVisible) return { ...endOf(one, 'resolved', since), endEstimated: true };
      // The service stores a loss. If it no longer has it, it is watching another cluster.
      if (isLasting(one.report.name) || now - (one.unseenSince ?? now) >= expiresAfter)
        return endOf(one, 'expired', now);
    }
    this.#missing.set(one.key, { since, isVisible });
    return isVisible || one.unseenSince !== null ? one : { ...one, unseenSince: now };
  }
}

/** `null`: no incident has it, not even a resolved one. */
function whileListed(one: Announcement, { incidents, open, model, now }: Outlook): Course | null {
  const isOwn = (incident: Incident) => !one.isAddition && isSame(one, incident);
  const holders = incidents.filter((each) => isOwn(each) || each.findings.some(({ id }) => id === one.cause));
  const ongoing = holders.filter(({ phase }) => phase !== 'resolved');
  const own = ongoing.find(isOwn);
  if (own !== undefined) return withPartsOf(own, one);
  // Its cause may have become a consequence of another.
  const isOpen = ongoing.some(({ findings }) =>
    findings.some(({ id, phase, lastSeen }) => id === one.cause && (phase === 'open' || now - lastSeen < clearTime)),
  );
  if (isOpen) {
    const hasRecovered = one.isAddition && one.told.every(({ subjects }) => subjects?.length === 0);
    return hasRecovered && canBeJudged(one, model) ? endOf(one, 'resolved', now) : one;
  }
  const named = one.told.filter(({ code }) => code === one.report.name);
  const heir = heirOf(named, open);
  if (heir !== undefined) return { ...one, cause: heir.id, told: named, isAddition: true };
  return holders.length > 0 ? endOf(one, 'resolved', now) : null;
}

/** The finding in which the trouble continues: it may have outlasted its cause, or become one of a group. */
function heirOf(told: Announcement['told'], open: OpenFindings): Finding | undefined {
  return told.flatMap((one) =>
    open.like(one).filter((finding) => one.subjects?.some((key) => open.mayBeAbout(finding, key))),
  )[0];
}

function withPartsOf(incident: Incident, one: Announcement): Announcement {
  const parts = partsOf(incident);
  const isKnown = parts.cause === one.cause && parts.findings.every((id) => one.findings.includes(id));
  return isKnown ? one : { ...one, ...parts };
}

function endOf({ key, report }: Announcement, status: 'resolved' | 'expired', at: LocalMs): WebhookMessage {
  return { ...messageOf(key, status, report), end: isoTime(Math.max(at, Date.parse(report.start))) };
}

/** Nothing is found about what is gone, and a stream that has lost its messages looks well. */
function isRecoveryVisible({ report, servers, streams }: Announcement, model: ClusterModel): boolean {
  const areIn = (listed: ReadonlyMap<string, unknown>, keys: readonly string[]) => keys.every((key) => listed.has(key));
  return !isLasting(report.name) && areIn(model.servers, servers) && areIn(model.streams, streams);
}

/** Whether the rules have the data to find it. Only then does it mean anything that they do not. */
function canBeJudged({ servers, streams }: Announcement, model: ClusterModel): boolean {
  if (model.link !== 'live' || !model.rounds.get('liveness')?.answered.length) return false;
  const listed = [...model.servers.values()].filter(({ name }) => servers.includes(name));
  // A server that is not listed has been removed, unless it is one of the peers without a name.
  if (listed.length < servers.length && countUnnamedServers(model) > 0) return false;
  if (!listed.every(({ presence }) => isInService(presence))) return false;
  if (streams.length === 0) return true;
  for (const { key, health } of model.streams.values())
    if ((health === 'unknown' || health === 'unreachable') && streams.includes(key)) return false;
  return true;
}

function timeToFindAgain(one: Announcement, { servers }: ClusterModel): DurationMs {
  const isAboutPresence =
    isAboutConnection(one) || [...servers.keys()].some((name) => serverDownId(name) === one.cause);
  return isAboutPresence ? findAgainWithin.presence : findAgainWithin.other;
}
