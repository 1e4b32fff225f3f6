import { varzPoll } from '../../../collect/polls/varz-poll';
import { Survey } from '../../../collect/rounds/survey';
import type { AccountSources } from '../../../domain/cluster/diagnosis/accounts/sources';
import type { RuleSources } from '../../../domain/cluster/diagnosis/rule-input';
import type { ClusterModel } from '../../../domain/cluster/model/cluster-model';
import type { VarzReply } from '../../../domain/replies/servers';
import type { ModuleContext } from '../../session/module';
import { ActivityModule } from '../activity/module';
import { TrendsModule } from '../trends/module';
import { UsageModule } from '../usage/module';
import { createAccountSources } from './account-sources';
import { LinkPolls, LinkSurvey } from './link-survey';

/** Gathers what the rules need beside the model. */
export class RuleSourcesReader {
  readonly #deps: ModuleContext;
  readonly #varz: Survey<readonly VarzReply[]>;
  readonly #links = new LinkSurvey();
  readonly #linkPolls: LinkPolls;
  readonly #trends: TrendsModule;
  readonly #accounts: AccountSources;

  constructor(deps: ModuleContext) {
    this.#deps = deps;
    this.#varz = new Survey({
      period: 60_000,
      poll: varzPoll(deps.modules.get(UsageModule).polls),
      onError: deps.onError,
    });
    this.#linkPolls = new LinkPolls(deps.collector, deps.onError);
    this.#trends = deps.modules.get(TrendsModule);
    this.#accounts = createAccountSources(deps);
  }

  /** Called for every model, so anything costly has to be a function. */
  read(model: ClusterModel): Omit<RuleSources, 'deviations' | 'losses' | 'unrecognised'> {
    const { request, modules } = this.#deps;
    const links = () => this.#links.read(this.#deps.host.facts, model);
    this.#linkPolls.see(model, links);
    return {
      ...this.#accounts,
      model,
      facts: this.#deps.host.facts,
      links,
      stateFault: this.#deps.engine.stateFault?.() ?? null,
      thresholds: request.thresholds ?? {},
      trends: this.#trends.history,
      varz: this.#varz.read(model.now, model.link === 'live' && this.#deps.collector.isVisible),
      failedMessages: modules.get(ActivityModule).failedMessages.all,
    };
  }
}
