import * as v from 'valibot';
import type { ServerName } from '#domain/base/ids.ts';
import type { ClusterModel, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { stopsWithout } from '#domain/cluster/model/usable-votes.ts';
import { streamVote } from '#domain/cluster/model/votes.ts';
import { parseJsonText } from '#domain/config/schema/json-text.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import { streamOf } from '#domain/actions/commands/subject.ts';

/** A group with fewer replicas stops with any one of their servers. */
const fewestTolerantReplicas = 3;

/** A server that holds the grant may stop at any moment. So a plan is refused if more could then stop than was accepted. */
export function withGrantedStop(plan: Plan, model: ClusterModel): Plan {
  const server = [...model.servers.values()].find(({ granted }) => granted !== undefined);
  if (server?.granted === undefined) return plan;
  const { permit } = plan;
  const isRefused = permit.kind === 'allowed' ? makesMoreStop(plan, model, server) : permit.reason === 'granted';
  if (!isRefused) return plan;
  return {
    ...plan,
    permit: { kind: 'refused', reason: 'granted' },
    granted: { ...server.granted, server: server.name },
  };
}

/** While its peers change, a group has less to spare than before and afterwards. */
function makesMoreStop({ command, effect }: Plan, model: ClusterModel, { name, granted }: ServerModel): boolean {
  const key = streamOf(command);
  const stream = key === null ? undefined : model.streams.get(key);
  const isThere = stream?.replicas.some(({ server }) => server === name) === true;
  // Someone who has the Maintenance page open can still empty the server first. A script does not look again.
  const isEmptying = (from: ServerName) => from === name && granted?.to === 'page';
  if (effect.kind === 'streamComes')
    return effect.replicas < fewestTolerantReplicas && effect.candidates.includes(name);
  if (effect.kind === 'serverEmpties') return !isEmptying(effect.server);
  if (effect.kind === 'streamChanges') return effect.moves;
  if (effect.kind === 'replicasChange') return isThere || effect.candidates.includes(name);
  if (command.kind === 'streamMove' && effect.kind === 'copyGoes')
    return !isEmptying(command.from) && (isThere || effect.candidates.includes(name));
  if (command.kind !== 'consumerCreate' && command.kind !== 'consumerUpdate') return false;
  const before = 'consumer' in command ? model.consumers.get(command.consumer)?.config?.replicas : 0;
  const replicas = replicasIn(command.config);
  return isThere && outlasts(stream, name) && replicas !== before && replicas > 0 && replicas < fewestTolerantReplicas;
}

function outlasts(stream: StreamModel, server: ServerName): boolean {
  const vote = streamVote(stream);
  return vote === null || !stopsWithout(vote, new Set([server]));
}

/** 0: as many as its stream has. */
function replicasIn(consumerConfig: string): number {
  const config = parseJsonText(consumerConfig);
  return config.ok && v.is(v.object({ num_replicas: v.number() }), config.value) ? config.value.num_replicas : 0;
}
