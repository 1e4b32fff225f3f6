import { lazy, type ReactNode } from 'react';
import engineUrl from '../../engine/full.ts?worker&url';
import { CancelMute, FleetActions, MaintenanceScreen } from '../../flows/checklists/screens';
import {
  ConsumerFetch,
  ConsumerFetchScreen,
  FailedMessageDialog,
  KeyValueBucket,
  ObjectStore,
  StreamPublish,
  UnfinishedRestores,
} from '../../flows/client/screens';
import { CommandHost } from '../../flows/command-host';
import {
  AccountActions,
  BalanceActions,
  BulkActions,
  ClientActions,
  ConsumerActions,
  ConsumerControls,
  ExpectedAssetActions,
  MetaActions,
  ReplicaActions,
  SaveExpected,
  ServerActions,
  StreamActions,
  TriageActions,
  LossActions,
  ResumeRun,
  UnpinAction,
  WebhookTest,
} from '../../flows/controls';
import { StreamMessages, StreamSubjects } from '../../flows/stream-content/stream-content-screens';
import type { Flows } from '../../state/flows';
import { lazyComponent } from '../../ui/lazy-component';
import { addMessages, loadPageMessages, loadWizardMessages } from '../i18n/start';

/** Lazily loads a wizard together with its translations. */
function wizard<Props extends object>(load: () => Promise<(props: Props) => ReactNode>) {
  return lazy(async () => {
    const [component] = await Promise.all([load(), loadPageMessages(), loadWizardMessages()]);
    return { default: component };
  });
}

const CommandButton = lazyComponent(async () => (await import('../../flows/command-button')).CommandButton);
const CreateStream = wizard(async () => (await import('../../flows/wizard/stream/create-stream')).CreateStream);
const RestoreStream = wizard(async () => (await import('../../flows/restore/restore-screen')).RestoreScreen);
const CreateBucket = wizard(async () => (await import('../../flows/wizard/bucket/create-bucket')).CreateBucket);
const EditStream = wizard(async () => (await import('../../flows/wizard/stream/edit-stream')).EditStream);
const CreateConsumer = wizard(async () => (await import('../../flows/wizard/consumer/create-consumer')).CreateConsumer);
const EditConsumer = wizard(async () => (await import('../../flows/wizard/consumer/edit-consumer')).EditConsumer);
const WallsScreen = wizard(async () => {
  const [{ WallsScreen: Screen }, { WallFrame }] = await Promise.all([
    import('../../flows/walls/walls-screen'),
    import('../wall-preview/wall-frame'),
  ]);
  return () => <Screen Frame={WallFrame} />;
});
const StreamingMove = wizard(async () => {
  const [{ StreamingMove: Screen }, { moveMessages }] = await Promise.all([
    import('../../flows/streaming-move/streaming-move'),
    import('../../text/catalogues/move-messages'),
  ]);
  addMessages('en', moveMessages);
  return Screen;
});

/** All code that writes. The console starts with it, and a frame loads it only for a scope beyond `read`. */
export const writing: { readonly engineUrl: string; readonly flows: Flows } = {
  engineUrl,
  flows: {
    BulkActions,
    AccountActions,
    BalanceActions,
    CancelMute,
    CommandButton,
    CommandHost,
    ConsumerActions,
    CreateBucket,
    CreateConsumer,
    CreateStream,
    EditConsumer,
    EditStream,
    ExpectedAssetActions,
    SaveExpected,
    ConsumerControls,
    ReplicaActions,
    FleetActions,
    ConsumerFetch,
    ConsumerFetchScreen,
    FailedMessageDialog,
    KeyValueBucket,
    ObjectStore,
    MetaActions,
    RestoreStream,
    ServerActions,
    ClientActions,
    StreamActions,
    MaintenanceScreen,
    StreamingMove,
    StreamPublish,
    StreamMessages,
    StreamSubjects,
    UnfinishedRestores,
    TriageActions,
    LossActions,
    ResumeRun,
    UnpinAction,
    WallsScreen,
    WebhookTest,
  },
};
