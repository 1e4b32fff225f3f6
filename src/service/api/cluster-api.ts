import { may } from '#contract/contract.ts';
import type { Rate } from '#contract/limits.ts';
import type { Person } from '#domain/session/access/roles.ts';
import { ConsumerTimesModule } from '#engine/modules/consumer-times/module.ts';
import { tenantOf } from '#engine/tenant/tenants.ts';
import { invariant } from '#lib/invariant.ts';
import { englishTranslator } from '#text/english.ts';
import type { OpenCluster } from '#service/clusters/open-cluster.ts';
import { Allowance } from '#service/guard/allowance.ts';
import { MaintenanceGate } from '#service/maintenance/maintenance-gate.ts';
import { apiError, type ApiResponse } from './endpoint.ts';
import { endpoints } from './endpoints.ts';

/** Of each person but tenants, who have their own limits. Each page of a list sorts its rows. */
const readRate: Rate = { burst: 500, perSecond: 50 };

/** Responds to the requests that the service has admitted. Reads come from the model, and cost the servers nothing. */
export class ClusterApi {
  readonly #t = englishTranslator();
  readonly #gate: MaintenanceGate;
  readonly #reads = new Map<string, Allowance>();

  constructor(private readonly cluster: Pick<OpenCluster, 'holder' | 'tenantGuard'>) {
    this.#gate = new MaintenanceGate(cluster.holder, this.#t);
  }

  async respond(person: Person, path: string, input: unknown): Promise<ApiResponse> {
    const { holder, tenantGuard } = this.cluster;
    const { account } = person;
    const asked = endpoints.get(path);
    invariant(asked !== undefined && may(person, asked.needs), 'the route has checked the path and the role');
    const isAdmitted =
      account === undefined
        ? asked.method === 'POST' || this.#readsOf(person).take()
        : tenantGuard.take(account, asked.needs);
    if (!isAdmitted) return apiError(429, 'Too many requests.');
    const tenant = account === undefined ? undefined : tenantOf(holder, account);
    if (tenant === null) return apiError(429, 'Too many accounts are being served.');
    tenant?.useModel();
    const behind = holder.session?.modules?.get(ConsumerTimesModule).behind.book;
    return asked.respond({ person, source: tenant ?? holder, behind, gate: this.#gate, t: this.#t }, input);
  }

  #readsOf({ name }: Person): Allowance {
    const reads = this.#reads.getOrInsertComputed(
      name,
      () => new Allowance(readRate, this.cluster.holder.engine.clock),
    );
    return reads;
  }
}
