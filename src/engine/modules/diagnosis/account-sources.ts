import { requestOwnUser } from '#collect/access/own-user.ts';
import { askServer, type ScreenPollDeps } from '#collect/polls/screen-poll.ts';
import { UserJwtsPoll } from '#collect/polls/user-jwts-poll.ts';
import { Survey, type SurveyDeps } from '#collect/rounds/survey.ts';
import { localMs } from '#domain/base/time.ts';
import type { AccountSources } from '#domain/cluster/diagnosis/accounts/sources.ts';
import type { AccountList } from '#domain/cluster/model/account-usage.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import { isPublicKey } from '#domain/session/access/account-route.ts';
import { claimsOf, isShortLived } from '#domain/session/access/user-keys.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import { calloutSubscribersBody, hasCalloutServiceReply } from '#wire/sign-ins.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import { UsageModule } from '#engine/modules/usage/module.ts';

/** Polls what the rules need to know about accounts and users. None of it passes through the recording. */
export function createAccountSources(context: ModuleContext): AccountSources {
  const { modules, request, collector, identity, onError } = context;
  const usage = modules.get(UsageModule);
  const { polls } = usage;
  const survey = <Value>(period: SurveyDeps<Value>['period'], poll: () => Promise<Value | null>) => {
    const repeated = new Survey({ period, poll, onError });
    return () => repeated.read(polls.clock.now(), collector.isVisible);
  };
  const shortLived = () => thresholdFor(request.thresholds ?? {}, 'jwt-short-lived');
  const users = new UserJwtsPoll(polls);
  // The periods are a little short, because rules read them only every 10 s.
  const accounts = survey<AccountList>(
    // They take half of what a page may.
    (latest) => Math.max(29_000, 2 * (latest?.period ?? 0)),
    () => usage.surveyAccounts(),
  );
  const userJwts = survey(59_000, () =>
    users.poll({ shortLived: shortLived(), withoutOwn: identity().expires !== null }),
  );
  return {
    accounts,
    userJwts: () => (accounts()?.value.accounts.some(({ id }) => isPublicKey(id)) === true ? userJwts() : null),
    refusedSignIns: () => modules.get(ActivityModule).clients.refusedSignIns,
    hasCalloutService: survey(19_000, () => hasCalloutService(polls)),
    ownExpiry: survey(59_000, async () => {
      // An auth callout renews what it issues at each reconnect.
      const claims = claimsOf(request.credentials);
      if (identity().expires === null || claims?.expires == null || isShortLived(claims, shortLived())) return 'never';
      // The service may have reconnected with a new file since.
      const own = await requestOwnUser(polls.transport, new AbortController().signal);
      if (!own.ok) return null;
      const { user, at } = own.value;
      return user.expiresIn === null ? 'never' : localMs(at + user.expiresIn);
    }),
    // Servers before 2.10 have no USER.INFO, and no rule needs it.
    denied: () => collector.missing.filter((what) => what !== 'USER.INFO'),
  };
}

/** `null`: the service may be on a server that did not respond. */
async function hasCalloutService(polls: ScreenPollDeps): Promise<boolean | null> {
  const servers = [...polls.model().servers.values()].filter(({ presence }) => isResponding(presence));
  const replies = await Promise.all(
    servers.map(({ name }) => askServer(polls, name, hasCalloutServiceReply, calloutSubscribersBody)),
  );
  if (replies.some((reply) => reply.ok && reply.value)) return true;
  return replies.length > 0 && replies.every(({ ok }) => ok) ? false : null;
}
