import * as v from 'valibot';
import { accountId, type AccountId } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { AccountSignIn } from '#domain/session/access/identity.ts';
import { Serial } from '#lib/serial.ts';
import type { AccountMemory, AccountMemoryDeps } from '#engine/modules/actions/account-memory.ts';

const kind = { name: 'anonymous-accounts', version: 1 };
const entrySchema = v.object({
  account: v.pipe(v.string(), v.transform(accountId)),
  inboxPrefix: v.nullable(v.string()),
});
const documentSchema = v.fallback(v.array(entrySchema), []);
type Entry = v.InferOutput<typeof entrySchema>;

/** The pause between attempts doubles, because the servers report each one that they refuse. */
const firstPause: DurationMs = 2000;
const longestPause: DurationMs = 120_000;

/** The accounts that the service connects to without credentials, in this session and in later ones. */
export class RememberedAccounts implements AccountMemory {
  readonly #deps: AccountMemoryDeps;
  /** `null`: forgotten in this session, whatever the document says. */
  readonly #entries = new Map<AccountId, Entry | null>();
  readonly #storing = new Serial();
  readonly #stopped = new AbortController();
  #isRead = false;
  #changes = 0;
  #storedChanges = 0;
  #isRestoring = false;
  #dueAt = 0;
  #pause = firstPause;

  constructor(deps: AccountMemoryDeps) {
    this.#deps = deps;
  }

  get accounts(): readonly AccountId[] {
    return this.#wanted.map(({ account }) => account);
  }

  /** A sign-in with credentials takes the place of the remembered one, and is not remembered itself. */
  signedIn(account: AccountId, { credentials, inboxPrefix }: AccountSignIn): Promise<void> {
    return this.#change(account, credentials.kind === 'anonymous' ? { account, inboxPrefix } : null);
  }

  forget(account: AccountId): Promise<void> {
    return this.#change(account, null);
  }

  async restore(): Promise<void> {
    const { clock, documents, onError } = this.#deps;
    if (this.#isRestoring || clock.now() < this.#dueAt || documents() === null) return;
    this.#isRestoring = true;
    await this.#sync();
    await Promise.all(this.#wanted.map((entry) => this.#connect(entry).catch(onError)));
    this.#dueAt = clock.now() + this.#pause;
    this.#pause = Math.min(2 * this.#pause, longestPause);
    this.#isRestoring = false;
  }

  stop(): void {
    this.#stopped.abort();
  }

  get #wanted(): readonly Entry[] {
    return [...this.#entries.values()].filter((entry) => entry !== null);
  }

  async #connect(entry: Entry): Promise<void> {
    const connections = await this.#deps.connections();
    // Asked again after the dial: a sign-in or a disconnect in the meantime wins.
    const isMissing = () => this.#entries.get(entry.account) === entry && connections?.own(entry.account) === null;
    if (!isMissing()) return;
    const signIn: AccountSignIn = { ...entry, urls: [], credentials: { kind: 'anonymous' } };
    await connections?.connect(signIn, this.#stopped.signal, () => Promise.resolve(isMissing()));
  }

  #change(account: AccountId, entry: Entry | null): Promise<void> {
    if (entry !== null || !this.#isRead || this.#entries.has(account)) this.#changes += 1;
    this.#entries.set(account, entry);
    this.#dueAt = 0;
    return this.#sync();
  }

  /** Reads the document once, and writes what has changed. What fails is left to the next call. */
  #sync(): Promise<void> {
    const sync = async () => {
      const documents = this.#deps.documents();
      if (documents === null) return;
      const stored = this.#isRead ? [] : v.parse(documentSchema, await documents.read(kind));
      for (const entry of stored) if (!this.#entries.has(entry.account)) this.#entries.set(entry.account, entry);
      this.#isRead = true;
      const changes = this.#changes;
      if (changes !== this.#storedChanges) await documents.write(kind, this.#wanted);
      this.#storedChanges = changes;
    };
    return this.#storing.run(sync).catch(this.#deps.onError);
  }
}
