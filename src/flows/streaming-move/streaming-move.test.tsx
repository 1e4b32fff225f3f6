// @vitest-environment jsdom
import { cleanup, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { addMessages } from '#app/i18n/start.ts';
import { queries } from '#state/engine/queries.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import {
  choices,
  listed,
  moved,
  planned,
  progress,
  running,
  showMove,
  type FakeMove,
} from '#testing/streaming-move.tsx';
import { stubWindowSize } from '#testing/window-size.ts';
import { streamingMessages } from '#text/catalogues/streaming-messages.ts';
import { StreamingMove } from './streaming-move.tsx';

beforeAll(async () => {
  stubWindowSize();
  // jsdom does not implement these methods.
  HTMLDialogElement.prototype.showModal = function (this: HTMLDialogElement) {
    this.open = true;
  };
  HTMLDialogElement.prototype.close = () => undefined;
  await loadEnglishMessages();
  addMessages('en', streamingMessages);
});

function closePage() {
  cleanup();
  queries.clear();
}

afterEach(() => {
  closePage();
  localStorage.clear();
});

const openMove = (given?: Partial<FakeMove>) => showMove(StreamingMove, given);
const textOf = async (testId: string) => (await screen.findByTestId(testId)).textContent;
const statesOf = (testId: string) => screen.queryAllByTestId(testId).map(({ dataset }) => dataset['state']);

async function press(name: string) {
  const button = await screen.findByText(name, { selector: 'button' });
  await waitFor(() => expect(button.getAttribute('aria-disabled')).toBeNull());
  await userEvent.click(button);
}

describe('the plan', () => {
  it('counts what starting does, and starts with the only account that has a connection', async () => {
    const { fake } = await openMove();
    expect(await textOf('plan-answer')).toMatch(/^Copies 200 messages/);
    expect(await textOf('plan-questions')).toContain('2 streams are created in account APP.');
    expect(await textOf('move-caveat')).toContain('2 channels have a maximum age');
    await press('Copy 2 channels');
    expect(fake.requests).toEqual([{ kind: 'copy', choices }]);
    expect(await textOf('move-copy')).toContain('Copying and verifying');
  });

  it('offers to sign in to an account that has no connection', async () => {
    await openMove({ isConnected: false });
    await userEvent.selectOptions(screen.getByLabelText('Account'), 'APP');
    expect(await screen.findByRole('button', { name: /Sign in to .?APP/ })).toBeDefined();
    expect(screen.queryByTestId('move-start')).toBeNull();
  });

  it('reports one obstacle of a thousand channels once, and starts only when they are left out', async () => {
    const names = Array.from({ length: 1000 }, (_, index) => `c${index}`);
    const blocked = names.map((name) => planned(name, { obstacle: { kind: 'streamExists' } }));
    const { fake } = await openMove({ channels: [planned('orders'), ...blocked] });
    expect(await textOf('move-obstacle')).toMatch(/c5 and 994 more.*Choose a prefix/);
    expect(screen.queryByTestId('move-start')).toBeNull();
    await press('Leave out these 1,000 channels');
    await press('Copy 1 channel');
    expect(fake.requests).toEqual([{ kind: 'copy', choices: { ...choices, skipped: names } }]);
  });

  it('remembers the choices, so that a reopened page continues with them', async () => {
    await openMove();
    await screen.findByTestId('move-start');
    await userEvent.type(screen.getByLabelText('Prefix for stream names'), 'S_');
    closePage();
    const { fake } = await openMove({ channels: [planned('orders', { progress: { kind: 'begun', through: 40 } })] });
    await press('Continue copying 1 channel');
    expect(fake.requests).toEqual([{ kind: 'copy', choices: { ...choices, prefix: 'S_' } }]);
  });

  it('says why there is no plan, and why a copy has not started', async () => {
    const { fake, poll } = await openMove({ planRefusal: { kind: 'noChannelList' } });
    expect(await textOf('move-refusal')).toContain('The channels cannot be listed in full');
    Object.assign(fake, { planRefusal: null, refusal: { kind: 'notServed' } });
    await poll();
    await press('Copy 2 channels');
    expect(await textOf('move-refusal')).toMatch(/has not started.*No NATS Streaming server is serving/);
  });

  it('refuses a cluster below 2.10 without asking for an account', async () => {
    await openMove({ version: '2.9.25', isConnected: false });
    await userEvent.selectOptions(screen.getByLabelText('Account'), 'APP');
    expect(await textOf('move-refusal')).toContain('Server n2 runs 2.9.25');
    expect(screen.queryByTestId('needs-connection')).toBeNull();
  });

  it('waits for the move of another system', async () => {
    await openMove({ run: running({ choices: { ...choices, system: 'other' } }) });
    expect(await textOf('plan-answer')).toContain('other is being moved');
    expect(screen.queryByTestId('move-start')).toBeNull();
    expect(screen.queryByTestId('move-copy')).toBeNull();
  });
});

