import type { DurationMs } from '#domain/base/time.ts';
import type { ConnectionState } from '#domain/replies/observation.ts';
import { portQuery, portReply, type PortQuery } from '#engine/monitoring/port-query.ts';
import { randomId } from '#lib/random-id.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { Listeners } from '#transport/listeners.ts';
import { subject as subjectOf, type Subject } from '#transport/subject.ts';
import type {
  ChangeOptions,
  ConnectedServer,
  Gathered,
  GatherOptions,
  LinkProblem,
  Reply,
  RequestOptions,
  Traffic,
  Transport,
  TransportError,
} from '#transport/transport.ts';
import { gatherReplies, type AskPort } from './gather-replies.ts';
import type { Port } from './port.ts';
import type { Ports, PortsOptions } from './ports.ts';

/**
 * Answers the system account's reads from the monitoring ports. The user's connection, if there is one, says who acts
 * and carries the records for the audit stream.
 */
export class MonitoringTransport implements Transport {
  readonly isMonitoring = true;
  readonly link = null;
  readonly nextAttemptIn = null;
  state: ConnectionState = 'reconnecting';
  readonly #states = new Listeners<[state: ConnectionState]>();
  readonly onState = this.#states.on;
  /** Ports send no events, have no socket to replace, and take no credentials. */
  readonly subscribe = () => () => undefined;
  readonly redial = () => undefined;
  readonly renew = () => Promise.resolve(ok(null));
  #stateChanges = 0;
  #requests = 0;
  #bytesIn = 0;

  constructor(
    private readonly ports: Ports,
    private readonly options: Pick<PortsOptions, 'clock' | 'user' | 'maxBytes'>,
  ) {
    ports.changes.on(() => this.#enter(ports.usable.length > 0 ? 'live' : 'reconnecting'));
  }

  get server(): ConnectedServer | null {
    const [port] = this.ports.usable;
    if (!port?.server) return null;
    const { name, id, ver: version } = port.server;
    // No client has the id 0, so none is taken for ours.
    return this.options.user?.server ?? { url: port.address.url, name, id, version, clientId: 0 };
  }

  get problem(): LinkProblem | null {
    const [trouble] = this.state === 'reconnecting' ? this.ports.troubles : [];
    return trouble === undefined ? null : { code: 'unreachable', url: trouble.url, detail: trouble.problem };
  }

  async gather(subject: Subject, body: string, options: GatherOptions): Promise<Result<Gathered, TransportError>> {
    const { user, clock } = this.options;
    if (user !== null && subject === '$SYS.REQ.USER.INFO') return user.gather(subject, body, options);
    if (this.state !== 'live') return err({ code: this.state === 'closed' ? 'closed' : 'notConnected' });
    const query = portQuery(subject, body);
    const asked = this.ports.usable
      .filter(({ server }) => query?.serverId === null || query?.serverId === server?.id)
      .filter(({ server }) => query?.serverName === undefined || query.serverName === server?.name);
    if (query === null || asked.length === 0) return err({ code: 'noResponders' });
    const before = this.#stateChanges;
    const gathered = await gatherReplies(
      asked.map((port) => this.#ask(port, subject, query)),
      clock,
      options,
    );
    const interrupted = this.#stateChanges !== before;
    if (this.#isClosed) return err({ code: 'closed' });
    if (options.signal?.aborted === true) return err({ code: 'aborted' });
    if (gathered.replies.length + gathered.damaged.length > 0) return ok({ ...gathered, interrupted });
    return err({ code: interrupted ? 'interrupted' : 'timeout' });
  }

  async request(subject: Subject, body: string, options: RequestOptions): Promise<Result<Reply, TransportError>> {
    const gathered = await this.gather(subject, body, { ...options, expect: 1 });
    if (!gathered.ok) return gathered;
    const { replies, damaged } = gathered.value;
    return replies[0] === undefined ? err(damaged[0] ?? { code: 'damaged' }) : ok(replies[0]);
  }

  sendChange(subject: Subject, body: string, options: ChangeOptions): Promise<Result<Reply, TransportError>> {
    const { user } = this.options;
    if (user !== null && !/(^|\.)\$(SYS|JS)\./.test(subject)) return user.sendChange(subject, body, options);
    return Promise.resolve(err({ code: 'denied', operation: 'publish' }));
  }

  inbox(): Subject {
    return subjectOf('_INBOX', randomId());
  }

  rtt(): Promise<Result<DurationMs, TransportError>> {
    return this.options.user?.rtt() ?? Promise.resolve(err({ code: 'notConnected' }));
  }

  close(): void {
    this.#enter('closed');
    this.ports.close();
    this.options.user?.close();
  }

  traffic(): Traffic {
    return { requests: this.#requests, bytesIn: this.#bytesIn };
  }

  get #isClosed(): boolean {
    return this.state === 'closed';
  }

  #ask(port: Port, subject: Subject, query: PortQuery): AskPort {
    const { clock, maxBytes } = this.options;
    this.#requests += 1;
    // Stands in for the server's own counter, so that a slow response cannot replace that of a later request.
    const seq = this.#requests;
    return async (signal) => {
      const answer = await port.get(query.path, signal);
      if (!answer.ok) return answer.error.kind === 'tooLarge' ? err({ code: 'tooLarge', limitBytes: maxBytes }) : null;
      const { server, status, body } = answer.value;
      const receivedAt = clock.now();
      this.#bytesIn += body.length;
      if (!this.ports.isMember(server.id) || (query.serverId ?? server.id) !== server.id) return null;
      const parts = portReply(query, { ...server, seq }, status, body);
      if (parts === null) return err({ code: 'damaged' });
      return ok({ subject, payload: Buffer.concat(parts), receivedAt });
    };
  }

  #enter(state: ConnectionState): void {
    if (this.#isClosed || state === this.state) return;
    this.state = state;
    this.#stateChanges += 1;
    this.#states.emit(state);
  }
}
