/**
 * Passes on the code of a one-time address, now and whenever one is pasted into this tab. Removes it from the URL, so that
 * it stays out of the tab's history and of copied links. Call before the router starts.
 */
export function watchForCode(onCode: (code: string) => void): void {
  const take = (place: string) => {
    const code = codeInUrl();
    if (code === undefined) return;
    history.replaceState(null, '', place);
    onCode(code);
  };
  take(`${location.pathname}${location.search}`);
  // Pasting changes only the fragment, so the document stays. The router would look for a route with that name.
  window.addEventListener('popstate', (event) => {
    if (codeInUrl() !== undefined) event.stopImmediatePropagation();
  });
  window.addEventListener('hashchange', ({ oldURL }) => take(oldURL));
}

function codeInUrl(): string | undefined {
  return /^#code=(.*)$/u.exec(location.hash)?.[1];
}