describe('the copy', () => {
  it('shows totals, trouble and expired messages, and pauses and continues', async () => {
    const channels = [
      progress('orders', { step: 'copying', copied: 3000, left: 7000, expired: 12 }),
      progress('audit', { trouble: { kind: 'targetSilent' } }),
      progress('mail', { trouble: { kind: 'differs' } }),
    ];
    const { fake } = await openMove({ run: running({ phase: 'copying', channels, rate: 500, timeLeft: 14_000 }) });
    expect(await textOf('move-copy')).toMatch(/3,200Left7,000Rate500\s?\/sTime left14\ss/);
    expect(statesOf('move-trouble')).toEqual(['differs', 'targetSilent']);
    expect(await textOf('move-expired')).toMatch(/^12 messages expired.*The limits of orders removed/);
    await press('Pause');
    await press('Continue');
    expect(fake.requests).toEqual([{ kind: 'pause' }, { kind: 'copy', choices }]);
  });

  it('is not called caught up while a channel cannot be read, and what is left is unknown', async () => {
    const channels = [progress('orders'), progress('audit', { left: 52, trouble: { kind: 'monitorSilent' } })];
    await openMove({ run: running({ channels }) });
    expect(await textOf('move-copy')).toMatch(/^1 channel is not being copied.*Left—.*Time left—/);
  });

  it('keeps the last state, and says so, while the engine does not respond', async () => {
    const { fake, poll } = await openMove({ run: running() });
    fake.isReachable = false;
    await poll();
    await screen.findByText(/The state of the move is unknown/);
    expect(statesOf('move-copy')).toEqual(['following']);
  });
});

