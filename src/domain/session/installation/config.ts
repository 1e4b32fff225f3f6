import * as v from 'valibot';
import type { AuditPolicy, AuditTarget } from './audit-target.ts';
import { labelEntry, type ColouredLabel } from './cluster-label.ts';
import type { ConfigFault, ConfigFieldFault } from './config-fault.ts';
import { parseConfig } from './config-text.ts';
import { embedSetting } from './embed-setting.ts';
import { maybeAudit } from './maybe-audit.ts';
import { defaultPollLimits, pollBudgetSetting, type PollLimits } from './poll-limits.ts';
import type { StreamingAddress } from './streaming-address.ts';
import { streamingEntry, streamingSetting } from './streaming-setting.ts';
import { readThreshold, thresholdTable, type ThresholdName, type Thresholds } from './thresholds.ts';

/** This installation's settings, from the `config.json` next to the page. */
export interface InstallationConfig {
  /** Clusters offered on the connect screen. Never includes credentials. */
  readonly servers: readonly { readonly name: string; readonly urls: readonly string[] }[];
  readonly labels: readonly ColouredLabel[];
  /** The prefix pattern under which the system account imports an account's `$JS.API.>`. */
  readonly accountPrefix: string;
  /** Where actions are recorded besides the browser: a subject captured by a stream in an audit account. */
  readonly audit: AuditTarget | null;
  /** Allows changes from a page served over plain HTTP. */
  readonly allowWriting: boolean;
  /** Of the diagnosis rules. */
  readonly thresholds: Thresholds;
  readonly pollBudget: PollLimits;
  /** `origins`: of the pages that may show `embed.html` in a frame. */
  readonly embed: { readonly origins: readonly string[] };
  /** NATS Streaming systems offered on their page. */
  readonly streaming: readonly StreamingAddress[];
}

/** The parsed file. Invalid settings are treated as absent. */
export interface ParsedInstallationConfig {
  readonly config: InstallationConfig;
  readonly faults: readonly ConfigFault[];
}

export const defaults: InstallationConfig = {
  servers: [],
  labels: [],
  accountPrefix: '{account}.$JS.API',
  audit: null,
  allowWriting: false,
  thresholds: {},
  pollBudget: defaultPollLimits,
  embed: { origins: [] },
  streaming: [],
};

const server = v.object({ name: v.string(), urls: v.pipe(v.array(v.string()), v.minLength(1)) });
const audit = v.object({
  subject: v.optional(v.string(), 'audit.console.{user}'),
  policy: v.picklist(['required', 'best-effort', 'off'] satisfies AuditPolicy[]),
});

/** Faults that could conceal a required audit setting. No changes are allowed while there are any. */
export function faultsThatMayHideAudit({ faults }: ParsedInstallationConfig): readonly ConfigFault[] {
  return faults.filter(({ kind }) => kind !== 'unknown');
}

export function mayHideAudit(reading: ParsedInstallationConfig): boolean {
  return faultsThatMayHideAudit(reading).length > 0;
}

/** Parses each setting separately, so that an error in one does not lose the others. */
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

  const config: InstallationConfig = {
    servers: setting(
      'servers',
      v.array(server),
      itemsOf(file['servers']).filter((one) => v.is(server, one)),
    ),
    labels: setting('labels', v.array(labelEntry), defaults.labels),
    accountPrefix: setting('accountPrefix', v.string(), defaults.accountPrefix),
    audit: setting<AuditTarget | null>('audit', audit, defaults.audit),
    allowWriting: setting('allowWriting', v.boolean(), defaults.allowWriting),
    thresholds: Object.hasOwn(file, 'thresholds') ? readThresholds(file['thresholds'], faults) : {},
    pollBudget: setting('pollBudget', pollBudgetSetting, defaults.pollBudget),
    embed: setting('embed', embedSetting, defaults.embed),
    streaming: setting('streaming', streamingSetting, defaults.streaming),
  };
  return { config, faults: [...faults, ...unknownFields(file)] };
}

/** Adds a fault for each invalid value. */
function readThresholds(written: unknown, faults: ConfigFault[]): Thresholds {
  const part = 'thresholds';
  if (!isRecord(written)) faults.push({ kind: 'wrong', field: part, part });
  const thresholds: Partial<Record<ThresholdName, number>> = {};
  for (const [name, text] of Object.entries(isRecord(written) ? written : {})) {
    if (!isThresholdName(name)) continue;
    const value = readThreshold(name, text);
    if (value === null) faults.push({ kind: 'wrong', field: `${part}.${name}`, part });
    else thresholds[name] = value;
  }
  return thresholds;
}

function isThresholdName(name: string): name is ThresholdName {
  return Object.hasOwn(thresholdTable, name);
}

function faultOf(part: keyof InstallationConfig, issue: v.BaseIssue<unknown>): ConfigFieldFault {
  const subPath = v.getDotPath(issue);
  return {
    kind: issue.received === 'undefined' ? 'missing' : 'wrong',
    field: subPath === null ? part : `${part}.${subPath}`,
    part,
  };
}

function unknownFields(file: JsonFields): readonly ConfigFieldFault[] {
  const items = (part: string, known: object) =>
    itemsOf(file[part]).map((one, at): [string, unknown, object] => [`${part}.${String(at)}.`, one, known]);
  const parts: readonly [string, unknown, object][] = [
    ['', file, defaults],
    ['thresholds.', file['thresholds'], thresholdTable],
    ['audit.', file['audit'], audit.entries],
    ['pollBudget.', file['pollBudget'], pollBudgetSetting.entries],
    ['embed.', file['embed'], embedSetting.entries],
    ...items('servers', server.entries),
    ...items('labels', labelEntry.entries),
    ...items('streaming', streamingEntry.entries),
  ];
  return parts.flatMap(([path, part, known]) =>
    Object.entries(isRecord(part) ? part : {})
      .filter(([name]) => !Object.hasOwn(known, name))
      .map(([name, value]) => ({
        // If `audit` is present, no other field is a misspelling of it.
        kind: !Object.hasOwn(file, 'audit') && maybeAudit(name, value) ? 'maybeAudit' : 'unknown',
        field: `${path}${name}`,
      })),
  );
}

function itemsOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

type JsonFields = Readonly<Record<string, unknown>>;

function isRecord(value: unknown): value is JsonFields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
