import { consumerPlace, streamPlace } from '#domain/base/ids.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding, FindingSubject, FindingValue } from '#domain/cluster/diagnosis/finding.ts';
import type { AffectedStream } from '#domain/cluster/incidents/incident.ts';

const withheld = '•••';

/** Values in the words of NATS, or versions. Any other text counts as a name. */
const neutralValues: readonly string[] = ['version', 'newest', 'fixed', 'setting', 'fields', 'blocks'];

/** The names in one report: as they are, or each replaced by a numbered one. */
export class ReportNames {
  readonly #byKind = new Map<string, Map<string, string>>();

  constructor(readonly isReplacing: boolean) {}

  of(kind: 'cluster' | 'domain' | 'server' | 'tag' | 'account' | 'stream' | 'consumer' | 'name', name: string): string {
    if (!this.isReplacing || name === '') return name;
    const known = this.#byKind.get(kind) ?? new Map<string, string>();
    const alias = known.get(name) ?? `${kind}-${known.size + 1}`;
    this.#byKind.set(kind, known.set(name, alias));
    return alias;
  }

  stream({ key, accountName }: AffectedStream): string {
    const { account, name } = streamPlace(key);
    return `${this.isReplacing ? this.of('account', account) : accountName} / ${this.of('stream', name)}`;
  }

  /** With nothing but what the report may say. */
  finding<One extends Pick<Finding, 'code' | 'subjects' | 'values'>>(finding: One): One {
    const subjects = finding.subjects.map((one) => ({
      ...one,
      name: this.isReplacing ? this.#aliasOf(one) : one.name,
    }));
    const values = Object.entries(finding.values).map(
      ([key, value]) => [key, mayBeSecret(finding.code, key) ? withheld : this.#value(key, value)] as const,
    );
    return { ...finding, subjects, values: Object.fromEntries(values) };
  }

  #aliasOf(subject: FindingSubject): string {
    if (subject.kind === 'stream') return this.stream({ key: subject.stream, accountName: '' });
    if (subject.kind === 'account') return this.of('account', subject.account);
    if (subject.kind !== 'consumer') return this.of(subject.kind === 'meta' ? 'domain' : subject.kind, subject.name);
    const { stream, name } = consumerPlace(subject.consumer);
    return `${this.stream({ key: stream, accountName: '' })} / ${this.of('consumer', name)}`;
  }

  #value(key: string, value: FindingValue): FindingValue {
    if (typeof value === 'number') return value;
    // The reader's time zone is unknown.
    if (typeof value === 'object' && 'time' in value) return { text: utcText(new Date(value.time).toISOString()) };
    if (!this.isReplacing || neutralValues.includes(key)) return value;
    if (typeof value === 'string') return this.#anyName(value);
    if ('text' in value) return withheld;
    return 'length' in value ? value.map((one) => this.#anyName(one)) : value;
  }

  #anyName(text: string): string {
    const known = (name: string) => [...this.#byKind.values()].find((aliases) => aliases.has(name))?.get(name);
    return text
      .split(' / ')
      .map((name) => known(name) ?? (/^\d+$/.test(name) ? name : this.of('name', name)))
      .join(' / ');
  }
}

/** People put secrets into metadata, and type passwords in place of users. */
function mayBeSecret(code: FindingCode, key: string): boolean {
  return key === 'changes' || (key.startsWith('user') && !code.includes('Jwt'));
}

export function utcText(iso: string): string {
  return `${iso.slice(0, 19).replace('T', ' ')} UTC`;
}
