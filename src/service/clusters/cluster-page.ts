import { askedIn } from '#contract/contract.ts';
import { limitsOf } from '#contract/limits.ts';
import type { DownloadSource } from '#domain/account/querying-page.ts';
import type { Person } from '#domain/session/access/roles.ts';
import { Codec } from '#engine/codec.ts';
import { sessionDispatch } from '#engine/dispatch.ts';
import { protocolVersion, type FileMessage, type FromEngine } from '#engine/protocol.ts';
import { servePage, type ServedPage } from '#engine/serving/serve-page.ts';
import type { Tenant } from '#engine/tenant/tenant.ts';
import { tenantOf } from '#engine/tenant/tenants.ts';
import { holderKey } from '#service/access/holder.ts';
import { auditRoute } from '#service/audit-route.ts';
import { PageFiles } from '#service/files/page-files.ts';
import { concealFrom } from '#service/guard/conceal.ts';
import { PageGuard } from '#service/guard/page-guard.ts';
import { readPageMessage, type PageMessage } from '#service/guard/page-message.ts';
import type { PageLine } from '#service/http/page-line.ts';
import { withFacts, type Terminal } from '#service/terminal.ts';
import { movable } from './calls.ts';
import type { OpenCluster } from './open-cluster.ts';

const rowCodec = new Codec();
/**
 * A row keeps its identity until it changes, so its bytes serve all pages. They are kept only from the third page on,
 * before which a number counts the pages: the rows of 10,000 streams take 18 MiB.
 */
let encodedRows = new WeakMap<object, unknown>();
const sharedFrom = 3;
// By then every page has had the row.
setInterval(() => (encodedRows = new WeakMap()), 10_000).unref();

/** Serves an admitted page, as far as its person's role allows. `null`: it gets nothing more. */
export function greetPage(
  line: PageLine,
  pageBuild: string | null,
  cluster: OpenCluster,
  person: Person,
): ClusterPage | null {
  const { id, label, colouredLabel } = cluster;
  const { build, entry } = cluster.holder.engine;
  const tenant = person.account === undefined ? undefined : tenantOf(cluster.holder, person.account);
  if (tenant === null) {
    line.close(1013, 'too many accounts have pages open');
    return null;
  }
  const tag = { id, label, ...(tenant === undefined && { colouredLabel }) };
  // As JSON, so that a page of any build can read it and offer a reload.
  const hello: FromEngine = { type: 'hello', protocol: protocolVersion, build, entry, person, cluster: tag };
  line.send(JSON.stringify(hello), 'plain');
  return pageBuild === build ? new ClusterPage(line, cluster, person, tenant) : null;
}

export class ClusterPage {
  readonly #closed = new AbortController();
  readonly #guard: PageGuard;
  readonly #files: PageFiles;
  readonly #codec: Codec;
  readonly #page: ServedPage;
  readonly #refusals: Terminal;
  /** The requests whose responses are parts of a file. */
  readonly #forFiles = new Set<number>();

  constructor(
    private readonly line: PageLine,
    { holder, terminal, tenantGuard, files: { awaited, downloads } }: OpenCluster,
    private readonly person: Person,
    tenant: Tenant | undefined,
  ) {
    const { clock } = holder.engine;
    const { name, role, account } = person;
    this.#refusals = withFacts({ event: 'refusal', person: name, role, account }, terminal);
    this.#guard = new PageGuard(person, clock, tenantGuard);
    this.#files = new PageFiles(awaited, clock, (message) => this.#send(message));
    this.#codec = new Codec(this.#files);
    // The page needs the service's time before it shows any age.
    this.#send({ type: 'beat', seq: 0, at: clock.now(), link: holder.status.link });
    const service = {
      person: person.name,
      ...(tenant && {
        tenant: {
          account: tenant.account,
          model: () => tenant.useModel(),
          admit: () => tenantGuard.take(tenant.account, 'runCommand'),
        },
      }),
      openDownload: (source: DownloadSource) =>
        downloads.openDownload(holderKey(person), () => auditRoute(holder, person, 'transferFiles', source)),
    };
    const all = sessionDispatch(holder, { closed: this.#closed.signal, service });
    const ops = tenant ? tenantGuard.narrow(tenant.account, all) : all;
    this.#page = servePage(tenant ?? holder, ops, (message) => this.#fromEngine(message));
  }

  receive(data: unknown): void {
    if (this.#closed.signal.aborted) return;
    const message = readPageMessage(this.#codec, data, limitsOf(this.person).messageValues);
    if (message === null) this.#close(1007, 'not a message of this build');
    else this.#fromPage(message);
  }

  stop(): void {
    if (this.#closed.signal.aborted) return;
    this.#page.close();
    this.#closed.abort();
    this.#files.close();
  }

  #close(code: number, reason: string): void {
    this.#refusals.warn(`Closed a page: ${reason}.`);
    this.line.close(code, reason);
    this.stop();
  }

  #fromPage(message: PageMessage): void {
    if (message.type === 'unreadable') {
      this.#files.fail(message.address);
      return;
    }
    const verdict = this.#guard.check(message);
    if (message.type === 'req' && askedIn(message.op, message.args) === 'query:messageLines')
      this.#forFiles.add(message.id);
    if (verdict.kind === 'pass') this.#page.receive(verdict.message);
    else if (verdict.kind === 'refuse') this.#refuse(message, verdict.response);
    else this.#close(1008, verdict.reason);
  }

  #refuse(message: PageMessage, response: FromEngine): void {
    const asked =
      message.type === 'req' ? askedIn(message.op, message.args) : 'topic' in message && `watch:${message.topic}`;
    this.#refusals.warn(`Refused ${asked || 'an unknown operation'}.`, {
      reason: 'error' in response ? response.error.code : undefined,
    });
    this.#send(response);
  }

  #fromEngine(message: FromEngine): void {
    if (message.type === 'res') this.#guard.answered(message.id);
    const shown = concealFrom(this.person, message);
    if (shown !== null) this.#send(withEncodedRows(shown));
  }

  #send(message: FromEngine | FileMessage): void {
    const bytes = this.#codec.encode(message);
    if (message.type === 'res' && this.#forFiles.delete(message.id)) this.line.send(movable(bytes), 'file');
    else this.line.send(bytes, message.type === 'beat' || message.type === 'status' ? 'repeated' : 'plain');
  }
}

function withEncodedRows(message: FromEngine): FromEngine {
  if (message.type !== 'patch') return message;
  return { ...message, rows: message.rows.map(({ handle, row }) => ({ handle, row: encodedRow(row) })) };
}

function encodedRow(row: unknown): unknown {
  if (typeof row !== 'object' || row === null) return row;
  const known = encodedRows.get(row) ?? 0;
  if (typeof known !== 'number') return known;
  const encoded = known + 1 < sharedFrom ? null : rowCodec.preencode(row);
  encodedRows.set(row, encoded ?? known + 1);
  return encoded ?? row;
}
