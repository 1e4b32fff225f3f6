import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { commonRefusal, type PermitContext } from '#domain/actions/commands/action.ts';
import type { Command, Effect, Plan, PlanBasis } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { groupRefusal } from '#domain/actions/preconditions/group.ts';
import { administrationRefusal } from './administration.ts';

/** The parts of a plan for a stream or consumer. */
export interface AssetParts {
  readonly reason: RefusalReason | null;
  readonly basis: PlanBasis;
  readonly effect: Effect;
  /** The tokens after the account's API prefix; `null` if the request cannot be built. */
  readonly request: { readonly tokens: readonly string[]; readonly body: string } | null;
  readonly cli: string;
  readonly olderCli?: string;
}

/** Builds the plan for a command on `stream` or its contents. */
export function assetPlan(command: Command, stream: StreamKey, context: PermitContext, parts: AssetParts): Plan {
  const { reason, basis, effect, request, ...tool } = parts;
  const { account, domain } = streamPlace(stream);
  const prefix = context.apiPrefix(account, domain);
  return {
    command,
    permit: reason === null ? { kind: 'allowed' } : { kind: 'refused', reason },
    basis,
    effect,
    request:
      prefix === null || request === null ? null : { subject: [...prefix, ...request.tokens], body: request.body },
    ...tool,
    madeAt: context.now,
  };
}

/** Why a stream and its contents cannot be changed at all, or `null`. */
export function streamRefusal(model: ClusterModel, key: StreamKey, context: PermitContext): RefusalReason | null {
  const common = commonRefusal(model, context);
  if (common !== null) return common;
  const stream = model.streams.get(key);
  if (!stream || stream.source !== 'reported') return 'notReported';
  if (context.apiPrefix(stream.account, stream.domain) === null) return 'noAccess';
  return groupRefusal(model, stream, context);
}

/** Like {@link streamRefusal}, for configuration changes, which also need the meta leader. */
export function configRefusal(model: ClusterModel, key: StreamKey, context: PermitContext): RefusalReason | null {
  const reason = streamRefusal(model, key, context);
  if (reason !== null) return reason;
  return administrationRefusal(model, streamPlace(key).domain);
}

/** Serialises the non-null properties as a JSON object, with exact numbers. */
export function jsonBody(peers: Readonly<Record<string, string | number | bigint | boolean | null>>): string {
  const written = Object.entries(peers).flatMap(([name, value]) =>
    value === null ? [] : [`"${name}":${typeof value === 'string' ? JSON.stringify(value) : String(value)}`],
  );
  return `{${written.join(',')}}`;
}
