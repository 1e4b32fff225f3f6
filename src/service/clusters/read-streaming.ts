import * as v from 'valibot';
import { monitorOrigin, streamingClusterId } from '#domain/session/installation/streaming-setting.ts';
import type { StreamingSignIn } from '#domain/streaming/system/system.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { commaList } from '#service/comma-list.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import type { StartFailure } from '#service/failure.ts';
import { resolveAccountTarget, type NatsTarget } from '#service/nats/target.ts';
import { forCluster } from './labels.ts';

/** What the command line says about one NATS Streaming system. */
export interface StreamingSetup {
  /** Of the cluster whose pages show it, and to which it can be moved. */
  readonly label: string | null;
  readonly target: NatsTarget;
  /** Has the target's own `credentials`, by which the transport knows where to connect. */
  readonly signIn: StreamingSignIn;
}

/** No message quotes a monitor's URL, because it may contain a password. */
export function readStreaming(
  flags: ServiceFlags,
  env: NodeJS.ProcessEnv,
  labels: readonly string[],
): Result<readonly StreamingSetup[], StartFailure> {
  const named = readTargets(flags['streaming-context'] ?? [], env, labels);
  if (!named.ok) return named;
  const names = named.value.map(({ target }) => target.name);
  const monitors = bySystem('--streaming-monitor', flags['streaming-monitor'] ?? [], names);
  if (!monitors.ok) return monitors;
  const clusterIds = bySystem('--streaming-cluster', flags['streaming-cluster'] ?? [], names);
  if (!clusterIds.ok) return clusterIds;
  const systems: StreamingSetup[] = [];
  for (const { label, target } of named.value) {
    const { name } = target;
    const urls = monitors.value(name).flatMap(commaList);
    const origins = v.safeParse(v.array(monitorOrigin), urls);
    if (!origins.success)
      return err({
        problem: `A --streaming-monitor of "${name}" is not the address of a monitoring port.`,
        next: `Write --streaming-monitor ${name}=http://HOST:8222,http://OTHER:8222, without a path or credentials.`,
      });
    const [clusterId = null, ...others] = clusterIds.value(name);
    if (others.length > 0 || (clusterId !== null && !v.is(streamingClusterId, clusterId)))
      return err({
        problem: `--streaming-cluster must give "${name}" one cluster ID, without spaces or wildcards.`,
        next: `Write --streaming-cluster ${name}=ID with the servers' cluster_id, or leave it out if there is only one.`,
      });
    const signIn = { ...target.signIn, name, clusterId, monitors: [...new Set(origins.output)] };
    systems.push({ label, target, signIn });
  }
  return ok(systems);
}

function readTargets(
  words: readonly string[],
  env: NodeJS.ProcessEnv,
  labels: readonly string[],
): Result<readonly Omit<StreamingSetup, 'signIn'>[], StartFailure> {
  const named: Omit<StreamingSetup, 'signIn'>[] = [];
  for (const { label, value } of words.map((word) => forCluster(word, labels))) {
    if (label === null && labels.length > 1)
      return err({
        problem: 'With several clusters, each --streaming-context must say which one it belongs to.',
        next: `Write --streaming-context LABEL=CONTEXT, where LABEL is one of these: ${labels.join(', ')}.`,
      });
    if (value.includes('://'))
      return err({
        problem: '--streaming-context takes a nats context, not a URL.',
        next: 'Save one first: nats context add NAME --server nats://HOST:4222',
      });
    const target = resolveAccountTarget(value, env);
    if (!target.ok) return target;
    if (named.some((other) => other.target.name === target.value.name))
      return err({
        problem: `Two NATS Streaming systems would be called "${target.value.name}".`,
        next: 'Give --streaming-context once for each system, with contexts of different names.',
      });
    named.push({ label, target: target.value });
  }
  return ok(named);
}

/** Sorts the values of an option that takes `NAME=VALUE`, or with a single system also `VALUE`. */
function bySystem(
  flag: string,
  words: readonly string[],
  names: readonly string[],
): Result<(name: string) => readonly string[], StartFailure> {
  if (words.length > 0 && names.length === 0)
    return err({
      problem: `${flag} needs --streaming-context.`,
      next: 'Add --streaming-context NAME, a nats context with the NATS servers that the streaming clients connect to.',
    });
  const values = words.map((word) => forCluster(word, names));
  if (values.some(({ label, value }) => label === null && (names.length > 1 || /^[^:/]*=/.test(value))))
    return err({
      problem: `A ${flag} does not name one of the NATS Streaming systems.`,
      next: `Start its value with NAME=, where NAME is one of these: ${names.join(', ')}.`,
    });
  return ok((name) => values.filter(({ label }) => (label ?? name) === name).map(({ value }) => value));
}
