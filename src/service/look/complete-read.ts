import { hasFeature } from '#domain/base/version.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import type { ClusterFacts } from '#domain/cluster/facts/facts.ts';
import { isPublicKey } from '#domain/session/access/account-route.ts';
import type { AccessLevel } from '#domain/session/access/levels.ts';

/** Whether each server has sent the details of the streams that it has listed. It costs far less than a model. */
export function hasAllDetails({ servers }: ClusterFacts): boolean {
  return servers
    .values()
    .flatMap(({ accounts }) => accounts.values())
    .every(({ latest, kept }) => latest.streams.keys().every((name) => kept.get(name)?.config != null));
}

/** Whether all else that the rules read has arrived. Asking starts the polls that run only for them. */
export function isCompleteRead(sources: RuleSources, level: AccessLevel): boolean {
  const { summary, streams, rounds } = sources.model;
  return (
    rounds.has('liveness') &&
    hasSurveys(sources, level) &&
    summary.reading === null &&
    summary.readingConsumers === null &&
    streams.values().every(({ config }) => config !== null) &&
    (level === 'account' || (hasServers(sources) && hasNames(sources)))
  );
}

function hasSurveys({ accounts, ownExpiry, userJwts }: RuleSources, level: AccessLevel): boolean {
  const [list, own] = [accounts(), ownExpiry()];
  const hasJwts = level !== 'account' && list?.value.accounts.some(({ id }) => isPublicKey(id)) === true;
  return list !== null && own !== null && (!hasJwts || userJwts() !== null);
}

/** VARZ is awaited until its deadline, so it also shows a distant server that the first polls did not wait for. */
function hasServers({ model: { servers, rounds }, varz }: RuleSources): boolean {
  const all = [...servers.values()];
  const hasHealth = all.every(({ version }) => hasFeature(version, 'healthPolls'));
  return (
    varz !== null &&
    varz.value.every(({ server }) => servers.has(server.name)) &&
    all.every(
      ({ id, health }) => varz.value.some(({ server }) => server.id === id) && (health !== null || !hasHealth),
    ) &&
    (['routes', 'gateways', 'leafs'] as const).every((request) => rounds.has(request))
  );
}

/** Only an account's list of names shows a stream that no server reports. */
function hasNames({ model, facts }: RuleSources): boolean {
  return model.accounts.values().every(({ id, access }) => access === 'none' || facts.accounts.get(id)?.names != null);
}
