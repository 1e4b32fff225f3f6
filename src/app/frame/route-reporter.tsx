import { useLocation } from '@tanstack/react-router';
import { useEffect } from 'react';
import { useTenant } from '#state/sign-in/use-tenant.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { crumbsOf, useRouteInfo } from '#app/shell/route-info.ts';
import { useScreens } from '#app/shell/use-screens.ts';

/** Calls back with the address and the title of each page. The title leaves out the cluster, which the host knows. */
export function RouteReporter({ onPage }: { readonly onPage: (href: string, title: string) => void }) {
  const href = useLocation({ select: (location) => location.href });
  const [, ...crumbs] = crumbsOf(useRouteInfo(), useScreens().nameOf, { hasOneAccount: useTenant() !== null });
  const title = joinFacts(crumbs.map(({ text }) => literal(text)).toReversed());
  useEffect(() => onPage(href, title), [onPage, href, title]);
  return null;
}
