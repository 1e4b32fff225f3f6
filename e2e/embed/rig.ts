import type { FrameLocator, Page } from '@playwright/test';
import type { ErrorCode } from '#sdk/protocol.ts';
import { createStream } from '#testing/account-api.ts';
import { chooseAction } from '#e2e/support/action-menu.ts';
import { startFrameService, type FrameService, type WantedToken } from '#e2e/support/frame-tokens.ts';
import { embed, startHost, type Embedded, type EmbedOptions, type Host, type HostVariant } from '#e2e/support/host.ts';
import { stopServices } from '#e2e/support/service.ts';
import { expect, test as base } from '#e2e/support/test.ts';
import { startWorld, type World } from '#e2e/support/world.ts';

/** All tests of a file share one service, which is stopped after the last. */
export const test = base.extend({ services: ({}, use) => use(undefined) });

/** Three servers, with the stream NEW in the account ORDERS and SECRET in APP; a service for them; and a host. */
export interface Rig {
  readonly world: World;
  readonly service: FrameService;
  readonly host: Host;
}

/** What the tests of one variant work with. */
export interface Stage {
  readonly variant: HostVariant;
  readonly rig: Rig;
  /** A token of the tenant ORDERS. */
  readonly issue: (wanted?: WantedToken) => ReturnType<FrameService['issue']>;
  /** Mounts a frame that opens on the streams. */
  readonly mount: (page: Page, options?: Partial<EmbedOptions>) => Promise<Embedded>;
  /** The same, and waits until it is live. */
  readonly open: (page: Page, options?: Partial<EmbedOptions>) => Promise<Embedded>;
}

export function useStage(variant: HostVariant): Stage {
  const rig = {} as Rig;
  test.beforeAll(async () => {
    const [world, host] = await Promise.all([startWorld({ names: ['n1', 'n2', 'n3'], fill: false }), startHost()]);
    Object.assign(rig, { world, host });
    await Promise.all([addStream(world, 'orders', 'NEW'), addStream(world, 'app', 'SECRET')]);
    Object.assign(rig, { service: await startFrameService(world.serviceOptions('admin'), host.origins) });
  });
  test.afterAll(async () => {
    await stopServices();
    await Promise.all([rig.host.close(), rig.world.dispose()]);
  });
  const issue: Stage['issue'] = (wanted) => rig.service.issue({ account: 'ORDERS', role: 'administrator', ...wanted });
  const mount: Stage['mount'] = (page, options) =>
    embed(page, rig.host, { variant, src: rig.service.url, route: '/streams', getToken: () => issue(), ...options });
  const open: Stage['open'] = async (page, options) => {
    const embedded = await mount(page, options);
    await expect.poll(embedded.state).toBe('live');
    return embedded;
  };
  return { variant, rig, issue, mount, open };
}

export async function addStream({ cluster }: World, user: 'orders' | 'app', name: string): Promise<void> {
  await createStream(cluster, { name, subjects: [name.toLowerCase()], num_replicas: 3 }, user);
}

export const streamLink = (frame: FrameLocator, name = 'NEW') => frame.getByRole('link', { name, exact: true });

export const problem = (frame: FrameLocator, code: ErrorCode) => frame.locator(`[data-problem="${code}"]`);

/** Expects a problem both on screen and at the host, in the same words. */
export async function expectProblem({ frame, errors }: Embedded, code: ErrorCode, text: string): Promise<void> {
  await expect(problem(frame, code)).toContainText(text);
  await expect(problem(frame, code)).toBeVisible();
  await expect.poll(() => errors.find((error) => error.code === code)?.message).toContain(text);
}

/** Opens the dialog that deletes the stream on screen, and fills it in. Returns its button. */
export async function prepareDeletion(frame: FrameLocator, name: string) {
  await chooseAction(frame, 'Delete…');
  const dialog = frame.getByRole('dialog');
  await dialog.getByRole('textbox').pressSequentially(name);
  return dialog.getByRole('button', { name: `Delete ${name}` });
}
