import type { Collector } from '../../../collect/collector';
import type { AccountsPollDeps } from '../../../collect/polls/accounts-poll';
import type { ClientsPollDeps } from '../../../collect/polls/clients-poll';
import { varzPoll } from '../../../collect/polls/varz-poll';
import { Survey } from '../../../collect/rounds/survey';
import type { AccountSources } from '../../../domain/cluster/diagnosis/accounts/sources';
import type { RuleSources } from '../../../domain/cluster/diagnosis/rule-input';
import type { ClusterModel } from '../../../domain/cluster/model/cluster-model';
import type { VarzReply } from '../../../domain/replies/servers';
import type { EngineDeps } from '../../deps';
import type { ConnectRequest } from '../../protocol';
import type { ModelHost } from '../../session/model-host';
import type { SessionHistory } from '../../session-history';
import type { ClusterDocuments } from '../../storage/document-store';
import { createAccountSources, type AccountSourcesDeps } from './account-sources';
import { LinkPolls, LinkSurvey } from './link-survey';

export interface RuleSourcesDeps extends AccountSourcesDeps {
  /** For requests beyond the model's. */
  readonly polls: AccountsPollDeps & ClientsPollDeps;
  readonly request: ConnectRequest;
  readonly collector: Collector;
  readonly stateFault?: EngineDeps['stateFault'];
  readonly host: ModelHost;
  readonly history: SessionHistory;
  /** `null` while it is uncertain which cluster the model is of. */
  readonly documents: () => ClusterDocuments | null;
  readonly onError: (error: unknown) => void;
}

/** Gathers what the rules need beside the model. */
export class RuleSourcesReader {
  readonly #deps: RuleSourcesDeps;
  readonly #varz: Survey<readonly VarzReply[]>;
  readonly #links = new LinkSurvey();
  readonly #linkPolls: LinkPolls;
  readonly #accounts: AccountSources;

  constructor(deps: RuleSourcesDeps) {
    this.#deps = deps;
    this.#varz = new Survey({ period: 60_000, poll: varzPoll(deps.polls), onError: deps.onError });
    this.#linkPolls = new LinkPolls(deps.collector, deps.onError);
    this.#accounts = createAccountSources(deps);
  }

  /** Called for every model, so anything costly has to be a function. */
  read(model: ClusterModel): Omit<RuleSources, 'deviations' | 'losses' | 'unrecognised'> {
    const { request, history } = this.#deps;
    const links = () => this.#links.read(this.#deps.host.facts, model);
    this.#linkPolls.see(model, links);
    return {
      ...this.#accounts,
      model,
      facts: this.#deps.host.facts,
      links,
      stateFault: this.#deps.stateFault?.() ?? null,
      thresholds: request.thresholds ?? {},
      trends: history.trends.get()?.history ?? null,
      varz: this.#varz.read(model.now, model.link === 'live' && this.#deps.collector.isVisible),
      failedMessages: history.failedMessages.all,
    };
  }
}
