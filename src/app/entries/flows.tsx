import type { ReactNode } from 'react';
import engineUrl from '#engine/full.ts?worker&url';
import { FleetActions } from '#flows/maintenance/links.tsx';
import { CommandHost } from '#flows/command-host.tsx';
import type { Flows } from '#state/flows.tsx';
import { lazyComponent as part } from '#ui/lazy-component.tsx';
import { loadWizardMessages } from '#app/i18n/start.ts';
import { screen } from '#app/screens.tsx';

/** Lazily loads a wizard together with its translations. */
function wizard<Props extends object>(load: () => Promise<(props: Props) => ReactNode>) {
  return screen(async () => (await Promise.all([load(), loadWizardMessages()]))[0]);
}

const WallsScreen = wizard(async () => {
  const [{ WallsScreen: Screen }, { WallFrame }] = await Promise.all([
    import('#flows/walls/walls-screen.tsx'),
    import('#app/wall-preview/wall-frame.tsx'),
  ]);
  return () => <Screen Frame={WallFrame} />;
});

const flows: Required<Flows> = {
  CommandHost,
  FleetActions,
  WallsScreen,
  AccountActions: part(async () => (await import('#flows/access/account-actions.tsx')).AccountActions),
  AccountSignIn: part(async () => (await import('#flows/access/account-sign-in.tsx')).AccountSignIn),
  BalanceActions: part(async () => (await import('#flows/actions.tsx')).BalanceActions),
  BodyPreview: part(async () => (await import('#flows/messages/protobuf/body-preview.tsx')).BodyPreview),
  SchemasButton: part(async () => (await import('#flows/messages/protobuf/schemas-button.tsx')).SchemasButton),
  BulkActions: part(async () => (await import('#flows/bulk/bulk-actions.tsx')).BulkActions),
  CancelMute: part(async () => (await import('#flows/maintenance/cancel-mute.tsx')).CancelMute),
  ClientActions: part(async () => (await import('#flows/client-actions.tsx')).ClientActions),
  CommandButton: part(async () => (await import('#flows/command-button.tsx')).CommandButton),
  ConsumerActions: part(async () => (await import('#flows/actions.tsx')).ConsumerActions),
  ConsumerControls: part(async () => (await import('#flows/consumer-controls.tsx')).ConsumerControls),
  ConsumerFetch: part(async () => (await import('#flows/fetch/consumer-fetch.tsx')).ConsumerFetch),
  ExpectedAssetActions: part(async () => (await import('#flows/expected/asset-actions.tsx')).ExpectedAssetActions),
  ExportStream: part(
    async () =>
      (await Promise.all([import('#flows/wizard/stream/export-stream.tsx'), loadWizardMessages()]))[0].ExportStream,
  ),
  FailedMessageDialog: part(
    async () => (await import('#flows/failures/failed-message-dialog.tsx')).FailedMessageDialog,
  ),
  FailureActions: part(async () => (await import('#flows/failures/failure-actions.tsx')).FailureActions),
  FailureTrouble: part(async () => (await import('#flows/failures/failure-trouble.tsx')).FailureTrouble),
  KeepButton: part(async () => (await import('#flows/failures/keep-button.tsx')).KeepButton),
  LossActions: part(async () => (await import('#flows/loss-actions.tsx')).LossActions),
  MetaActions: part(async () => (await import('#flows/actions.tsx')).MetaActions),
  ReplicaActions: part(async () => (await import('#flows/replica-actions.tsx')).ReplicaActions),
  ResumeRun: part(async () => (await import('#flows/resume-run.tsx')).ResumeRun),
  SaveExpected: part(async () => (await import('#flows/expected/save-expected.tsx')).SaveExpected),
  ServerActions: part(async () => (await import('#flows/actions.tsx')).ServerActions),
  ReplaceLink: part(async () => (await import('#flows/replacement/replace-link.tsx')).ReplaceLink),
  StreamActions: part(async () => (await import('#flows/stream-actions.tsx')).StreamActions),
  TriageActions: part(async () => (await import('#flows/triage-actions.tsx')).TriageActions),
  HandoverButton: part(async () => (await import('#flows/handovers/handover-button.tsx')).HandoverButton),
  HoldUp: part(async () => (await import('#pages/streams/hold-up/hold-up.tsx')).HoldUp),
  IntentButton: part(async () => (await import('#flows/intent-button.tsx')).IntentButton),
  UnfinishedRestores: part(async () => (await import('#flows/backups/unfinished-restores.tsx')).UnfinishedRestores),
  UnpinAction: part(async () => (await import('#flows/consumer-controls.tsx')).UnpinAction),
  VerifyButton: part(async () => (await import('#flows/verification/verify-button.tsx')).VerifyButton),
  WebhookTest: part(async () => (await import('#flows/webhook-test.tsx')).WebhookTest),
  ConsumerFetchScreen: screen(async () => (await import('#flows/fetch/fetch-screen.tsx')).FetchScreen),
  KeyValueBucket: screen(async () => (await import('#flows/buckets/keys-screen.tsx')).KeysScreen),
  LiveSubjects: screen(async () => (await import('#flows/live-subjects/live-subjects-screen.tsx')).LiveSubjectsScreen),
  MaintenanceScreen: screen(async () => (await import('#flows/maintenance/maintenance-page.tsx')).MaintenancePage),
  MessageSearch: screen(async () => (await import('#flows/messages/account/search-screen.tsx')).SearchScreen),
  ObjectStore: screen(async () => (await import('#flows/buckets/objects-screen.tsx')).ObjectsScreen),
  StreamMessages: screen(async () => (await import('#flows/messages/messages-page.tsx')).MessagesPage),
  StreamPublish: screen(async () => (await import('#flows/publishing/publish-screen.tsx')).PublishScreen),
  StreamSubjects: screen(async () => (await import('#flows/messages/subjects-page.tsx')).SubjectsPage),
  CreateBucket: wizard(async () => (await import('#flows/wizard/bucket/create-bucket.tsx')).CreateBucket),
  CreateConsumer: wizard(async () => (await import('#flows/wizard/consumer/create-consumer.tsx')).CreateConsumer),
  CreateStream: wizard(async () => (await import('#flows/wizard/stream/create-stream.tsx')).CreateStream),
  EditConsumer: wizard(async () => (await import('#flows/wizard/consumer/edit-consumer.tsx')).EditConsumer),
  EditStream: wizard(async () => (await import('#flows/wizard/stream/edit-stream.tsx')).EditStream),
  RestoreStream: wizard(async () => (await import('#flows/backups/restore-screen.tsx')).RestoreScreen),
  StreamingMove: wizard(async () => (await import('#flows/streaming-move/streaming-move.tsx')).StreamingMove),
};

/** All code that writes. The console starts with it, and a frame loads it only for a scope beyond `read`. */
export const writing = { engineUrl, flows };
