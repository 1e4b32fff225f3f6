import type { Credentials } from '#domain/session/access/credentials.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { literal } from '#text/literal.ts';
import type { Translate } from '#ui/translate.ts';
import { describeServiceRefusal } from '#widgets/service-refusal.ts';

/** Why a sign-in to an account failed. */
export function describeSignInError(t: Translate, error: OpError, kind: Credentials['kind']): string {
  const isAnonymous = kind === 'anonymous';
  switch (error.code) {
    case 'connect': {
      const { code, cause = code, url } = error.problem;
      if (isAnonymous && code === 'wrongPassword') return t('access:problem.needsCredentials');
      return t(`problems:connect.${cause}.title`, { url: literal(url ?? '') });
    }
    case 'wrongAccount':
      return error.account === null
        ? t('access:problem.accountUnknown')
        : t(isAnonymous ? 'access:problem.anonymousElsewhere' : 'access:problem.wrongAccount', {
            account: literal(error.account),
          });
    case 'engineLost':
    case 'aborted':
    case 'notAvailable':
    case 'forbidden':
    case 'malformed':
    case 'tooMany':
    case 'refused':
    case 'bug':
      return describeServiceRefusal(t, error) ?? t('access:problem.lost');
  }
}
