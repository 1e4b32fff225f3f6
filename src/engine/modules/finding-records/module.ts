import { keepMapIdentity } from '#domain/base/equality.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { FindingLog, type FindingSpell } from '#domain/cluster/diagnosis/finding-log.ts';
import { findingRecords, type FindingRecord } from '#domain/cluster/diagnosis/finding-record.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';
import { Reads } from '#engine/session/reads.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';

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
    const { findings } = this.#diagnosis.rechecks;
    if (findings !== this.#findings) this.log.observe(findings, (id) => this.#diagnosis.allSubjects(id));
    this.#findings = findings;
    this.#whole.update();
  }
}

export function recordsOf(log: FindingLog, sees: (spell: FindingSpell) => boolean) {
  const reads = new Reads<ReadonlyMap<string, FindingRecord>>();
  const topics: TopicReaders = {
    findingRecords: (_, { history = {} }) =>
      reads.get(JSON.stringify(history), [log.spells], (known) =>
        keepMapIdentity(known, findingRecords(log.spells.filter(sees), history)),
      ),
  };
  return { topics, update: () => reads.dropUnwanted() };
}
