import type { Finding } from './finding';
import type { Incident } from './incident';

/** For a cluster with one account: `APP / ORDERS` becomes `ORDERS`. */
export function withoutAccount(incident: Incident, account: string): Incident {
  const prefix = `${account} / `;
  const short = (name: string) => (name.startsWith(prefix) ? name.slice(prefix.length) : name);
  const shortened = (finding: Finding): Finding => ({
    ...finding,
    subjects: mapAll(finding.subjects, (subject) => ({ ...subject, name: short(subject.name) })),
    values: Object.fromEntries(
      Object.entries(finding.values).map(([key, value]) => [key, typeof value === 'string' ? short(value) : value]),
    ),
  });
  return { ...incident, findings: mapAll(incident.findings, shortened) };
}

function mapAll<Item>([first, ...rest]: readonly [Item, ...Item[]], change: (item: Item) => Item): [Item, ...Item[]] {
  return [change(first), ...rest.map(change)];
}
