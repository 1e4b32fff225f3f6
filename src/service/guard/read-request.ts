import * as v from 'valibot';
import type { EvacuationRequest } from '../../domain/actions/evacuation/evacuation';
import type { ListEdit } from '../../domain/actions/expected/edit';
import { consumerName } from '../../domain/base/ids';
import type {
  CloseLossRequest,
  IncidentTriageRequest,
  PlannedStopRequest,
  RecognitionRequest,
  TriageDecision,
} from '../../domain/cluster/diagnosis/incident';
import type { ClientQuery } from '../../domain/cluster/model/client-list';
import type { Credentials } from '../../domain/session/access/credentials';
import type { AccountSignIn } from '../../domain/session/access/identity';
import type { Operation } from '../../domain/session/access/roles';
import type { MoveChoices, MoveRequest } from '../../domain/streaming/move/move';
import type { OpName, Ops } from '../../engine/protocol';
import type { SignInOp } from '../../engine/sign-in/sign-in-ops';
import { isRecord } from '../../lib/is-record';
import { command, confirmedPlan } from './command-reader';
import { account, byKind, domain, localTime, named, server, shape, stream, text, upTo } from './fields';
import { queryRules } from './query-readers';
import type { Reader } from './reading';

type PlainOp = Exclude<OpName, 'accountQuery'>;

const secret = v.string();
const entry = { stream, consumer: v.nullable(named(consumerName)) };
const setAside = { reason: text, until: localTime };
const moveChoices = shape<MoveChoices>({
  ...{ system: text, account, domain, replicas: upTo(5), prefix: text },
  skipped: v.pipe(v.array(text), v.maxLength(100_000)),
});

const argsOf: { readonly [Name in PlainOp]: Reader<Name extends SignInOp ? never : Ops[Name]['args']> } = {
  ...{ connect: v.never(), reconnectSealed: v.never(), seal: v.never(), disconnect: v.never(), settings: v.never() },
  ...{ frameKey: v.never(), renew: v.never(), connectStreaming: v.never(), disconnectStreaming: v.never() },
  ...{ refresh: v.null(), recording: v.null(), accountAccess: v.null(), accounts: v.null() },
  clients: shape<ClientQuery>({
    ...{ state: v.picklist(['open', 'closed']), server: v.nullable(server) },
    ...{ account: v.nullable(account), subject: v.nullable(text) },
  }),
  planCommand: command,
  runCommand: confirmedPlan,
  evacuate: byKind<EvacuationRequest>({
    start: { server, domain, pace: v.picklist(['paced', 'allAtOnce']) },
    pause: {},
    cancel: { server, domain },
  }),
  triage: v.union([
    shape<IncidentTriageRequest>({
      incident: text,
      decision: v.nullable(byKind<TriageDecision>({ acknowledged: {}, muted: setAside, accepted: setAside })),
    }),
    shape<PlannedStopRequest>({
      server,
      mute: v.nullable(shape<NonNullable<PlannedStopRequest['mute']>>({ ...setAside, assets: v.array(text) })),
    }),
    shape<CloseLossRequest>({
      incident: text,
      close: shape<CloseLossRequest['close']>({ reason: setAside.reason, seenAt: setAside.until }),
    }),
    shape<RecognitionRequest>({ cluster: v.picklist(['rebuilt', 'another']) }),
  ]),
  editExpected: byKind<ListEdit>({ save: {}, keep: entry, drop: entry }),
  connectAccount: shape<AccountSignIn>({
    ...{ account: v.nullable(account), urls: v.array(text), inboxPrefix: v.nullable(text) },
    credentials: byKind<Credentials>({
      ...{ anonymous: {}, password: { user: text, password: secret }, token: { token: secret } },
      ...{ nkey: { seed: secret }, creds: { text: secret }, jwt: { jwt: secret } },
    }),
  }),
  disconnectAccount: account,
  ...{ findStreaming: v.null(), streamingSystem: text, planMove: moveChoices, moveRun: v.null() },
  controlMove: byKind<MoveRequest>({ copy: { choices: moveChoices }, pause: {}, switch: {} }),
};

const sharedOps: readonly PlainOp[] = ['clients', 'accounts', 'streamingSystem', 'moveRun'];

/** What a request asks for. Its arguments are read only once the role has been checked. */
export interface AskedRequest {
  readonly op: OpName;
  readonly operation: Operation;
  /** Pages that repeat it may share one request. */
  readonly isShared: boolean;
  readonly args: Reader<unknown>;
}

/** `null`: there is no such operation or account query. */
export function askedIn(op: string, args: unknown): AskedRequest | null {
  if (isKeyOf(argsOf, op)) return { op, operation: op, isShared: sharedOps.includes(op), args: argsOf[op] };
  const name = isRecord(args) ? args['name'] : null;
  if (op !== 'accountQuery' || !isKeyOf(queryRules, name)) return null;
  const rule = queryRules[name];
  const query = v.object({ name: v.literal(name), args: rule.args });
  return { op, operation: `query:${name}`, isShared: rule.isShared, args: query };
}

function isKeyOf<Table extends object>(table: Table, key: unknown): key is keyof Table & string {
  return typeof key === 'string' && Object.hasOwn(table, key);
}
