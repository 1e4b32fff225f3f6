import { keepMapIdentity } from '#domain/base/equality.ts';
import { accountCodes } from '#domain/cluster/diagnosis/accounts/codes.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { FindingLog, type FindingSpell } from '#domain/cluster/diagnosis/finding-log.ts';
import { accountOfSubject, findingRecords, type FindingRecord } from '#domain/cluster/diagnosis/finding-record.ts';
import { replicaCodes } from '#domain/cluster/diagnosis/replicas/codes.ts';
import { workCodes } from '#domain/cluster/diagnosis/work/codes.ts';
import type { EngineModule, ModuleContext, TenantContext, TopicReaders, TopicSource } from '#engine/session/module.ts';
import { Reads } from '#engine/session/reads.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';

/** What a tenant's own rules can find about its streams, consumers and limits. */
const tenantCodes: ReadonlySet<FindingCode> = new Set([
  ...workCodes,
  ...replicaCodes.filter((code) => code !== 'uniqueTagShared' && code !== 'noRoomToRebuild'),
  ...accountCodes.filter((code) => code.startsWith('account')),
]);

/** The history of the findings. */
export class FindingRecordsModule implements EngineModule {
  readonly log = new FindingLog();
  readonly #whole = recordsOf(this.log, () => true);
  readonly topics = this.#whole.topics;
  readonly #diagnosis: DiagnosisModule;
  #findings: readonly Finding[] = [];

  constructor({ modules }: ModuleContext) {
    this.#diagnosis = modules.get(DiagnosisModule);
  }

  update(): void {
    const { findings } = this.#diagnosis;
    if (findings !== this.#findings) this.log.observe(findings, (id) => this.#diagnosis.allSubjects(id));
    this.#findings = findings;
    this.#whole.update();
  }

  /** From the cluster's, because a tenant's own rules run only while it is looked at. */
  forTenant({ account }: TenantContext): TopicSource {
    return recordsOf(this.log, ({ code, subject }) => tenantCodes.has(code) && accountOfSubject(subject) === account);
  }
}

function recordsOf(log: FindingLog, sees: (spell: FindingSpell) => boolean) {
  const reads = new Reads<ReadonlyMap<string, FindingRecord>>();
  const topics: TopicReaders = {
    findingRecords: (_, { history = {} }) =>
      reads.get(JSON.stringify(history), [log.spells], (known) =>
        keepMapIdentity(known, findingRecords(log.spells.filter(sees), history)),
      ),
  };
  return { topics, update: () => reads.dropUnwanted() };
}
