import { waitFor } from '#scripts/cluster/wait.ts';
import type { AccountQueries, AccountQueryName } from '#contract/contract.ts';
import type { JobId, JobUpdate } from '#domain/account/client-queries.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { accountId } from '#domain/base/ids.ts';
import type { Result } from '#lib/result.ts';
import type { TestPage } from './test-page.ts';

type Ask = <Name extends AccountQueryName>(
  name: Name,
  args: AccountQueries[Name]['args'],
) => Promise<Result<AccountQueries[Name]['value'], AccountQueryError>>;
type Value = <Name extends AccountQueryName>(
  name: Name,
  args: AccountQueries[Name]['args'],
) => Promise<AccountQueries[Name]['value']>;

/** A page with an account connection, for running account queries. */
export interface ClientPage {
  readonly page: TestPage;
  /** The response over a live connection. Nothing is sent while the connection is not live. */
  readonly ask: Ask;
  /** The first response, whatever it is. */
  readonly askOnce: Ask;
  /** Rejects if the query fails. */
  readonly value: Value;
}

export async function clientPage(
  page: TestPage,
  account: string,
  login: { readonly user: string; readonly password: string } | null,
): Promise<ClientPage> {
  if (login !== null) {
    const { user, password } = login;
    const credentials = { kind: 'password', user, password } as const;
    const own = { account: accountId(account), urls: [], credentials, inboxPrefix: null };
    const connected = await page.call('connectAccount', own);
    if (!connected.ok) throw new Error(JSON.stringify(connected.error));
  }
  const askOnce: Ask = async (name, args) => {
    const answer = await page.call('accountQuery', { name, args });
    if (!answer.ok) throw new Error(JSON.stringify(answer.error));
    return answer.value as never;
  };
  // A PING that is 2 s late briefly marks the connection as not live.
  const ask: Ask = (name, args) =>
    waitFor(
      async () => {
        const answer = await askOnce(name, args);
        return answer.ok || answer.error.kind !== 'notLive' ? answer : null;
      },
      { what: `a live connection for ${name}` },
    );
  const value: Value = async (name, args) => {
    const answer = await ask(name, args);
    if (!answer.ok) throw new Error(JSON.stringify(answer.error));
    return answer.value;
  };
  return { page, ask, askOnce, value };
}

/** Polls a job until its progress meets the condition. */
export async function follow(value: Value, job: JobId, until: (news: JobUpdate) => boolean): Promise<JobUpdate> {
  for (let after = 0; ;) {
    const news = await value('readJob', { job, after });
    if (news === null) throw new Error('no such job');
    if (until(news)) return news;
    if (news.end !== null) throw new Error(`ended: ${JSON.stringify(news)}`);
    after = news.revision;
  }
}

export const ended = ({ end }: JobUpdate) => end !== null;
