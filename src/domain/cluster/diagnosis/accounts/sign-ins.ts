import type { DurationMs } from '#domain/base/time.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import { clusterSubject } from '#domain/cluster/diagnosis/conclave/cluster-subject.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import type { RefusedSignIn } from './sources.ts';
import { asUnknown } from './survey-rule.ts';

const minute: DurationMs = 60_000;
/** Servers refuse wrong credentials at once. They wait for an auth callout for 2 s by default, and often for 1 s. */
const longWait: DurationMs = 950;
/** A connection that lasted longer was not waiting for an auth callout. */
const longestWait: DurationMs = 15_000;
/** Servers do not tell whether they have an auth callout, and a few slow refusals also happen without one. */
const minSlow = 10;
/** Fewer are one application's trouble. */
const severalUsers = 3;
const failingId = 'signInsFailing';

/** Sign-ins are refused: those of many users, or many of one. */
export function signIns(): FindingRule {
  let general: readonly RuleResult[] = [];
  let single: readonly RuleResult[] = [];
  /** Refusals until then belong to a general failure, and do not count against their users afterwards. */
  let explainedUntil = -Infinity;
  return (input) => {
    const refusals = input.refusedSignIns()?.filter(({ isProbe }) => !isProbe);
    if (refusals === undefined) return asUnknown([...general, ...single]);
    const window = thresholdFor(input.thresholds, 'refused-sign-ins-window');
    const recent = within(refusals, window, input);
    const wasDown = general.some((one) => one.kind === 'unknown' || one.candidate.code === 'authCalloutDown');
    general = calloutDown(recent, wasDown && input.isRaised(failingId), input) ?? failing(refusals, input);
    if (input.isRaised(failingId)) explainedUntil = input.model.now;
    const unexplained = recent.filter(({ at }) => at > explainedUntil);
    single = general.length > 0 ? [] : ofEachUser(unexplained, window, input);
    return [...general, ...single];
  };
}

/** Servers report whatever does not speak NATS as a failed authentication. */
export const clientPortProbed: FindingRule = (input) => {
  const id = 'clientPortProbed';
  const all = input.refusedSignIns();
  if (all === null) return unknown(id);
  const window = thresholdFor(input.thresholds, 'refused-sign-ins-window');
  const probes = within(all, window, input).filter(({ isProbe }) => isProbe);
  if (probes.length < thresholdFor(input.thresholds, 'refused-sign-ins') * (input.isRaised(id) ? 0.8 : 1)) return [];
  const values = { refused: probes.length, window: { duration: window }, addresses: addressesOf(probes) };
  return bad({ id, code: id, severity: 'advice', subjects: [clusterSubject(input.model)], values });
};

function within(refusals: readonly RefusedSignIn[], time: DurationMs, { model }: RuleInput) {
  return refusals.filter(({ at }) => Math.abs(model.now - at) <= time);
}

function isSlow({ waited }: RefusedSignIn): boolean {
  return waited !== null && waited >= longWait && waited <= longestWait;
}

/** `null`: there is no sign of that. Clients give up, so a raised finding stays without further refusals. */
function calloutDown(
  recent: readonly RefusedSignIn[],
  isRaised: boolean,
  input: RuleInput,
): readonly RuleResult[] | null {
  const refusals = isRaised ? recent : within(recent, minute, input);
  const slow = refusals.filter(isSlow);
  const [first] = slow;
  if (first === undefined || slow.length < Math.max(minSlow, refusals.length / 2)) return null;
  if (Math.max(byUser(slow).size, addressesOf(slow).length) < severalUsers) return null;
  const hasService = input.hasCalloutService()?.value;
  if (hasService === undefined && isRaised) return unknown(failingId);
  if (hasService !== false) return null;
  return bad({
    id: failingId,
    code: 'authCalloutDown',
    severity: 'P1',
    subjects: [clusterSubject(input.model)],
    values: { refused: slow.length, waited: { duration: first.waited ?? 0 } },
    since: first.at,
  });
}

function failing(all: readonly RefusedSignIn[], input: RuleInput): readonly RuleResult[] {
  const refusals = within(all, minute, input);
  const limit = thresholdFor(input.thresholds, 'refused-sign-ins-critical') * (input.isRaised(failingId) ? 0.5 : 1);
  const users = [...byUser(refusals).keys()];
  const [first, last] = [refusals[0], refusals.at(-1)];
  if (first === undefined || last === undefined || refusals.length < limit || users.length < severalUsers) return [];
  // A single burst is over before anyone could act.
  if (last.at - first.at < minute / 4) return [];
  return bad({
    id: failingId,
    code: 'signInsFailing',
    severity: 'P1',
    subjects: [clusterSubject(input.model)],
    values: { refused: refusals.length, users: users.slice(0, 12), addresses: addressesOf(refusals) },
    since: first.at,
  });
}

function ofEachUser(recent: readonly RefusedSignIn[], window: DurationMs, input: RuleInput): readonly RuleResult[] {
  const limit = thresholdFor(input.thresholds, 'refused-sign-ins');
  return [...byUser(recent)].flatMap(([user, refusals]) => {
    const id = `signInsRefused:${user}`;
    if (refusals.length < limit * (input.isRaised(id) ? 0.8 : 1)) return [];
    const isConstant =
      within(refusals, minute, input).length >= thresholdFor(input.thresholds, 'refused-sign-ins-critical');
    const slow = refusals.filter(isSlow);
    const lacksCallout = 2 * slow.length > refusals.length && input.hasCalloutService()?.value === false;
    return bad({
      id,
      code: 'signInsRefused',
      severity: isConstant ? 'P2' : 'P3',
      subjects: [clusterSubject(input.model)],
      causedBy: [failingId],
      values: {
        ...{ user, refused: refusals.length, window: { duration: window }, addresses: addressesOf(refusals) },
        last: { time: refusals.at(-1)?.at ?? input.model.now },
        ...(lacksCallout && { waited: { duration: slow[0]?.waited ?? 0 } }),
      },
      since: refusals[0]?.at ?? null,
    });
  });
}

/** A client without a user is known by its address. */
function byUser(refusals: readonly RefusedSignIn[]): ReadonlyMap<string, readonly RefusedSignIn[]> {
  return Map.groupBy(refusals, ({ user, address }) => user ?? address ?? '?');
}

function addressesOf(refusals: readonly RefusedSignIn[]): readonly string[] {
  return [...new Set(refusals.flatMap(({ address }) => address ?? []))].slice(0, 12);
}
