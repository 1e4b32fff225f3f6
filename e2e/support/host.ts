import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { FrameLocator, Page } from '@playwright/test';
import { demoBuild } from '#scripts/setup/build.ts';
import type * as Sdk from '#sdk/conclave-embed.ts';

/**
 * Conclave is on 127.0.0.1. `same-site`: so is the host, on another port. `sandboxed`: the host is on localhost, and the frame
 * keeps the SDK's sandbox.
 */
export type HostVariant = 'same-site' | 'sandboxed';

/** A web server for an almost empty page under a strict policy, and for the SDK. */
export interface Host {
  /** For `embed.origins`. */
  readonly origins: readonly string[];
  origin(variant: HostVariant): string;
  close(): Promise<void>;
}

const policy = [
  "default-src 'none'",
  "script-src 'self'",
  'frame-src http://127.0.0.1:* http://localhost:*',
  "require-trusted-types-for 'script'",
  "trusted-types 'none'",
].join('; ');

const hostPage = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Host</title>
<button id="before">Before</button><main></main><button id="after">After</button></html>`;

export async function startHost(sdkFile = `${demoBuild.directory}/conclave-embed.js`): Promise<Host> {
  const server = createServer(({ url }, response) => {
    const isSdk = url === '/conclave-embed.js';
    response.writeHead(200, {
      'content-type': isSdk ? 'text/javascript' : 'text/html',
      'content-security-policy': policy,
    });
    response.end(isSdk ? readFileSync(sdkFile) : hostPage);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const origin = (variant: HostVariant) =>
    `http://${variant === 'same-site' ? '127.0.0.1' : 'localhost'}:${String(port)}`;
  return {
    origins: [origin('same-site'), origin('sandboxed')],
    origin,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

type Callbacks = 'onNavigated' | 'onStatus' | 'onError' | 'confirmAction' | 'onAudit' | 'onFocusExit';

export interface EmbedOptions extends Omit<Sdk.MountOptions, Callbacks> {
  /** Default: `sandboxed`. */
  readonly variant?: HostVariant;
  /** Runs in the test, like `getToken`. */
  readonly confirmAction?: (request: Sdk.ConfirmRequest) => Promise<boolean> | boolean;
  /** In pixels. Default: 760. */
  readonly height?: number;
}

/** Everything that the SDK has called its host with, oldest first. */
export interface Heard {
  readonly requests: Sdk.TokenRequest[];
  readonly navigated: Sdk.Navigated[];
  readonly statuses: Sdk.Status[];
  readonly errors: Sdk.EmbedError[];
  readonly audits: Sdk.AuditEvent[];
  readonly focusExits: Sdk.Edge[];
  /** The actions whose confirmation the frame has withdrawn. */
  readonly withdrawn: string[];
}

export interface Embedded extends Heard {
  /** The selector of the host's element, which contains the `iframe`. */
  readonly box: string;
  readonly frame: FrameLocator;
  /** Calls the SDK's handle. */
  readonly call: <Name extends keyof Sdk.MountedConsole>(
    name: Name,
    ...args: Parameters<Sdk.MountedConsole[Name]>
  ) => Promise<void>;
  readonly state: () => Sdk.Status['state'] | undefined;
  readonly route: () => string | undefined;
  readonly codes: () => Sdk.ErrorCode[];
}

let mounted = 0;

/** Opens the host's page, unless it is open, and mounts a frame with the SDK. Does not wait for the frame. */
export async function embed(page: Page, host: Host, options: EmbedOptions): Promise<Embedded> {
  const { variant = 'sandboxed', height = 760, getToken, confirmAction, ...settings } = options;
  if (!page.url().startsWith(host.origin(variant))) await page.goto(host.origin(variant));
  const id = `frame${String((mounted += 1))}`;
  const heard: Heard = {
    requests: [],
    navigated: [],
    statuses: [],
    errors: [],
    audits: [],
    focusExits: [],
    withdrawn: [],
  };
  await page.exposeFunction(`${id}Calls`, (name: keyof Heard | 'confirm', value: never) => {
    if (name === 'confirm') return confirmAction?.(value);
    heard[name].push(value);
    return name === 'requests' ? getToken(value) : undefined;
  });
  await page.evaluate(
    async ({ id, settings, height, isSandboxed, confirms, sdk }) => {
      const { mount } = (await import(sdk)) as typeof Sdk;
      const call = Reflect.get(window, `${id}Calls`) as (name: string, value: unknown) => Promise<never>;
      const tell = (name: string) => (value: unknown) => void call(name, value);
      const box = Object.assign(document.createElement('div'), { id });
      if (settings.autoHeight !== true) box.style.height = `${String(height)}px`;
      const ask = (request: Sdk.ConfirmRequest, signal: AbortSignal) => {
        signal.onabort = () => tell('withdrawn')(request.action);
        return call('confirm', request);
      };
      const handle = mount(box, {
        ...settings,
        getToken: (request) => call('requests', request),
        confirmAction: confirms ? ask : undefined,
        onNavigated: tell('navigated'),
        onStatus: tell('statuses'),
        onError: tell('errors'),
        onAudit: tell('audits'),
        onFocusExit: tell('focusExits'),
      });
      if (!isSandboxed) box.querySelector('iframe')?.removeAttribute('sandbox');
      Object.assign(box, { handle });
      document.querySelector('main')!.append(box);
    },
    {
      id,
      settings,
      height,
      isSandboxed: variant === 'sandboxed',
      confirms: !!confirmAction,
      sdk: '/conclave-embed.js',
    },
  );
  return {
    ...heard,
    box: `#${id}`,
    frame: page.frameLocator(`#${id} iframe`),
    call: (name, ...args) =>
      page.locator(`#${id}`).evaluate(
        (box, { name, args }) => {
          const { handle } = box as unknown as { handle: Record<string, (...args: unknown[]) => void> };
          handle[name]!(...args);
        },
        { name, args },
      ),
    state: () => heard.statuses.at(-1)?.state,
    route: () => heard.navigated.at(-1)?.route,
    codes: () => heard.errors.map(({ code }) => code),
  };
}
