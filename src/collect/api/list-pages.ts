import type { StreamName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { subject } from '#transport/subject.ts';
import type { ReplyProblem } from '#wire/decoded.ts';
import { listHead } from '#wire/listed.ts';
import type { ApiRoute } from '#collect/access/account-access-probe.ts';

/** The meta leader waits 4 s for the leaders that do not answer (ms). */
const listDeadline: DurationMs = 6000;
const infoDeadline: DurationMs = 2000;
/** Of 256 assets each. Guards against a server that never stops paging. */
const maxPages = 1000;

type ListHead = Extract<ReturnType<typeof listHead.read>, { ok: true }>['value'];
export type ReadPage = Result<{ readonly head: ListHead; readonly payload: Uint8Array }, string>;
type Route = Pick<ApiRoute, 'transport' | 'prefix'>;

/** Ends with the connection. Node warns of more than ten requests on one signal. */
export function askApi({ transport, prefix }: Route, what: readonly string[], body = '', deadlineMs = infoDeadline) {
  return transport.request(subject(...prefix, ...what), body, { deadlineMs });
}

export async function listPage(route: Route, what: readonly string[], offset: number): Promise<ReadPage> {
  const answer = await askApi(route, what, JSON.stringify({ offset }), listDeadline);
  if (!answer.ok) return err(answer.error.code);
  const { payload } = answer.value;
  const head = listHead.read(payload);
  return head.ok ? ok({ head: head.value, payload }) : err(problemText(head.error));
}

/** All pages or none. */
export async function consumerPages(route: Route, stream: StreamName): Promise<Result<readonly Uint8Array[], string>> {
  const first = await listPage(route, ['CONSUMER', 'LIST', stream], 0);
  if (!first.ok) return first;
  const pages = [first.value.payload];
  for (const offset of laterOffsets(first.value.head)) {
    const page = await listPage(route, ['CONSUMER', 'LIST', stream], offset);
    if (!page.ok) return page;
    pages.push(page.value.payload);
  }
  return ok(pages);
}

export function laterOffsets({ total, limit }: ListHead): readonly number[] {
  const pages = Math.min(Math.ceil(total / limit), maxPages);
  return Array.from({ length: Math.max(pages - 1, 0) }, (_, index) => (index + 1) * limit);
}

export function problemText(problem: ReplyProblem): string {
  return problem.kind === 'refused' ? problem.refusal.description : problem.undecodable.reason;
}
