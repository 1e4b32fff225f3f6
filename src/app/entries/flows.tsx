import type { ReactNode } from 'react';
import engineUrl from '../../engine/full.ts?worker&url';
import { FleetActions } from '../../flows/maintenance/links';
import { CommandHost } from '../../flows/command-host';
import type { Flows } from '../../state/flows';
import { lazyComponent as part } from '../../ui/lazy-component';
import { loadWizardMessages } from '../i18n/start';
import { screen } from '../screens';

/** Lazily loads a wizard together with its translations. */
function wizard<Props extends object>(load: () => Promise<(props: Props) => ReactNode>) {
  return screen(async () => (await Promise.all([load(), loadWizardMessages()]))[0]);
}

const WallsScreen = wizard(async () => {
  const [{ WallsScreen: Screen }, { WallFrame }] = await Promise.all([
    import('../../flows/walls/walls-screen'),
    import('../wall-preview/wall-frame'),
  ]);
  return () => <Screen Frame={WallFrame} />;
});

const flows: Required<Flows> = {
  CommandHost,
  FleetActions,
  WallsScreen,
  AccountActions: part(async () => (await import('../../flows/access/account-actions')).AccountActions),
  AccountSignIn: part(async () => (await import('../../flows/access/account-sign-in')).AccountSignIn),
  BalanceActions: part(async () => (await import('../../flows/actions')).BalanceActions),
  BodyPreview: part(async () => (await import('../../flows/messages/protobuf/body-preview')).BodyPreview),
  SchemasButton: part(async () => (await import('../../flows/messages/protobuf/schemas-button')).SchemasButton),
  BulkActions: part(async () => (await import('../../flows/bulk/bulk-actions')).BulkActions),
  CancelMute: part(async () => (await import('../../flows/maintenance/cancel-mute')).CancelMute),
  ClientActions: part(async () => (await import('../../flows/client-actions')).ClientActions),
  CommandButton: part(async () => (await import('../../flows/command-button')).CommandButton),
  ConsumerActions: part(async () => (await import('../../flows/actions')).ConsumerActions),
  ConsumerControls: part(async () => (await import('../../flows/consumer-controls')).ConsumerControls),
  ConsumerFetch: part(async () => (await import('../../flows/fetch/consumer-fetch')).ConsumerFetch),
  ExpectedAssetActions: part(async () => (await import('../../flows/expected/asset-actions')).ExpectedAssetActions),
  FailedMessageDialog: part(
    async () => (await import('../../flows/failures/failed-message-dialog')).FailedMessageDialog,
  ),
  FailureActions: part(async () => (await import('../../flows/failures/failure-actions')).FailureActions),
  FailureTrouble: part(async () => (await import('../../flows/failures/failure-trouble')).FailureTrouble),
  KeepButton: part(async () => (await import('../../flows/failures/keep-button')).KeepButton),
  LossActions: part(async () => (await import('../../flows/loss-actions')).LossActions),
  MetaActions: part(async () => (await import('../../flows/actions')).MetaActions),
  ReplicaActions: part(async () => (await import('../../flows/replica-actions')).ReplicaActions),
  ResumeRun: part(async () => (await import('../../flows/resume-run')).ResumeRun),
  SaveExpected: part(async () => (await import('../../flows/expected/save-expected')).SaveExpected),
  ServerActions: part(async () => (await import('../../flows/actions')).ServerActions),
  ReplaceLink: part(async () => (await import('../../flows/replacement/replace-link')).ReplaceLink),
  StreamActions: part(async () => (await import('../../flows/stream-actions')).StreamActions),
  TriageActions: part(async () => (await import('../../flows/triage-actions')).TriageActions),
  HandoverButton: part(async () => (await import('../../flows/handovers/handover-button')).HandoverButton),
  HoldUp: part(async () => (await import('../../pages/streams/hold-up/hold-up')).HoldUp),
  IntentButton: part(async () => (await import('../../flows/intent-button')).IntentButton),
  UnfinishedRestores: part(async () => (await import('../../flows/backups/unfinished-restores')).UnfinishedRestores),
  UnpinAction: part(async () => (await import('../../flows/consumer-controls')).UnpinAction),
  VerifyButton: part(async () => (await import('../../flows/verification/verify-button')).VerifyButton),
  WebhookTest: part(async () => (await import('../../flows/webhook-test')).WebhookTest),
  ConsumerFetchScreen: screen(async () => (await import('../../flows/fetch/fetch-screen')).FetchScreen),
  KeyValueBucket: screen(async () => (await import('../../flows/buckets/keys-screen')).KeysScreen),
  LiveSubjects: screen(async () => (await import('../../flows/live-subjects/live-subjects-screen')).LiveSubjectsScreen),
  MaintenanceScreen: screen(async () => (await import('../../flows/maintenance/maintenance-page')).MaintenancePage),
  ObjectStore: screen(async () => (await import('../../flows/buckets/objects-screen')).ObjectsScreen),
  StreamMessages: screen(async () => (await import('../../flows/messages/messages-page')).MessagesPage),
  StreamPublish: screen(async () => (await import('../../flows/publishing/publish-screen')).PublishScreen),
  StreamSubjects: screen(async () => (await import('../../flows/messages/subjects-page')).SubjectsPage),
  CreateBucket: wizard(async () => (await import('../../flows/wizard/bucket/create-bucket')).CreateBucket),
  CreateConsumer: wizard(async () => (await import('../../flows/wizard/consumer/create-consumer')).CreateConsumer),
  CreateStream: wizard(async () => (await import('../../flows/wizard/stream/create-stream')).CreateStream),
  EditConsumer: wizard(async () => (await import('../../flows/wizard/consumer/edit-consumer')).EditConsumer),
  EditStream: wizard(async () => (await import('../../flows/wizard/stream/edit-stream')).EditStream),
  RestoreStream: wizard(async () => (await import('../../flows/backups/restore-screen')).RestoreScreen),
  StreamingMove: wizard(async () => (await import('../../flows/streaming-move/streaming-move')).StreamingMove),
};

/** All code that writes. The console starts with it, and a frame loads it only for a scope beyond `read`. */
export const writing = { engineUrl, flows };
