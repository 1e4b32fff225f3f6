/**
 * The configurations that a stream passes through in a handover. They are kept as the servers report them, so that
 * closing any stream and opening it again changes nothing else.
 */
import { invariant } from '#lib/invariant.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { failoverPrefix, metadataOfMark, type FailoverMark } from '#domain/cluster/model/failover-mark.ts';
import { metadataOfSuccessor, type Successor } from '#domain/cluster/model/previous-copy.ts';
import { jsonText, parseJsonText } from '#domain/config/schema/json-text.ts';
import { isServerMetadata } from '#domain/config/schema/server-metadata.ts';
import { isList, isObject, plain, type Json, type JsonObject } from '#domain/config/schema/write.ts';
import { closedSubject, isClosed } from '#domain/base/closed-subject.ts';
import { settingsWhere } from '#domain/copying/settings.ts';
import type { ConversionChoices } from './handover.ts';

/** Marks a copy as made by one handover, which may therefore delete it. */
const ownerKey = 'conclave.handover';
/** Lets a person open a closed stream by hand. */
const subjectsKey = 'conclave.subjects';

const activeSettings = settingsWhere(({ isActive }) => isActive);
const notOnMirrors = settingsWhere(({ isNotOnMirrors }) => isNotOnMirrors);
/** A promoted mirror takes these from its origin, and keeps its other settings. */
const publishingSettings = settingsWhere(({ failover }) => failover === 'kept');
const notOnPromoted = settingsWhere(({ failover }) => failover === 'dropped');

export function settingsIn(text: string): JsonObject {
  const parsed = parseJsonText(text);
  const json = parsed.ok ? plain(parsed.value) : null;
  invariant(json !== null && isObject(json), 'settings were written as an object');
  return json;
}

export function without(settings: JsonObject, names: readonly string[]): JsonObject {
  return Object.fromEntries(Object.entries(settings).filter(([name]) => !names.includes(name)));
}

function only(settings: JsonObject, names: readonly string[]): JsonObject {
  return Object.fromEntries(Object.entries(settings).filter(([name]) => names.includes(name)));
}

export function textsIn(json: Json | undefined): readonly string[] {
  return (json !== undefined && isList(json) ? json : [json]).filter((one) => typeof one === 'string');
}

export function objectIn(json: Json | undefined): JsonObject {
  return json !== undefined && isObject(json) ? json : {};
}

function withMetadata(settings: JsonObject, added: JsonObject, isDropped = (_key: string) => false): JsonObject {
  const kept = Object.entries(objectIn(settings['metadata'])).filter(([key]) => !isDropped(key));
  return { ...settings, metadata: { ...Object.fromEntries(kept), ...added } };
}

/** Leaves out the metadata that servers write, and that differs between their versions. */
export function ownSettings(settings: JsonObject): JsonObject {
  return withMetadata(settings, {}, isServerMetadata);
}

export function convertedSettings(
  old: JsonObject,
  { to, storage, retention, replicas }: ConversionChoices,
): JsonObject {
  const dropped = [
    ...settingsWhere(({ snapshot }) => snapshot === 'dropped'),
    ...(to.cluster === null ? [] : ['placement']),
    ...(storage === 'memory' ? ['compression'] : []),
    ...(storage === 'memory' || replicas > 1 ? ['persist_mode'] : []),
  ];
  return { ...without(old, dropped), name: streamPlace(to.stream).name, storage, retention, num_replicas: replicas };
}

/** The temporary stream is on disk, unless the messages never were and never will be. It keeps all that it is given. */
export function temporarySettings(old: JsonObject, wanted: JsonObject, name: string): JsonObject {
  return { ...(old['storage'] === 'file' ? old : wanted), name, retention: 'limits' };
}

/**
 * A copy until its consumers are in place. With Interest retention it would keep nothing, and Conclave may have to
 * delete messages from it. A work queue cannot be made one later.
 */
export function provisionalSettings(wanted: JsonObject, handover: string): JsonObject {
  const retention = wanted['retention'] === 'workqueue' ? 'workqueue' : 'limits';
  return withMetadata({ ...wanted, retention, deny_delete: false, deny_purge: false }, { [ownerKey]: handover });
}

