import type { AccountId, PeerId, ServerName } from '../../base/ids';
import type { LocalMs } from '../../base/time';
import type { HealthMark } from './cluster-model';
import type { Resilience } from './resilience';

/** What the first sentence of the overview says: what is wrong, and what the next failure would cost. */
export interface Summary {
  readonly mark: HealthMark;
  /** Servers that do not answer, longest silent first. */
  readonly silent: readonly { readonly server: ServerName; readonly since: LocalMs | null }[];
  /** Servers in lame duck mode that still answer. */
  readonly leaving: readonly ServerName[];
  /** Members of meta groups that no server can name: they do not answer either. */
  readonly unnamedPeers: readonly PeerId[];
  /** Servers of which it cannot be said whether they answer. */
  readonly unknownServers: readonly ServerName[];
  readonly servers: number;
  /** Servers with JetStream that are in no cluster, and so in no meta group. */
  readonly alone: readonly ServerName[];
  readonly streams: number;
  /** Streams with more than one copy that would keep their quorum after the loss of any one server. */
  readonly surviveOne: number;
  /** Streams with more than one copy. */
  readonly replicated: number;
  /** Streams with more than one copy of which nobody can say whether they would survive, unreachable ones among them. */
  readonly uncertain: number;
  /** Streams with one copy, by the answering server that holds it; most first. */
  readonly single: readonly { readonly server: ServerName; readonly streams: number }[];
  /** Streams that nobody who answers has a copy of. */
  readonly unreachable: number;
  /** Of the unreachable: those whose every known copy is on a server in `silent`. */
  readonly stranded: number;
  /** Streams of which the state is not known. */
  readonly unknown: number;
  /** Streams that have copies answering but not enough for a quorum. */
  readonly noQuorum: number;
  readonly electing: number;
  /** Streams that have copies enough and elect no leader, for longer than that takes. */
  readonly leaderless: number;
  /** Replicated streams that would lose their quorum if this answering server were lost too; most first, zeros left out. */
  readonly nextLoss: readonly { readonly server: ServerName; readonly stops: number }[];
  /** Answering servers whose loss would take the meta group's quorum. */
  readonly metaNextLoss: readonly ServerName[];
  /** What may be lost from now on without stopping anything. */
  readonly resilience: Resilience;
  /** Not every account has been read yet; `null`: all have. */
  readonly reading: LoadProgress | null;
  /** Not every consumer of the known streams has been read yet; `null`: all have. */
  readonly readingConsumers: LoadProgress | null;
  /** Accounts whose streams on silent servers cannot be known. */
  readonly unseenAccounts: readonly AccountId[];
}

/** How much has been read of what the servers count. */
export interface LoadProgress {
  readonly read: number;
  /** By the servers' own totals. */
  readonly of: number;
}
