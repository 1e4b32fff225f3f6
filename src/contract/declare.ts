import * as v from 'valibot';
import type { AccountId } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { AccessRule } from './access.ts';
import type { Reader } from './arguments/reading.ts';
import type { AuditRule } from './audit-rule.ts';

/** Carries a type, and nothing at run time. */
export interface Typed<T> {
  readonly type?: T;
}

export const typed = <T>(): Typed<T> => ({});

/** A request of a page, and its response. */
export interface OperationRule<Args, Value> {
  readonly access: AccessRule;
  /** Holds every account, stream and consumer that it reads to the asker's account. */
  readonly args: Reader<Args>;
  readonly value: Typed<Value>;
  readonly audit: NoInfer<AuditRule<Args, Value>>;
  /** It changes nothing and its response is the same for everyone, so pages that repeat it may share one request. */
  readonly isShared?: true;
  readonly tenant?: NoInfer<TenantRule<Args, Value>>;
}

/** What differs for a tenant of the service. */
export interface TenantRule<Args, Value> {
  readonly args?: (args: Args, account: AccountId) => Args;
  /** Its own part of the response. */
  readonly value?: (value: Value, account: AccountId) => Value;
  /** All tenants together cause one request in this time. */
  readonly every?: DurationMs;
  /** The lower rate limit of what is stored. Runs have their own, so that one that is held up can be cancelled. */
  readonly rate?: 'changes' | 'runs';
}

export const operation = <Args, Value>(rule: OperationRule<Args, Value>) => rule;

/** An operation on the connections of a page that has an engine to itself. The service's belong to the service. */
export function ownSession<Args, Value>(): OperationRule<Args, Value> {
  return { access: { role: null, byTenant: false, scopes: [] }, args: v.never(), value: {}, audit: 'ownSession' };
}

/** Rows that the engine keeps current for as long as a page watches them. */
export function topic<Row>(access: AccessRule): { readonly access: AccessRule; readonly row: Typed<Row> } {
  return { access, row: {} };
}
