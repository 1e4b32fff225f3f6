import * as v from 'valibot';
import type { AuditPolicy, AuditTarget } from './audit-target';
import type { ConfigFault, ConfigFieldFault } from './config-fault';
import { parseConfig } from './config-text';
import { maybeAudit } from './maybe-audit';

/** Settings of this installation, from `config.json` beside the page. */
export interface InstallationConfig {
  /** Clusters offered on the connect screen. Never a login. */
  readonly servers: readonly { readonly name: string; readonly urls: readonly string[] }[];
  /** Pattern of the prefix under which the system account imports an account's `$JS.API.>`. */
  readonly accountPrefix: string;
  /** Where changes are written down beside the browser: a subject that a stream of an audit account takes. */
  readonly audit: AuditTarget | null;
  /** Lets a page that came over plain http change things. */
  readonly allowWriting: boolean;
}

/** What a file says; whatever is wrong in it stands as if it were not there. */
export interface ParsedInstallationConfig {
  readonly config: InstallationConfig;
  readonly faults: readonly ConfigFault[];
}

export const defaults: InstallationConfig = {
  servers: [],
  accountPrefix: '{account}.$JS.API',
  audit: null,
  allowWriting: false,
};

const server = v.object({ name: v.string(), urls: v.pipe(v.array(v.string()), v.minLength(1)) });
const audit = v.object({
  subject: v.optional(v.string(), 'audit.console.{user}'),
  policy: v.picklist(['required', 'best-effort', 'off'] satisfies AuditPolicy[]),
});

/** Behind these an audit may be hidden that the file asks for: while there are any, nothing is to be changed. */
export function faultsThatMayHideAudit({ faults }: ParsedInstallationConfig): readonly ConfigFault[] {
  return faults.filter(({ kind }) => kind !== 'unknown');
}

export function mayHideAudit(reading: ParsedInstallationConfig): boolean {
  return faultsThatMayHideAudit(reading).length > 0;
}

/** Reads each setting by itself: a slip in one loses none of the others. */
export function readConfig(bytes: Uint8Array): ParsedInstallationConfig {
  const parsed = parseConfig(bytes);
  if (!parsed.ok) return { config: defaults, faults: [parsed.error] };
  const file = parsed.value;
  if (!isRecord(file)) return { config: defaults, faults: [{ kind: 'noObject' }] };
  const faults: ConfigFault[] = [];

  const setting = <Value>(
    part: keyof InstallationConfig,
    schema: v.GenericSchema<unknown, Value>,
    otherwise: Value,
  ): Value => {
    if (!Object.hasOwn(file, part)) return otherwise;
    const read = v.safeParse(schema, file[part]);
    if (read.success) return read.output;
    faults.push(...read.issues.map((issue) => faultOf(part, issue)));
    return otherwise;
  };

  const listed: readonly unknown[] = Array.isArray(file['servers']) ? file['servers'] : [];
  const config: InstallationConfig = {
    servers: setting(
      'servers',
      v.array(server),
      listed.filter((one) => v.is(server, one)),
    ),
    accountPrefix: setting('accountPrefix', v.string(), defaults.accountPrefix),
    audit: setting<AuditTarget | null>('audit', audit, defaults.audit),
    allowWriting: setting('allowWriting', v.boolean(), defaults.allowWriting),
  };
  return { config, faults: [...faults, ...unknownFields(file, listed)] };
}

function faultOf(part: keyof InstallationConfig, issue: v.BaseIssue<unknown>): ConfigFieldFault {
  const subPath = v.getDotPath(issue);
  return {
    kind: issue.received === 'undefined' ? 'missing' : 'wrong',
    field: subPath === null ? part : `${part}.${subPath}`,
    part,
  };
}

function unknownFields(file: JsonFields, servers: readonly unknown[]): readonly ConfigFieldFault[] {
  const parts: readonly [string, unknown, object][] = [
    ['', file, defaults],
    ['audit.', file['audit'], audit.entries],
    ...servers.map((one, at): [string, unknown, object] => [`servers.${String(at)}.`, one, server.entries]),
  ];
  return parts.flatMap(([path, part, known]) =>
    Object.entries(isRecord(part) ? part : {})
      .filter(([name]) => !Object.hasOwn(known, name))
      .map(([name, value]) => ({
        // Where the audit is in its place, no other field is meant to be it.
        kind: !Object.hasOwn(file, 'audit') && maybeAudit(name, value) ? 'maybeAudit' : 'unknown',
        field: `${path}${name}`,
      })),
  );
}

type JsonFields = Readonly<Record<string, unknown>>;

function isRecord(value: unknown): value is JsonFields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
