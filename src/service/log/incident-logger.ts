import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { isProblem, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import type { Incidents } from '#domain/cluster/diagnosis/incident-board.ts';
import { englishTranslator } from '#text/english.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import type { Terminal } from '#service/terminal.ts';

/** Logs each finding of an incident when it is first open or changes its severity, and the incident's end. */
export class IncidentLogger {
  readonly #t = englishTranslator();
  readonly #open = new Map<string, { readonly title: string; readonly findings: Set<string> }>();

  constructor(private readonly terminal: Terminal) {}

  observe(incidents: Incidents): void {
    for (const [id, { title }] of this.#open) {
      const phase = incidents.get(id)?.phase;
      if (phase === 'open' || phase === 'recovering') continue;
      this.#open.delete(id);
      // It may have joined the incident of its cause.
      const fate = phase === 'resolved' ? 'Resolved' : 'No longer listed';
      this.terminal.say(`${fate}: ${title}.`, { event: 'incident', incident: id });
    }
    for (const incident of incidents.values())
      for (const finding of incident.findings)
        if (finding.phase === 'open' && finding.severity !== 'advice') this.#note(incident, finding);
  }

  #note(incident: Incident, finding: Finding): void {
    const { code, severity } = finding;
    const key = `${finding.id} ${code} ${severity}`;
    const known = this.#open.get(incident.id);
    if (known?.findings.has(key)) return;
    const { title, evidence } = describeFinding(this.#t, finding);
    if (known) known.findings.add(key);
    else this.#open.set(incident.id, { title, findings: new Set([key]) });
    const facts = { event: 'incident', incident: incident.id, code, severity, state: incident.triage?.kind } as const;
    if (severity === 'P1' && isProblem(incident))
      this.terminal.explain({ problem: `${title}.`, next: evidence }, facts);
    else this.terminal.warn(`${title}. ${evidence}`, facts);
  }
}
