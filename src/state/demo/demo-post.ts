/** Every request to the demo's page server carries the code that `npm start` has printed. */
export function postToDemo(path: 'demo/credentials' | 'demo/panel', body: { code: string; command?: unknown }) {
  return fetch(path, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(body),
    cache: 'no-store',
  });
}
