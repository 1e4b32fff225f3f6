import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import * as v from 'valibot';
import type { Cancel, Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import {
  deliverySchema,
  type DeliveryFailure,
  type WebhookStatus,
} from '#domain/session/installation/webhook-status.ts';
import { withTimeout } from '#lib/waiting.ts';
import { errorCode } from '#service/state/files.ts';
import { readJsonFile } from '#service/state/json-file.ts';
import { replaceFile } from '#service/state/replace-file.ts';
import type { Terminal } from '#service/terminal.ts';
import { announcementSchema } from './announcement.ts';
import { Announcer, type Situation } from './announcer.ts';
import { formatMessage } from './formats.ts';
import { messageOf, messageSchema, type WebhookMessage } from './message.ts';
import { maxWaiting, Outbox } from './outbox.ts';
import { post, type FailedPost } from './post.ts';
import { endsAfter, recentEndSchema, repeatEvery, repeatsOf, type RecentEnd } from './repeats.ts';
import { Reports, type ReportOrigin } from './reports.ts';
import type { WebhookSetup } from './setup.ts';

const lookEvery: DurationMs = 1000;
/** How long a stop waits for a response. A message without one is sent again after the next start (ms). */
const stopWait: DurationMs = 2000;

const dropWarnings = {
  full: `More than ${String(maxWaiting)} webhook messages are waiting, so some are discarded.`,
  rejected: 'A webhook message was discarded, because the receiver keeps rejecting it and accepts others.',
} as const;

const storedSchema = v.object({
  announced: v.array(announcementSchema),
  waiting: v.array(messageSchema),
  ends: v.optional(v.array(recentEndSchema), []),
  delivery: deliverySchema,
});
type Stored = v.InferOutput<typeof storedSchema>;

const nothingStored: Stored = {
  announced: [],
  waiting: [],
  ends: [],
  delivery: { lastSuccess: null, lastFailure: null, isFailing: false, dropped: 0 },
};

export interface WebhookDeps {
  readonly setup: WebhookSetup;
  readonly stateFolder: string;
  readonly origin: ReportOrigin;
  readonly situation: () => Situation;
  readonly clock: Clock;
  readonly terminal: Terminal;
  readonly onError: (error: unknown) => void;
}

/** Reports incidents to the webhook, and keeps in the state folder what it has reported and what it still owes. */
export class Webhook {
  readonly #deps: WebhookDeps;
  readonly #reports: Reports;
  readonly #announcer: Announcer;
  readonly #outbox: Outbox;
  #ends: readonly RecentEnd[];
  #cancelLook: Cancel | null = null;
  #cancelRepeat: Cancel | null = null;
  #testing: Promise<void> | null = null;
  /** The warnings that are not repeated while their reason lasts. */
  readonly #warned = new Set<'drop' | 'save'>();
  #isClosed = false;

  constructor({ announced, waiting, ends, delivery }: Stored, deps: WebhookDeps) {
    const { setup, clock, onError } = deps;
    this.#deps = deps;
    this.#ends = ends;
    this.#reports = new Reports({ ...deps.origin, url: () => setup.link ?? deps.origin.url() });
    this.#announcer = new Announcer(announced, setup.level, this.#reports);
    this.#outbox = new Outbox(waiting, delivery, {
      clock,
      send: (message) => this.#send(message),
      save: () => this.#save(),
      onChange: (failure) => this.#tell(failure),
      onDone: (message) => {
        if (setup.format === 'alertmanager') this.#ends = endsAfter(message, this.#ends);
      },
      onDrop: (reason) => this.#warnOnce('drop', dropWarnings[reason]),
      onError,
    });
  }

  get status(): WebhookStatus {
    return { ...this.#outbox.delivery, level: this.#deps.setup.level, waiting: this.#outbox.waiting.length };
  }

  get attempts(): Readonly<Outbox['attempts']> {
    return this.#outbox.attempts;
  }

  start(): void {
    this.#outbox.resume();
    this.#look();
    this.#repeat();
  }

  /** Resolves when the outcome is in {@link status}. Simultaneous calls share one message. */
  test(person: string): Promise<void> {
    const report = this.#reports.test(this.#deps.clock.now(), this.#deps.situation().view?.cluster ?? null, person);
    return (this.#testing ??= this.#outbox
      .sendOnce(messageOf(randomBytes(8).toString('hex'), 'test', report))
      .finally(() => (this.#testing = null)));
  }

  async stop(): Promise<void> {
    this.#cancelLook?.();
    this.#cancelRepeat?.();
    await withTimeout(this.#deps.clock, this.#outbox.stop(), stopWait);
    this.#isClosed = true;
  }

  #look(): void {
    const { clock, situation, onError } = this.#deps;
    this.#cancelLook = clock.after(lookEvery, () => this.#look());
    try {
      const before = this.#announcer.announced;
      const messages = this.#announcer.observe(situation(), clock.now());
      if (messages.length > 0) this.#outbox.add(messages);
      if (this.#announcer.announced !== before) void this.#save();
    } catch (error) {
      onError(error);
    }
  }

  /** Repeats the alerts for Alertmanager, and a write that failed. */
  #repeat(): void {
    const { clock, setup } = this.#deps;
    this.#cancelRepeat = clock.after(repeatEvery, () => this.#repeat());
    if (setup.format === 'alertmanager') this.#outbox.repeat(repeatsOf(this.#announcer.announced, this.#ends));
    if (this.#warned.has('save')) void this.#save();
  }

  async #send(message: WebhookMessage): Promise<FailedPost | null> {
    const { setup, clock } = this.#deps;
    const endpoint = setup.endpoint();
    if (!endpoint.ok) return { kind: 'file' };
    return post(endpoint.value, { id: message.id, body: formatMessage(setup.format, message, clock.now()) }, clock);
  }

  /** A full disk must not keep anyone from being called. */
  async #save(): Promise<void> {
    if (this.#isClosed) return;
    const { waiting, delivery } = this.#outbox;
    const { announced } = this.#announcer;
    const file = fileIn(this.#deps.stateFolder);
    try {
      await replaceFile(file, JSON.stringify({ announced, waiting, ends: this.#ends, delivery }));
      this.#warned.delete('save');
    } catch (error) {
      this.#warnOnce('save', `${file} cannot be written (${errorCode(error)}). A restart may repeat or lose messages.`);
    }
  }

  #tell(failure: DeliveryFailure | null): void {
    const { terminal } = this.#deps;
    if (failure === null) {
      this.#warned.delete('drop');
      terminal.say('The webhook works again.');
    } else terminal.warn(`The webhook is failing. ${this.#reports.failure(failure)}`);
  }

  #warnOnce(reason: 'drop' | 'save', text: string): void {
    if (!this.#warned.has(reason)) this.#deps.terminal.warn(text);
    this.#warned.add(reason);
  }
}

export async function readWebhookState(stateFolder: string, warn: (text: string) => void): Promise<Stored> {
  const file = fileIn(stateFolder);
  const stored = await readJsonFile(file, storedSchema, warn).catch((error: unknown) => {
    warn(`${file} cannot be read (${errorCode(error)}), so open incidents are reported again.`);
    return null;
  });
  return stored ?? nothingStored;
}

function fileIn(stateFolder: string): string {
  return join(stateFolder, 'webhook.json');
}
