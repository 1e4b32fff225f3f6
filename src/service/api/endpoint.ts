import * as v from 'valibot';
import type { Operation } from '#contract/contract.ts';
import type { BehindBook } from '#domain/cluster/trends/behind.ts';
import type { Person } from '#domain/session/access/roles.ts';
import type { SessionHolder } from '#engine/session/session-holder.ts';
import type { Translate } from '#text/translator.ts';
import type { MaintenanceGate } from '#service/maintenance/maintenance-gate.ts';

export interface ApiResponse {
  readonly status: number;
  readonly body: unknown;
}

export interface ApiContext {
  readonly person: Person;
  /** What this person's pages would be served from. */
  readonly source: Pick<SessionHolder, 'view' | 'status'>;
  /** Of the whole cluster. Look up only what is in the source. */
  readonly behind: BehindBook | undefined;
  readonly gate: MaintenanceGate;
  readonly t: Translate;
}

interface EndpointRule<Input, Output> {
  readonly method: 'GET' | 'POST';
  readonly summary: string;
  /** Whoever may use this part of the contract may use the endpoint. */
  readonly needs: Operation;
  /** The query of a GET, or the body of a POST. */
  readonly input: v.GenericSchema<unknown, Input>;
  readonly output: v.GenericSchema<unknown, Output>;
  /** `null`: not known now. */
  readonly read: (context: ApiContext, input: Input) => NoInfer<Output> | Promise<NoInfer<Output>> | null;
  readonly status?: (output: NoInfer<Output>) => number;
}

export type ApiEndpoint = Omit<EndpointRule<unknown, unknown>, 'read' | 'status'> & {
  readonly respond: (context: ApiContext, input: unknown) => Promise<ApiResponse>;
};

export const apiError = (status: number, error: string): ApiResponse => ({ status, body: { error } });

export function endpoint<Input, Output>({ read, status, ...rule }: EndpointRule<Input, Output>): ApiEndpoint {
  return {
    ...rule,
    async respond(context, input) {
      const given = v.safeParse(rule.input, input);
      if (!given.success) {
        const field = v.getDotPath(given.issues[0]);
        return apiError(
          400,
          field === null ? 'The body must be a JSON object.' : `"${field}" is missing, invalid or unknown.`,
        );
      }
      const body = await read(context, given.output);
      if (body === null) return apiError(503, 'This is unknown, because Conclave has not read the cluster yet.');
      return { status: status?.(body) ?? 200, body };
    },
  };
}
