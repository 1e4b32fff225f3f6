import { isInboxRefused } from '#collect/access/identity.ts';
import { requestOwnUser } from '#collect/access/own-user.ts';
import type { ChangeRequest } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import type { AccountId, ServerId } from '#domain/base/ids.ts';
import type { UserInfoReply, UserPermissions } from '#domain/replies/servers.ts';
import { isAccountApi, type AccountConnectionInfo } from '#domain/session/access/account-route.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { AccountSignIn } from '#domain/session/access/identity.ts';
import { mayPublish } from '#domain/session/access/rights.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { subject } from '#transport/subject.ts';
import type { ChangeOptions, GatherOptions, LinkProblem, Reply, Transport } from '#transport/transport.ts';
import { isDecision } from '#wire/ops/change.ts';
import type { CommandDeps } from './deps.ts';

/** After a response from a server that sees no leader, the actual leader has this long to respond (ms). */
const awaitLeaderReply = { expect: ({ payload }: Reply) => isDecision(payload), quietMs: 500 };

/** A connection that actions are sent over, with its user's permissions. */
interface Sender {
  readonly transport: Transport;
  readonly permissions: () => UserPermissions | null;
  /** Subjects that the server denied to this user. */
  readonly refused: Set<string>;
}

interface AccountSender extends Sender {
  readonly user: UserInfoReply;
  readonly anonymous: boolean;
}

/** A session's connections: the main one and those added for accounts. Their credentials never leave this class. */
export class AccountConnections {
  readonly #deps: CommandDeps;
  readonly #login: Sender;
  readonly #own = new Map<AccountId, AccountSender>();
  /** The same over a second connection of the main user, from its first use. */
  #apart: AccountConnections | null = null;
  #dialling: Promise<AccountConnections | null> | null = null;
  #closed = false;

  constructor(deps: CommandDeps) {
    this.#deps = deps;
    this.#login = senderOf(deps.transport, deps.permissions);
  }

  /** The account whose own connection a request must use, or `null` for the main connection. */
  over(account: AccountId | null, { subject: tokens }: ChangeRequest): AccountId | null {
    return account !== null && this.#own.has(account) && isAccountApi(tokens) ? account : null;
  }

  /** Why the user cannot send this request, or `null` if no obstacle is known. */
  refusal({ over, subject: tokens }: ChangeRequest): RefusalReason | null {
    const sender = this.#sender(over);
    if (sender === undefined || (over !== undefined && sender.transport.state !== 'live')) return 'accountNotLive';
    const allowed = mayPublish(sender.permissions(), tokens) && !sender.refused.has(tokens.join('.'));
    return allowed ? null : 'notPermitted';
  }

  /**
   * Sends a change once, over its designated connection. Returns the reply of the server that decided. `answers` is for
   * requests that several servers decide on.
   */
  async sendChange(
    { over, subject: tokens, body }: ChangeRequest,
    replyMs: number,
    answers: Omit<ChangeOptions, 'deadlineMs'> = awaitLeaderReply,
  ) {
    const sender = this.#sender(over);
    if (sender === undefined) return err({ code: 'closed' } as const);
    const answer = await sender.transport.sendChange(subject(...tokens), body, { deadlineMs: replyMs, ...answers });
    if (!answer.ok && answer.error.code === 'denied') sender.refused.add(tokens.join('.'));
    return answer;
  }

  /** Sends a read-only request over the connection that the account's changes would use. */
  async ask(account: AccountId | null, request: ChangeRequest, replyMs: number) {
    const sender = this.#sender(this.over(account, request) ?? undefined);
    if (sender === undefined) return err({ code: 'closed' } as const);
    return sender.transport.request(subject(...request.subject), request.body, { deadlineMs: replyMs });
  }

  /** The account's own connection, or `null` if none was added. */
  own(account: AccountId): Transport | null {
    return account === this.#deps.tenant ? this.#login.transport : (this.#own.get(account)?.transport ?? null);
  }

  /** The account's own connection, or else the one that imports its API. */
  reaching(account: AccountId): Transport {
    return this.own(account) ?? this.#login.transport;
  }

