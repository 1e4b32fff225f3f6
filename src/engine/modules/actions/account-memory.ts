import type { Commands } from '#commands/create-commands.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { AccountSignIn } from '#domain/session/access/identity.ts';
import type { ModuleContext } from '#engine/session/module.ts';

export interface AccountMemoryDeps extends Pick<ModuleContext, 'clock' | 'documents' | 'onError'> {
  /** `null`: the session is read-only or has ended. */
  readonly connections: () => Promise<Pick<Commands['accounts'], 'connect' | 'own'> | null>;
}

/** Keeps accounts connected in later sessions too. */
export interface AccountMemory {
  readonly accounts: readonly AccountId[];
  signedIn(account: AccountId, signIn: AccountSignIn): Promise<void>;
  forget(account: AccountId): Promise<void>;
  /** Call with every model. Connects the accounts that have no connection. Never rejects. */
  restore(): Promise<void>;
  stop(): void;
}
