import { lazyComponent } from '../ui/lazy-component';

/** The screens' controls. They load lazily because sign-in needs none of them. */
export const AccountActions = lazyComponent(async () => (await import('./account-actions')).AccountActions);
export const BalanceActions = lazyComponent(async () => (await import('./actions')).BalanceActions);
export const BulkActions = lazyComponent(async () => (await import('./bulk/bulk-actions')).BulkActions);
export const ClientActions = lazyComponent(async () => (await import('./client-actions')).ClientActions);
export const ConsumerActions = lazyComponent(async () => (await import('./actions')).ConsumerActions);
export const ConsumerControls = lazyComponent(async () => (await import('./consumer-controls')).ConsumerControls);
export const ExpectedAssetActions = lazyComponent(
  async () => (await import('./expected/asset-actions')).ExpectedAssetActions,
);
export const SaveExpected = lazyComponent(async () => (await import('./expected/save-expected')).SaveExpected);
export const ReplicaActions = lazyComponent(async () => (await import('./replica-actions')).ReplicaActions);
export const MetaActions = lazyComponent(async () => (await import('./actions')).MetaActions);
export const ServerActions = lazyComponent(async () => (await import('./actions')).ServerActions);
export const StreamActions = lazyComponent(async () => (await import('./stream-actions')).StreamActions);
export const TriageActions = lazyComponent(async () => (await import('./triage-actions')).TriageActions);
export const LossActions = lazyComponent(async () => (await import('./loss-actions')).LossActions);
export const UnpinAction = lazyComponent(async () => (await import('./consumer-controls')).UnpinAction);
export const WebhookTest = lazyComponent(async () => (await import('./webhook-test')).WebhookTest);
export const ResumeRun = lazyComponent(async () => (await import('./resume-run')).ResumeRun);
