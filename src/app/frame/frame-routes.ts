import { createBrowserHistory, createMemoryHistory, type AnyRouter, type RouterHistory } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { makeRouter } from '#app/router.tsx';
import type { Send } from './host-link.ts';

const home = '/overview';
const inCluster = /^\/c\/[^/?]+(?=\/[^?])/u;

/** The route is in the fragment. The library's own history for that would add the document's `?embed=1` to every route. */
function frameHistory(): RouterHistory {
  return createBrowserHistory({
    parseLocation: () => createMemoryHistory({ initialEntries: [location.hash.slice(1) || '/'] }).location,
    createHref: (href) => `${location.pathname}${location.search}#${href}`,
  });
}

/** The route in the frame's own address, which is there after a reload. */
export function routeInAddress(): string | null {
  return relative(location.hash.slice(1)) ?? new URLSearchParams(location.search).get('route');
}

/** The host's page for a link that was opened outside the frame. `null`: the host has named none on a listed origin. */
export function pageInHost(origins: readonly string[]): string | null {
  const base = new URLSearchParams(location.search).get('link-base') ?? '';
  const page = base.replace(/\/$/u, '') + (routeInAddress() ?? '/');
  return origins.some((origin) => page.startsWith(`${origin}/`)) ? page : null;
}

function relative(href: string): string | null {
  return inCluster.test(href) ? href.replace(inCluster, '') : null;
}

/** The route as the frame writes it, or `null` if it is not one of the router's pages. */
export function knownRoute(router: Pick<AnyRouter, 'getMatchedRoutes'>, route: string): string | null {
  if (!/^\/(?!\/)[^#\\\p{Cc}]*$/u.test(route) || /^[^?]*\/(\.|%2e){1,2}(\/|\?|$)/iu.test(route)) return null;
  const { pathname, search } = new URL(route, 'https://frame.invalid');
  const path = pathname.replace(/\/$/u, '') || home;
  const [, params, found] = router.getMatchedRoutes(`/c/cluster${path}`);
  return found === undefined || '**' in params ? null : path + search;
}

/** Keeps the routes of frame and host in step, without adding to the browser's history, which they share. */
export class FrameRoutes {
  readonly #history = frameHistory();
  readonly #table = makeRouter(() => null, createMemoryHistory());
  readonly #send: Send;
  #cluster: string | null = null;
  /** Where the frame is, or will be once its cluster is known. */
  #route = home;
  #reported: { readonly route: string; readonly title: string } | null = null;
  /** The host's `navigate` that the next report answers. */
  #answering: string | undefined;
  #isUsersMove = false;

  constructor(send: Send) {
    this.#send = send;
    // Without this API, links add entries, as they do in any frame.
    if (!('navigation' in window)) addEventListener('hashchange', () => (this.#isUsersMove = true));
    else
      navigation.addEventListener('navigate', (event) => {
        if (event.navigationType !== 'push' || !event.hashChange || !event.cancelable) return;
        event.preventDefault();
        this.#isUsersMove = true;
        queueMicrotask(() => location.replace(event.destination.url));
      });
  }

  /** Follows the host. Returns whether the route exists; if not, the host is sent the one that stays. */
  go(wanted: string, id?: string): boolean {
    const route = knownRoute(this.#table, wanted);
    if (route === null) {
      if (this.#reported !== null) this.#send('navigated', { ...this.#reported, replace: true }, id);
      return false;
    }
    // No answer to a host that only mirrors, which might mirror that too.
    if (route === this.#route) return true;
    this.#route = route;
    this.#answering = this.#reported === null ? undefined : id;
    this.#isUsersMove = false;
    this.#show();
    return true;
  }

  /** Resolves with a router that is ready to render. Always a new one: once rendered, a router cannot load unmounted. */
  async enter(cluster: string, root: () => ReactNode): Promise<AnyRouter> {
    this.#cluster = cluster;
    this.#show();
    const router = makeRouter(root, this.#history);
    await router.load();
    return router;
  }

  /** Leaves no name in the address. */
  leave(): void {
    this.#cluster = null;
    this.#history.replace('/');
  }

  /** Call with each page that is rendered. Returns whether the user has moved to it. */
  report(href: string, title: string): boolean {
    const route = relative(href);
    // Such an address is on its way to the overview.
    if (route === null) return false;
    const isPush = this.#isUsersMove && route !== this.#reported?.route;
    if (route !== this.#reported?.route || title !== this.#reported.title) {
      this.#route = route;
      this.#reported = { route, title };
      this.#send('navigated', { route, title, replace: !isPush }, this.#answering);
      this.#answering = undefined;
    }
    this.#isUsersMove = false;
    return isPush;
  }

  #show(): void {
    if (this.#cluster !== null) this.#history.replace(`/c/${encodeURIComponent(this.#cluster)}${this.#route}`);
  }
}
