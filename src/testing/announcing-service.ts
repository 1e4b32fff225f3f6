import * as v from 'valibot';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { Triage } from '#domain/cluster/diagnosis/incident.ts';
import { advanceIncidents, type Incidents } from '#domain/cluster/diagnosis/incident-board.ts';
import { createRules } from '#domain/cluster/diagnosis/rules.ts';
import type { WebhookLevel } from '#domain/session/installation/webhook-status.ts';
import { clusterRow } from '#engine/session/cluster-row.ts';
import { announcementSchema } from '#service/webhook/announcement.ts';
import { Announcer } from '#service/webhook/announcer.ts';
import type { WebhookMessage } from '#service/webhook/message.ts';
import { Reports } from '#service/webhook/reports.ts';
import { at, TestCluster } from './builders.ts';
import { Replay } from './replay.ts';
import type { ClusterState } from './rule-table.ts';

const reports = new Reports({ url: () => 'http://console.test', tag: { id: 'prod', label: null }, targetName: 'prod' });

/** The real rules and incidents, with a poll every 2 s. */
export class AnnouncingService {
  readonly messages: WebhookMessage[] = [];
  triage: Triage | null = null;
  #replay: Replay;
  #incidents: Incidents = new Map();
  #announcer: Announcer;
  #ms = 0;

  constructor(
    private readonly level: WebhookLevel = 'critical',
    private readonly rules = createRules,
  ) {
    this.#replay = new Replay(undefined, rules());
    this.#announcer = new Announcer([], level, reports);
  }

  get sent(): readonly string[] {
    return this.messages.map(({ status, name }) => `${status} ${name}`);
  }

  /** `findings` stand in for those of the rules. */
  keep(state: ClusterState, duration: number, findings?: readonly Finding[]): this {
    for (const end = this.#ms + duration; this.#ms < end; this.#ms += 2000) {
      const moment = state instanceof TestCluster ? state : state(this.#ms, this.#ms + duration - end);
      const observations = moment instanceof TestCluster ? moment.poll(this.#ms) : moment.observations;
      const model = this.#replay.then(this.#ms + 100, observations);
      this.#incidents = advanceIncidents(this.#incidents, findings ?? this.#replay.findings, model);
      const incidents = new Map([...this.#incidents].map(([id, one]) => [id, { ...one, triage: this.triage }]));
      const view = {
        model,
        incidents,
        findings: this.#replay.diagnosis,
        cluster: clusterRow(model, 'C 1', null, null, null),
      };
      this.messages.push(...this.#announcer.observe({ view, failure: null }, model.now));
    }
    return this;
  }

  keepWithoutSession(duration: number): this {
    const failure = { problem: 'Nothing listens.', next: 'Start it.' };
    for (const end = this.#ms + duration; this.#ms < end; this.#ms += 2000)
      this.messages.push(...this.#announcer.observe({ view: null, failure }, at(this.#ms)));
    return this;
  }

  announceStop(cluster: TestCluster, name: string): this {
    this.#replay.then(this.#ms - 1000, [cluster.departureOf(name, this.#ms - 1000)]);
    return this;
  }

  /** Lets time pass without a poll. */
  skip(duration: number): this {
    this.#ms += duration;
    return this;
  }

  /** `without`: the fields that an older version did not store. */
  restart(without: readonly string[] = []): this {
    const text = JSON.stringify(this.#announcer.announced, (key, value: unknown) =>
      without.includes(key) ? undefined : value,
    );
    this.#replay = new Replay(undefined, this.rules());
    this.#incidents = new Map();
    this.#announcer = new Announcer(v.parse(v.array(announcementSchema), JSON.parse(text)), this.level, reports);
    return this;
  }
}
