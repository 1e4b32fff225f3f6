import type { Finding } from './finding.ts';
import type { Incident } from './incident.ts';

/** For a cluster with one account: `APP / ORDERS` becomes `ORDERS`. */
export function withoutAccount(incident: Incident, account: string): Incident {
  return { ...incident, findings: mapAll(incident.findings, (finding) => findingWithoutAccount(finding, account)) };
}

export function findingWithoutAccount<One extends Pick<Finding, 'subjects' | 'values'>>(
  finding: One,
  account: string,
): One {
  const prefix = `${account} / `;
  const short = (name: string) => (name.startsWith(prefix) ? name.slice(prefix.length) : name);
  return {
    ...finding,
    subjects: mapAll(finding.subjects, (subject) => ({ ...subject, name: short(subject.name) })),
    values: Object.fromEntries(
      Object.entries(finding.values).map(([key, value]) => [key, typeof value === 'string' ? short(value) : value]),
    ),
  };
}

function mapAll<Item>([first, ...rest]: readonly [Item, ...Item[]], change: (item: Item) => Item): [Item, ...Item[]] {
  return [change(first), ...rest.map(change)];
}
