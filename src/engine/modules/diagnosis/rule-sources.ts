import { varzPoll } from '../../../collect/polls/varz-poll';
import { Survey } from '../../../collect/rounds/survey';
import type { RuleSources } from '../../../domain/cluster/diagnosis/rule-input';
import type { ClusterModel } from '../../../domain/cluster/model/cluster-model';
import type { ModuleContext } from '../../session/module';
import { ActivityModule } from '../activity/module';
import { AuditModule } from '../audit/module';
import { BalancesModule } from '../balances/module';
import { EchoModule } from '../echo/module';
import { HandoversModule } from '../handovers/module';
import { TrendsModule } from '../trends/module';
import { UsageModule } from '../usage/module';
import { ComparisonsModule } from '../comparisons/module';
import { createAccountSources } from './account-sources';
import { LinkPolls, LinkSurvey } from './link-survey';
import { replicaRemovals } from './replica-removals';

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