export function isMadeBy(handover: string, settings: JsonObject): boolean {
  return objectIn(settings['metadata'])[ownerKey] === handover;
}

export function closedSettings(settings: JsonObject, token: string): JsonObject {
  const closed = {
    ...without(settings, [...activeSettings, 'mirror', 'mirror_direct']),
    subjects: [closedSubject(token)],
  };
  return withMetadata(closed, { [subjectsKey]: textsIn(settings['subjects']).join(' ') });
}

/** A conversion sets these itself, and no stream can be created sealed. */
const notEdits = ['subjects', 'storage', 'retention', 'num_replicas', 'placement', 'sealed'];

/** Adds what somebody has changed on a stream since it was closed with the settings `old`. */
export function withEdits(settings: JsonObject, old: JsonObject, closed: JsonObject): JsonObject {
  const own = (one: JsonObject) => withMetadata(one, {}, (key) => key === subjectsKey || isServerMetadata(key));
  const [before, now] = [own(closedSettings(old, '')), own(closed)];
  const isEdited = (name: string) => jsonText(before[name] ?? false) !== jsonText(now[name] ?? false);
  const edited = Object.keys(without({ ...before, ...now }, notEdits)).filter(isEdited);
  return { ...without(settings, edited), ...only(now, edited) };
}

export function previousCopySettings(closed: JsonObject, successor: Successor): JsonObject {
  return withMetadata(closed, metadataOfSuccessor(successor), (key) => key === ownerKey || isServerMetadata(key));
}

export function limitIn(settings: JsonObject, name: string): number {
  const limit = Number(settings[name] ?? 0);
  return limit > 0 ? limit : Infinity;
}

/** In such a stream, a new message can displace one of its subject anywhere, and not only the oldest. */
export function limitsSubjects(settings: JsonObject): boolean {
  return limitIn(settings, 'max_msgs_per_subject') < Infinity;
}

/** Whether applications can publish to a stream. */
export function takesWrites(settings: JsonObject): boolean {
  return settings['mirror'] === undefined && !isClosed(textsIn(settings['subjects']));
}

export function mirrorSettings(settings: JsonObject, mirror: JsonObject): JsonObject {
  return { ...without(settings, notOnMirrors), mirror };
}

export function promotedSettings(mirror: JsonObject, origin: JsonObject, subjects: readonly string[]): JsonObject {
  // Servers refuse a duplicate window that is longer than `max_age`, and give a stream without one their default.
  const window = Number(origin['duplicate_window'] ?? 0);
  const fitsWindow = window > 0 && window <= (Number(mirror['max_age'] ?? 0) || Infinity);
  return {
    ...without(mirror, notOnPromoted),
    ...only(origin, publishingSettings),
    ...(fitsWindow && { duplicate_window: window }),
    subjects,
  };
}

/**
 * Lets a mirror or a closed stream take writes as planned. Its other settings stay as they are now, because a person may
 * have raised a limit since the plan, and the planned limit would then remove messages.
 */
export function openedSettings(current: JsonObject, planned: JsonObject): JsonObject {
  if (takesWrites(current)) return ownSettings(current);
  const promoted = promotedSettings(without(current, notOnMirrors), planned, []);
  return { ...without(promoted, ['subjects']), ...only(planned, [...notOnMirrors, 'metadata']) };
}

/** Takes back what {@link provisionalSettings} has changed, and leaves all else as it is now. */
export function finalSettings(current: JsonObject, wanted: JsonObject): JsonObject {
  const names = ['retention', 'deny_delete', 'deny_purge'];
  return withMetadata({ ...current, ...only(wanted, names) }, {}, (key) => key === ownerKey);
}

/** `null` removes the mark. */
export function withFailoverMark(settings: JsonObject, mark: FailoverMark | null): JsonObject {
  const isOutdated = (key: string) => key.startsWith(failoverPrefix) || key === subjectsKey;
  return withMetadata(settings, mark === null ? {} : metadataOfMark(mark), isOutdated);
}