describe('the switch', () => {
  const online = {
    ...{ clientId: 'billing', durable: 'invoices', queue: null, isOffline: false, maxInFlight: 1 },
    ...{ ackWait: 30_000, lastSent: 1, pending: 0, isStalled: false },
  };

  it('calls publishers stopped only after watching, and ignores channels that are left out', async () => {
    const { showChannels } = await openMove({ run: running() });
    expect(statesOf('move-check')).toEqual(['ok', 'ok', 'unknown', 'unknown']);
    showChannels(0, [listed('orders', { subscriptions: [online] })]);
    expect(statesOf('move-check')).toEqual(['ok', 'ok', 'unknown', 'warn']);
    showChannels(1000, [listed('orders', { lastSeq: 101 })]);
    showChannels(5999, [listed('orders', { lastSeq: 101 })]);
    expect(statesOf('move-check')).toEqual(['ok', 'ok', 'warn', 'ok']);
    showChannels(6000, [listed('orders', { lastSeq: 101 }), listed('audit', { subscriptions: [online] })]);
    expect(statesOf('move-check')).toEqual(['ok', 'ok', 'ok', 'ok']);
    showChannels(7000, [listed('orders', { lastSeq: 101 })], false);
    expect(statesOf('move-check')).toEqual(['ok', 'ok', 'unknown', 'unknown']);
  });

  it('shows what blocks it in the plan, which may still start, and again before publishers are stopped', async () => {
    const obstacle = { kind: 'pendingLimit', consumer: 'app_d', limit: 1000 } as const;
    const { fake, poll } = await openMove({ channels: [planned('orders', { obstacle })] });
    expect(await textOf('move-obstacle')).toMatch(/app_d .* of 1,000/);
    await press('Copy 1 channel');
    await screen.findByTestId('move-copy');
    fake.run = running({ obstacles: [{ channel: 'orders', obstacle }] });
    await poll();
    await screen.findByText('1 channel is blocked: orders.');
    expect(await textOf('move-switch')).toMatch(/app_d .*Stop the publishers/);
    fake.run = running({ obstacles: null });
    await poll();
    await waitFor(() => expect(statesOf('move-check')[1]).toBe('unknown'));
  });

  it('is sent only after a confirmation, and shows why it was called off', async () => {
    const { fake, poll, showChannels } = await openMove({ run: running() });
    showChannels(0, [listed('orders', { subscriptions: [online] })]);
    await press('Switch to JetStream…');
    const dialog = within(screen.getByRole('dialog'));
    dialog.getByText('1 durable is still online: orders/billing/invoices.');
    expect(fake.requests).toEqual([]);
    await press('Switch 1 channel');
    expect(fake.requests).toEqual([{ kind: 'switch' }]);
    fake.run = running({ hindrances: [{ kind: 'durableOnline', channel: 'orders', consumer: 'invoices' }] });
    await poll();
    expect(await textOf('move-hindrance')).toMatch(/^orders\/invoices.*without unsubscribing/);
  });

  it('says that some channels are switched if it failed at the end', async () => {
    const outcome = { kind: 'failed', code: 10047, description: 'no room' } as const;
    const trouble = { kind: 'actionFailed', asset: 'audit', outcome } as const;
    const channels = [progress('orders', { step: 'switched' }), progress('audit')];
    await openMove({ run: running({ channels, hindrances: [{ kind: 'trouble', channel: 'audit', trouble }] }) });
    expect(await textOf('move-switch')).toMatch(/1 channel is already switched.*then switch again.*no room/);
  });
});

describe('the report', () => {
  const report = { clusterId: 'stan', account: choices.account, channels: [moved('orders')], skipped: [] };
  const switched = (late: number | null) => planned('orders', { progress: { kind: 'switched', through: 100, late } });

  it('is shown without a run, and warns of messages that came after the switch', async () => {
    const { fake, poll } = await openMove({ report, channels: [switched(0)] });
    expect(await textOf('move-report')).toContain('1 channel has moved to account APP');
    expect(screen.queryByTestId('move-late')).toBeNull();
    fake.channels = [switched(null)];
    await poll();
    await waitFor(async () => expect(await textOf('move-report')).toContain('Published after the switch—'));
    fake.channels = [switched(3)];
    await poll();
    expect(await textOf('move-late')).toMatch(/^3 messages were published.*still uses orders/);
  });

  it('leads back to the plan for a channel that has appeared since', async () => {
    const run = running({ phase: 'switched', report });
    await openMove({ run, channels: [switched(0), planned('audit')] });
    await screen.findByText('1 channel has not been moved');
    await press('Back to the plan');
    await press('Copy 1 channel');
    await screen.findByTestId('move-copy');
  });

  it('names the streams that have lost their byte limit', async () => {
    await openMove({
      report: { ...report, channels: [moved('orders', { isByteLimitDropped: true }), moved('audit')] },
    });
    expect(await textOf('move-report')).toMatch(/1 stream has no byte limit.*no room for that of orders\./);
  });

  it('names the channels that were gone before their switch', async () => {
    await openMove({ report: { ...report, gone: ['audit'] } });
    expect(await textOf('move-report')).toContain('Gone from NATS Streaming, and not switched: audit.');
  });

  it('does not call differing digests a success', async () => {
    await openMove({ report: { ...report, channels: [moved('orders', { streamDigest: 'ff' })] } });
    expect(await textOf('move-report')).toMatch(/^The digests of orders differ/);
  });
});
