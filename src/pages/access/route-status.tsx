import { routeOf, type AccountReachability } from '#domain/session/access/account-route.ts';
import { useTranslation } from '#ui/translate.ts';
import { Status } from '#widgets/status.tsx';

/** Shows how an account is reached as a status mark and label. */
export function RouteStatus({ reach }: { readonly reach: AccountReachability }) {
  const { t } = useTranslation();
  const { kind } = routeOf(reach);
  return <Status mark={kind === 'none' ? 'warn' : 'ok'} word={t(`access:route.${kind}`)} />;
}
