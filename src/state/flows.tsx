import type { BodyStart } from '#domain/messages/bodies/body-start.ts';
import type { ResendError } from '#domain/failures/resend.ts';
import { maySendAgain, mayKeepFailures } from '#contract/features/failures.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { FailureSelection, FailureListing, KeepProblem } from '#domain/failures/listing.ts';
import type { TrackedMessage } from '#domain/failures/tracked-message.ts';
import { createContext, useContext, useMemo, type ComponentType, type PropsWithChildren, type ReactNode } from 'react';
import { mayRun, runs } from '#contract/command-rights.ts';
import { asks } from '#contract/contract.ts';
import { mayStart } from '#contract/job-rights.ts';

import type { Command } from '#domain/actions/commands/command.ts';
import type { ExpectedAsset } from '#domain/actions/expected/rows.ts';
import type { BucketKind } from '#domain/base/bucket-names.ts';
import type { AccountId, ConsumerKey, ServerName, StreamKey } from '#domain/base/ids.ts';
import type { Incident, IntendRequest, WithdrawIntentRequest } from '#domain/cluster/diagnosis/incident.ts';
import type { Client } from '#domain/cluster/model/client-list.ts';
import type { ConsumerModel, MetaGroup, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { HandoverTask } from '#domain/handovers/handover.ts';
import type { Run } from '#domain/runs/run.ts';
import type { AccountReachability } from '#domain/session/access/account-route.ts';
import type { Lack, Need } from '#domain/session/access/grants.ts';
import type { StreamingSystem } from '#domain/streaming/system/system.ts';
import { trust } from './engine/trust.ts';
import { useIsReadOnly } from './engine/use-engine-state.ts';
import { useLack, useRights } from './sign-in/use-person.ts';

/** The actions that a document offers. A read-only document offers none, so pages render no controls. */
export interface Flows {
  /** Wraps every screen, and hosts whatever was opened on it. */
  readonly CommandHost?: ComponentType<PropsWithChildren>;
  /** Opens the plan of one command, if this page may run it. */
  readonly CommandButton?: ComponentType<{
    readonly command: Command | null;
    readonly name: string;
    readonly label?: string;
  }>;
  readonly MetaActions?: ComponentType<{ readonly meta: MetaGroup }>;
  readonly StreamActions?: ComponentType<{ readonly stream: StreamModel }>;
  /** One action on the streams that are selected in the list. */
  readonly BulkActions?: ComponentType<{ readonly streams: readonly StreamModel[]; readonly onClear: () => void }>;
  /** Actions on one replica of the stream or of one of its consumers. */
  readonly ReplicaActions?: ComponentType<{
    readonly stream: StreamModel;
    readonly server: ServerName;
    readonly consumer: ConsumerModel | null;
  }>;
  readonly AccountActions?: ComponentType<{ readonly reach: AccountReachability }>;
  /** Signs in to an account in place, or says whom to ask. */
  readonly AccountSignIn?: ComponentType<{ readonly account: AccountId }>;
  readonly ConsumerActions?: ComponentType<{ readonly consumer: ConsumerModel }>;
  /** All actions on a consumer, for its own page. */
  readonly ConsumerControls?: ComponentType<{ readonly consumer: ConsumerModel; readonly isPaused: boolean }>;
  readonly UnpinAction?: ComponentType<{ readonly consumer: ConsumerKey; readonly group: string }>;
  readonly ServerActions?: ComponentType<{ readonly server: ServerModel }>;
  readonly ReplaceLink?: ComponentType<{ readonly server: string }>;
  /** Withdraws the mute of a server's maintenance. */
  readonly CancelMute?: ComponentType<{ readonly server: ServerName }>;
  /** Acknowledges, mutes or accepts an incident. */
  readonly TriageActions?: ComponentType<{ readonly incident: Incident }>;
  readonly IntentButton?: ComponentType<{ readonly request: IntendRequest | WithdrawIntentRequest }>;
  /** For guides: the part of a consumer's page that names the blocking message and the likely workers. */
  readonly HoldUp?: ComponentType<{ readonly consumer: ConsumerKey }>;
  readonly LossActions?: ComponentType<{ readonly incident: Incident }>;
  /** Saves the list of expected assets. `replaces`: how many entries that changes; `null` for the first list. */
  readonly SaveExpected?: ComponentType<{
    readonly replaces: Readonly<Record<'gone' | 'changed' | 'added', number>> | null;
  }>;
  readonly ExpectedAssetActions?: ComponentType<{ readonly asset: ExpectedAsset }>;
  readonly ClientActions?: ComponentType<{ readonly client: Client }>;
  /** Publishes to a stream over its account's own connection. */
  readonly StreamPublish?: ComponentType<{ readonly stream: StreamKey }>;
  /** Watches a subject, sends it a request, or traces it. */
  readonly LiveSubjects?: ComponentType;
  /** Fetches a consumer's next messages, each to be acknowledged manually. */
  readonly ConsumerFetch?: ComponentType<{ readonly consumer: ConsumerKey }>;
  readonly FailedMessageDialog?: ComponentType<{ readonly failure: TrackedMessage; readonly onClose: () => void }>;
  /** Sends failed messages again, or dismisses them. */
  readonly FailureActions?: ComponentType<{
    readonly selection: FailureSelection;
    readonly listing: FailureListing;
    readonly isCurrent: boolean;
    readonly onDone: () => void;
  }>;
  /** Says why failed messages cannot be read or kept, and offers the sign-in. */
  readonly FailureTrouble?: ComponentType<{
    readonly trouble: ResendError | KeepProblem | OpError;
    readonly accounts: readonly AccountId[];
  }>;
  readonly KeepButton?: ComponentType<{ readonly stream: StreamKey; readonly isKept: boolean }>;
  /** Previews a body as Protobuf, or else shows its children. */
  readonly BodyPreview?: ComponentType<{
    readonly account: AccountId;
    readonly subject: string;
    readonly start: BodyStart;
    readonly size: number;
    readonly children: ReactNode;
  }>;
  readonly SchemasButton?: ComponentType<{ readonly account: AccountId }>;
  readonly KeyValueBucket?: ComponentType<{ readonly stream: StreamKey }>;
  readonly ObjectStore?: ComponentType<{ readonly stream: StreamKey }>;
  readonly ConsumerFetchScreen?: ComponentType<{ readonly consumer: ConsumerKey }>;
  /** A stream's content, for users who may query its account. */
  readonly StreamMessages?: ComponentType<{ readonly stream: StreamKey }>;
  /** Searches all streams of an account. */
  readonly MessageSearch?: ComponentType;
  readonly StreamSubjects?: ComponentType<{ readonly stream: StreamKey }>;
  /** Actions that affect all servers together. */
  readonly BalanceActions?: ComponentType;
  /** Actions applied to one server after another. */
  readonly FleetActions?: ComponentType;
  /** Full screens. A read-only document contains none of their code. */
  readonly MaintenanceScreen?: ComponentType<{
    readonly server: ServerName | null;
    readonly defaultMode: 'restart' | 'remove';
  }>;
  readonly RestoreStream?: ComponentType;
  /** Interrupted restores that left data behind, for one stream or for all. */
  readonly UnfinishedRestores?: ComponentType<{ readonly stream?: StreamKey }>;
  readonly CreateStream?: ComponentType;
  readonly CreateBucket?: ComponentType<{ readonly kind: BucketKind }>;
  readonly EditStream?: ComponentType<{ readonly stream: StreamKey }>;
  readonly ExportStream?: ComponentType<{ readonly stream: StreamKey }>;
  readonly CreateConsumer?: ComponentType<{ readonly stream: StreamKey }>;
  readonly EditConsumer?: ComponentType<{ readonly consumer: ConsumerKey }>;
  /** Moves a NATS Streaming system to JetStream. */
  readonly StreamingMove?: ComponentType<{ readonly system: StreamingSystem }>;
  readonly VerifyButton?: ComponentType<{ readonly streams: readonly StreamKey[] }>;
  /** Opens a conversion, a failover or the return of an origin. */
  readonly HandoverButton?: ComponentType<{ readonly task: HandoverTask; readonly label?: string }>;
  readonly ResumeRun?: ComponentType<{ readonly run: Run; readonly onClose: () => void }>;
  /** Sets up wall monitors. */
  readonly WallsScreen?: ComponentType;
  /** Sends a test message to the service's webhook. */
  readonly WebhookTest?: ComponentType;
}

/** A group of controls is offered if any of them may be. Each of its controls then asks for itself. */
const needs: Readonly<Record<keyof Flows, Need>> = {
  CommandHost: asks('runCommand', 'startResend', 'saveSchemas'),
  CommandButton: asks('runCommand'),
  StreamActions: asks('runCommand', 'query:message', 'query:publish'),
  BulkActions: (rights) =>
    (['streamStepDown', 'streamScale', 'streamPeerRemove', 'streamDelete'] as const).some((kind) =>
      mayRun(rights, kind),
    ),
  ReplicaActions: asks('runCommand'),
  ConsumerActions: asks('runCommand', 'query:fetchNext'),
  ConsumerControls: asks('runCommand', 'query:fetchNext'),
  UnpinAction: runs('consumerUnpin'),
  MetaActions: runs('metaStepDown'),
  ServerActions: runs('serverReload'),
  ClientActions: runs('clientClose'),
  BalanceActions: asks('moveLeaders'),
  FleetActions: asks('evacuate'),
  MaintenanceScreen: asks('evacuate'),
  ReplaceLink: runs('serverRemove'),
  CancelMute: asks('triage'),
  AccountActions: asks('connectAccount'),
  AccountSignIn: asks('query:consumerDetail'),
  TriageActions: asks('triage'),
  IntentButton: asks('triage'),
  HoldUp: asks('clients'),
  LossActions: asks('triage'),
  SaveExpected: asks('editExpected'),
  ExpectedAssetActions: asks('editExpected'),
  StreamPublish: asks('query:publish'),
  LiveSubjects: (rights) => mayStart(rights, 'watch') || asks('query:request')(rights),
  ConsumerFetch: asks('query:fetchNext'),
  ConsumerFetchScreen: asks('query:fetchNext'),
  FailedMessageDialog: asks('query:message'),
  FailureActions: maySendAgain,
  FailureTrouble: asks('query:message'),
  KeepButton: mayKeepFailures,
  BodyPreview: asks('query:message'),
  SchemasButton: asks('saveSchemas'),
  KeyValueBucket: asks('query:keyHistory'),
  ObjectStore: asks('query:objectList'),
  StreamMessages: asks('query:message'),
  MessageSearch: asks('query:messageSearch'),
  StreamSubjects: asks('query:subjects'),
  RestoreStream: runs('streamRestore'),
  UnfinishedRestores: runs('streamRestore'),
  CreateStream: runs('streamCreate'),
  CreateBucket: runs('streamCreate'),
  EditStream: runs('streamUpdate'),
  ExportStream: asks('query:streamConfig'),
  CreateConsumer: runs('consumerCreate'),
  EditConsumer: runs('consumerUpdate'),
  StreamingMove: asks('controlMove'),
  VerifyButton: asks('verifyReplicas'),
  HandoverButton: asks('startHandover'),
  ResumeRun: asks('startBulk', 'startResend'),
  WallsScreen: asks('manageWalls'),
  WebhookTest: asks('testWebhook'),
};

const none: Flows = {};
const FlowsContext = createContext<Flows>(none);

/** Its flows come from `app/entries/flows.tsx`. Nothing else may import a flow. */
export function FlowsProvider({ flows, children }: { readonly flows: Flows; readonly children: ReactNode }) {
  return <FlowsContext value={flows}>{children}</FlowsContext>;
}

/** The flows that this page's rights allow. A read-only NATS user gets none. The code of the others is not loaded. */
export function useFlows(): Flows {
  const flows = useContext(FlowsContext);
  const rights = useRights();
  const isReadOnly = useIsReadOnly();
  return useMemo(() => {
    if (rights === null || isReadOnly) return none;
    return Object.fromEntries(Object.entries(flows).filter(([name]) => needs[trust<keyof Flows>(name)](rights)));
  }, [flows, rights, isReadOnly]);
}

/** Why a flow is not offered. `null`: the document or the NATS user is read-only, or it is offered. */
export function useFlowLack(name: keyof Flows): Lack | null {
  return useLack(needs[name]);
}

/** For controls that need no rights in the cluster, which a read-only user gets too. */
export function useDocumentFlows(): Flows {
  return useContext(FlowsContext);
}