  /**
   * The connections for an account's messages. A server drops a client that falls behind, and polls would wait behind
   * large bodies, so the service keeps these off its main connection. `null`: it cannot connect now.
   */
  async forContents(account: AccountId): Promise<AccountConnections | null> {
    const { contents, transport } = this.#deps;
    if (contents === undefined || this.#own.has(account) || transport.isMonitoring) return this;
    return this.#apart ?? (this.#dialling ??= contents.dial().then((dialled) => this.#keepApart(dialled)));
  }

  /** Like `ask`, but collects several replies on an inbox of its own. */
  async gather(account: AccountId | null, request: ChangeRequest, options: GatherOptions) {
    const sender = this.#sender(this.over(account, request) ?? undefined);
    if (sender === undefined) return err({ code: 'closed' } as const);
    return sender.transport.gather(subject(...request.subject), request.body, options);
  }

  /**
   * Whether a client is one of our connections. A connection without a known `cid` matches any client of its server.
   */
  isOwn(server: ServerId, cid: number): boolean {
    if (this.#apart?.isOwn(server, cid)) return true;
    return [this.#login, ...this.#own.values()].some(({ transport }) => {
      const connected = transport.server;
      return connected?.id === server && (connected.clientId === undefined || connected.clientId === cid);
    });
  }

  /**
   * Connects with an account's credentials, and confirms with the server that they belong to that account. A connection
   * that `accepts` rejects is closed before anything can use it.
   */
  async connect(
    signIn: AccountSignIn,
    signal: AbortSignal,
    accepts?: (transport: Transport) => Promise<boolean>,
  ): Promise<Result<AccountConnectionInfo, OpError>> {
    const dialled = await this.#deps.dial(signIn, signal);
    if (!dialled.ok) return err({ code: 'connect', problem: dialled.error });
    const transport = dialled.value;
    const userInfo = await identifyUser(transport, signal);
    const isRejected = userInfo.ok && (await accepts?.(transport)) === false;
    const checked =
      isRejected || this.#closed || signal.aborted
        ? err({ code: 'aborted' } as const)
        : this.#checked(signIn, userInfo);
    if (!checked.ok) {
      transport.close();
      return checked;
    }
    const user = checked.value;
    const anonymous = signIn.credentials.kind === 'anonymous';
    const own = { ...senderOf(transport, () => user.permissions), user, anonymous };
    this.#own.get(user.account)?.transport.close();
    this.#own.set(user.account, own);
    await this.#deps.attach({ id: user.account, name: nameOf(user) }, transport);
    return ok(describe(own));
  }

  async disconnect(account: AccountId): Promise<void> {
    const own = this.#own.get(account);
    if (!own) return;
    this.#own.delete(account);
    own.transport.close();
    await this.#deps.attach({ id: account, name: nameOf(own.user) }, null);
  }

  connections(): readonly AccountConnectionInfo[] {
    return [...this.#own.values()].map(describe);
  }

  /** Closes all account connections when the session ends. */
  stop(): void {
    this.#closed = true;
    for (const { transport } of this.#own.values()) transport.close();
    this.#own.clear();
    if (this.#apart) this.#apart.#login.transport.close();
  }

  #keepApart(dialled: Result<Transport, LinkProblem>): AccountConnections | null {
    this.#dialling = null;
    // An account that allows no further connection could otherwise read nothing.
    if (!dialled.ok) return dialled.error.code === 'connectionLimit' ? this : null;
    if (this.#closed) dialled.value.close();
    this.#apart = new AccountConnections({ ...this.#deps, transport: dialled.value });
    return this.#apart;
  }

  #sender(over: AccountId | undefined): Sender | undefined {
    return over === undefined ? this.#login : this.#own.get(over);
  }

  #checked({ account }: AccountSignIn, userInfo: Result<UserInfoReply, OpError>): Result<UserInfoReply, OpError> {
    if (!userInfo.ok) return userInfo;
    const isOther = account !== null && account !== userInfo.value.account;
    const isUnfit = isOther || this.#deps.tenant !== undefined || userInfo.value.account === this.#deps.account();
    return isUnfit ? err({ code: 'wrongAccount', account: nameOf(userInfo.value) }) : userInfo;
  }
}

function senderOf(transport: Transport, permissions: () => UserPermissions | null): Sender {
  const refused = new Set<string>();
  // A configuration reload disconnects the users whose permissions it changes.
  transport.onState((state) => state === 'live' && refused.clear());
  return { transport, permissions, refused };
}

async function identifyUser(transport: Transport, signal: AbortSignal): Promise<Result<UserInfoReply, OpError>> {
  const answer = await requestOwnUser(transport, signal);
  if (answer.ok) return ok(answer.value.user);
  return err(
    isInboxRefused(answer.error)
      ? { code: 'connect', problem: { code: 'inboxRefused', url: null, detail: null } }
      : { code: 'wrongAccount', account: null },
  );
}

function nameOf({ account, accountName }: UserInfoReply): string {
  return accountName ?? account;
}

function describe({ transport, user, anonymous }: AccountSender): AccountConnectionInfo {
  return {
    account: user.account,
    name: nameOf(user),
    state: transport.state,
    user: user.userName ?? user.user,
    anonymous,
    server: transport.server?.name ?? null,
    permissions: user.permissions,
  };
}
