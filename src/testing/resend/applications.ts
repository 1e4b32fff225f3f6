import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { jetstream, type ConsumerMessages, type JsMsg } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import type { LoginName } from '#scripts/cluster/accounts.ts';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { goApplication } from '#testing/go-application.ts';

type SharedStyle = 'consume' | 'consume singly' | 'iterate' | 'push' | 'next' | 'fetch';

/** A client library, and the way in which an application takes messages with it. */
export type WorkerKind =
  | { readonly library: 'nats.go'; readonly style: SharedStyle | 'push to a group' | 'legacy push' | 'legacy fetch' }
  | { readonly library: 'nats.js'; readonly style: SharedStyle }
  | { readonly library: 'nats.ws'; readonly style: 'consume' };

export interface WorkerPlace {
  readonly cluster: Cluster;
  readonly server: string;
  readonly stream: string;
  readonly consumer: string;
  /** Default: `app`. */
  readonly login?: LoginName;
}

/** An application that rejects the bodies which begin with `bad`, until it is mended. */
export class WorkerApplication {
  /** By body, the ack subject of each delivery that it has accepted. */
  readonly accepted = new Map<string, string[]>();
  /** What its library has reported. */
  readonly errors: string[] = [];
  isMended = false;
  mend = () => Promise.resolve(void (this.isMended = true));
  stop: () => unknown = () => undefined;

  accept(body: string, reply: string): void {
    this.accepted.set(body, [...(this.accepted.get(body) ?? []), reply]);
  }

  handle(body: string, reply: string, message: Pick<JsMsg, 'ack' | 'nak'>): void {
    if (body.startsWith('bad') && !this.isMended) message.nak();
    else {
      this.accept(body, reply);
      message.ack();
    }
  }
}

const goWorker = goApplication(new URL('./worker.go', import.meta.url));
export const buildGoWorker = goWorker.build;

const urlOf = ({ cluster, server }: Pick<WorkerPlace, 'cluster' | 'server'>) =>
  `127.0.0.1:${cluster.server(server).clientPort}`;

export function connectNatsJs(cluster: Cluster, server: string, login: LoginName = 'app') {
  const { user, password: pass } = cluster.logins[login];
  return connect({ servers: urlOf({ cluster, server }), user, pass });
}

export async function startWorker({ library, style }: WorkerKind, place: WorkerPlace): Promise<WorkerApplication> {
  const application = new WorkerApplication();
  if (library === 'nats.go') runGo(application, style, place);
  else if (library === 'nats.js') await runNatsJs(application, style, place);
  else await runNatsWs(application, place);
  return application;
}

function runGo(application: WorkerApplication, style: string, place: WorkerPlace): void {
  const { user, password } = place.cluster.logins[place.login ?? 'app'];
  const child = spawn(goWorker.path, [urlOf(place), place.stream, place.consumer, style], {
    env: { WORKER_USER: user, WORKER_PASSWORD: password },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  createInterface(child.stdout).on('line', (line) => {
    const [word, body = '', reply = ''] = line.split(' ');
    if (word === 'done') application.accept(body, reply);
    else if (word === 'mended') application.isMended = true;
    else application.errors.push(line);
  });
  application.stop = () => child.kill();
  application.mend = async () => {
    child.stdin.write('\n');
    await waitFor(() => application.isMended, { what: 'a mended worker' });
  };
}

/** Both libraries keep the message as it arrived, although their types do not say so. */
const replyOf = (message: object) => (message as { readonly msg: { readonly reply: string } }).msg.reply;

async function runNatsJs(application: WorkerApplication, style: SharedStyle, place: WorkerPlace): Promise<void> {
  const connection = await connectNatsJs(place.cluster, place.server, place.login);
  application.stop = () => connection.close();
  const { consumers } = jetstream(connection);
  const callback = (message: JsMsg) => application.handle(message.string(), replyOf(message), message);
  const inBackground = (work: () => Promise<void>) =>
    void work().catch((error: unknown) => connection.isClosed() || application.errors.push(String(error)));
  const takeAll = async (messages: ConsumerMessages) => {
    for await (const message of messages) callback(message);
  };
  if (style === 'push') {
    await (await consumers.getPushConsumer(place.stream, place.consumer)).consume({ callback });
    return;
  }
  const consumer = await consumers.get(place.stream, place.consumer);
  if (style === 'consume') await consumer.consume({ callback, expires: 5000 });
  else if (style === 'consume singly') await consumer.consume({ callback, max_messages: 1 });
  else if (style === 'iterate') inBackground(async () => takeAll(await consumer.consume({ expires: 5000 })));
  else
    inBackground(async () => {
      while (!connection.isClosed()) {
        const message = style === 'next' ? await consumer.next({ expires: 1000 }) : null;
        if (message) callback(message);
        if (style === 'fetch') await takeAll(await consumer.fetch({ max_messages: 10, expires: 1000 }));
      }
    });
}

async function runNatsWs(application: WorkerApplication, place: WorkerPlace): Promise<void> {
  const connection = await connectAs(place.cluster, 'app', [place.cluster.server(place.server)]);
  application.stop = () => connection.close();
  const consumer = await connection.jetstream().consumers.get(place.stream, place.consumer);
  await consumer.consume({ callback: (one) => application.handle(one.string(), replyOf(one), one), expires: 5000 });
}
