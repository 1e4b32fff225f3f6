import { varzPoll } from '#collect/polls/varz-poll.ts';
import { Survey } from '#collect/rounds/survey.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import { AuditModule } from '#engine/modules/audit/module.ts';
import { BalancesModule } from '#engine/modules/balances/module.ts';
import { EchoModule } from '#engine/modules/echo/module.ts';
import { HandoversModule } from '#engine/modules/handovers/module.ts';
import { TrendsModule } from '#engine/modules/trends/module.ts';
import { UsageModule } from '#engine/modules/usage/module.ts';
import { ComparisonsModule } from '#engine/modules/comparisons/module.ts';
import { createAccountSources } from './account-sources.ts';
import { LinkPolls, LinkSurvey } from './link-survey.ts';
import { replicaRemovals } from './replica-removals.ts';

/** Called for every model, so anything costly has to be a function. */
export type RuleSourcesReader = (model: ClusterModel) => Omit<RuleSources, 'deviations' | 'losses' | 'unrecognised'>;

/** Gathers what the rules need beside the model. */
export function ruleSourcesReader(context: ModuleContext): RuleSourcesReader {
  const { modules, collector, host, engine, request, onError } = context;
  const varz = new Survey({ period: 60_000, poll: varzPoll(modules.get(UsageModule).polls), onError });
  const linkSurvey = new LinkSurvey();
  const linkPolls = new LinkPolls(collector, onError);
  const trends = modules.get(TrendsModule);
  const balances = modules.get(BalancesModule).book;
  const accounts = createAccountSources(context);
  const echo = modules.get(EchoModule);
  return (model) => {
    const limited = [...new Set([context.transport, ...collector.ownConnections.values()])]
      .map(({ givenUp }) => givenUp ?? null)
      .filter((subjects) => subjects !== null);
    const links = () => linkSurvey.read(host.facts, model);
    linkPolls.see(model, links);
    return {
      ...accounts,
      model,
      facts: host.facts,
      links,
      balances,
      apiEchoes: [...echo.rows.values()],
      givenUpSubjects: limited.length === 0 ? null : [...new Set(limited.flat())],
      demotedUser: context.demotedUser(),
      stateFault: engine.stateFault?.() ?? null,
      thresholds: request.thresholds ?? {},
      behind: trends.history.behind,
      trends: trends.history,
      varz: varz.read(model.now, model.link === 'live' && collector.isVisible),
      comparisons: modules.get(ComparisonsModule).all,
      replicaRemovals: () =>
        replicaRemovals(modules.get(ActivityModule).activity.rows, modules.get(AuditModule).log.entries),
      heldStreams: modules.get(HandoversModule).heldStreams(model),
      failedMessages: modules.get(ActivityModule).failures.failures,
    };
  };
}
