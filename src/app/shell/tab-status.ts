import { useLocation } from '@tanstack/react-router';
import { useEffect } from 'react';
import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import { useContextLabel } from '#state/service/served-cluster.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { isByKey } from '#ui/keep-focus.ts';
import { offerFocus } from '#ui/offer-focus.ts';
import { useTranslation } from '#ui/translate.ts';
import { useHasOneAccount } from '#widgets/one-account.ts';
import { crumbsOf, useRouteInfo } from './route-info.ts';
import { useScreens } from './use-screens.ts';
import { useWorstState } from './use-worst-state.ts';

const titlePrefixes: Readonly<Record<HealthMark, string>> = {
  ok: '',
  busy: '◐ ',
  warn: '▲ ',
  crit: '⬣ ',
  unknown: '◌ ',
};

/** Shows the worst status in the tab's title and icon. */
export function useTabStatus(): void {
  const { t } = useTranslation();
  const shown = useWorstState().mark;
  const label = useContextLabel();
  const crumbs = crumbsOf(useRouteInfo(), useScreens().nameOf, { hasOneAccount: useHasOneAccount() });
  const product = t('shell:product');
  // The label comes first, because a narrow tab shows little else.
  const title = joinFacts([
    ...(label === null ? [] : [literal(label)]),
    ...crumbs.map((crumb) => literal(crumb.text)).toReversed(),
    product,
  ]);
  // After signing out, the tab must show nothing of the cluster.
  useEffect(() => () => showInTab(product, 'unknown'), [product]);
  useEffect(() => showInTab(`${titlePrefixes[shown]}${title}`, shown), [shown, title]);
}

function showInTab(title: string, mark: HealthMark): void {
  document.title = title;
  const icon = document.querySelector<HTMLLinkElement>('link[rel=icon]');
  if (icon !== null) icon.href = `./favicon-${mark}.svg`;
}

/** After navigation, announces the new title and moves the focus to the content. It stays on a tab chosen by key. */
export function useRouteAnnouncer(): void {
  const pathname = useLocation({ select: (location) => location.pathname });
  useEffect(() => {
    const main = document.getElementById('content');
    const announcer = document.getElementById('announcer');
    if (announcer === null || announcer.dataset['place'] === pathname) return;
    const first = announcer.dataset['place'] === undefined;
    announcer.dataset['place'] = pathname;
    // The browser announces the first page itself.
    if (first) return;
    announcer.textContent = document.title;
    const tab = main?.querySelector<HTMLAnchorElement>('nav a:focus');
    if (isByKey() && tab?.href === location.href) return;
    // Only Tab draws a ring around the whole page.
    main?.setAttribute('data-quiet', '');
    main?.addEventListener('blur', () => main.removeAttribute('data-quiet'), { once: true });
    offerFocus(main, { preventScroll: true });
    main?.scrollTo({ top: 0 });
  }, [pathname]);
}
