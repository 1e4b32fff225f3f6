// The service worker of wall.html. If that document cannot be loaded, it says so in large type and tries again, where the
// browser would show its own error page. It stores nothing: its few words are in its own address.

/** A frozen web server accepts connections but never responds (ms). */
const patience = 10_000;
const retrySeconds = 5;

addEventListener('install', () => void globalThis.skipWaiting());

addEventListener('fetch', (event) => {
  if (event.request.mode === 'navigate') event.respondWith(load(event.request));
});

/** Redirects and refusals pass, because a proxy may want a sign-in. */
async function load(request) {
  const late = new Promise((resolve) => setTimeout(resolve, patience, null));
  const response = await Promise.race([fetch(request).catch(() => null), late]);
  if (response === null || response.status >= 500) return standIn(request, 'unreachable');
  return response.status === 404 ? standIn(request, 'missing') : response;
}

function standIn(request, reason) {
  const words = new URLSearchParams(location.search);
  const say = (name) => (words.get(name) ?? '').replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  const isLight = new URL(request.url).searchParams.get('theme') === 'light';
  const page = `<!doctype html>
<html lang="${say('lang')}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="refresh" content="${retrySeconds}">
<title>${say('title')}</title>
<style>
  html { height: 100%; cursor: none; color-scheme: ${isLight ? 'light' : 'dark'}; font: 7vmin/1.25 system-ui, sans-serif }
  body { margin: 0 }
  h1 { margin: 0; padding: 5vmin 7vmin; font-size: 14vmin; color: #111; background: #f0c93a }
  p { margin: 7vmin; overflow-wrap: anywhere }
</style>
<main data-testid="wall-offline"><h1>${say('title')}</h1><p>${say(reason)}</p><p>${say('next')}</p></main>`;
  return new Response(page, {
    status: 503,
    headers: {
      'Content-Type': 'text/html; charset=utf-8',
      'Content-Security-Policy': "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'",
      'Cache-Control': 'no-store',
    },
  });
}
