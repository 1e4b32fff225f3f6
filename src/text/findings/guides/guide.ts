import type { Command, PeerTarget } from '#domain/actions/commands/command.ts';
import type { AccountId, ServerName, StreamKey, ConsumerKey } from '#domain/base/ids.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { ClusterPart } from '#domain/cluster/model/cluster-part.ts';
import type { MessageKey } from '#text/translator.ts';
import type { HostTask } from './host-commands.ts';

/** What helps to carry out a step. */
export type StepAid =
  /** A command for a server's host, which depends on how the server is run. */
  | { readonly kind: 'host'; readonly task: HostTask; readonly server: ServerName }
  /** A command that is the same everywhere, already quoted. */
  | { readonly kind: 'shell'; readonly text: string; readonly account: AccountId | null }
  /** A button that opens the action's plan, for those who may run it. */
  | { readonly kind: 'repair'; readonly command: Command; readonly label?: MessageKey }
  /** A button that opens the two steps which rebuild a stream's replicas from its leader's. */
  | { readonly kind: 'rebuild'; readonly stream: StreamKey }
  /** A button that opens the verification of a stream's replicas. */
  | { readonly kind: 'verify'; readonly stream: StreamKey }
  /** A button that opens the return of the origin from which this stream has taken over. */
  | { readonly kind: 'comeBack'; readonly stream: StreamKey }
  /** A link to the replacement of a server that is down. */
  | { readonly kind: 'replace'; readonly target: PeerTarget }
  | { readonly kind: 'screen'; readonly screen: GuideScreen }
  /** A link to the failed messages of a consumer. */
  | { readonly kind: 'failures'; readonly consumer: ConsumerKey }
  /** A link to an entry of the activity. */
  | { readonly kind: 'event'; readonly id: string }
  /** A link to the page of a server, stream or consumer. */
  | { readonly kind: 'page'; readonly part: ClusterPart; readonly name: string };

export type GuideScreen =
  | 'servers'
  | 'streams'
  | 'expected'
  | 'clients'
  | 'accounts'
  | 'placement'
  | 'lag'
  | 'meta'
  | 'topology'
  | 'flows'
  | 'activity';

/**
 * The aids for each line of a finding's `steps` message, in the same order. `null` leaves the step out, because it does
 * not apply to this finding. Lines after the last entry have no aids.
 */
export type Guide = (finding: Finding) => readonly (readonly StepAid[] | null)[];

export type Guides<Code extends FindingCode> = Readonly<Partial<Record<Code, Guide>>>;
