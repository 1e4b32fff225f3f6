// @ts-check
/** The page of a cloud console that shows Conclave. Its addresses are `/jetstream` followed by the frame's route. */
const base = '/jetstream';

/** @param {string} selector */
const find = (selector) => /** @type {HTMLElement} */ (document.querySelector(selector));
const frame = /** @type {HTMLElementTagNameMap['conclave-console']} */ (find('conclave-console'));
const links = [...document.querySelectorAll('nav a')].filter((link) => link instanceof HTMLAnchorElement);
/** @param {string} path @param {HeadersInit} [headers] */
const post = (path, headers = {}) => fetch(path, { method: 'POST', headers });

// Tokens. The back end responds with a token or with `{ reason }`, and the frame understands both.

/** @type {NonNullable<typeof frame.getToken>} */
async function getToken({ userPublicKey }) {
  const reply = await post(userPublicKey ? `/api/token?key=${userPublicKey}` : '/api/token');
  return reply.json();
}

// Deep links, both ways.

function showAddress() {
  const route = location.pathname.slice(base.length) + location.search;
  frame.navigate(route === '' ? '/overview' : route);
  markLink();
}

function markLink() {
  for (const link of links) link.ariaCurrent = `${location.pathname}/`.startsWith(`${link.pathname}/`) ? 'page' : null;
}

for (const link of links)
  link.addEventListener('click', (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    if (link.href !== location.href) history.pushState(null, '', link.href);
    showAddress();
    // With the keyboard, go on in the frame.
    if (event.detail === 0) frame.focus();
  });
addEventListener('popstate', showAddress);
frame.addEventListener('conclave-navigated', ({ detail: { route, replace } }) => {
  const isSame = base + route === location.pathname + location.search;
  history[replace || isSame ? 'replaceState' : 'pushState'](null, '', base + route);
  markLink();
});

// Status.

const states = { connecting: 'Connecting', stale: 'Not current', offline: 'Offline', auth: 'Not signed in' };
const severities = { ok: 'Healthy', busy: 'Changing', warn: 'Degraded', crit: 'Critical', unknown: 'Health unknown' };

frame.addEventListener('conclave-status', ({ detail: { state, worst = 'unknown' } }) => {
  find('#status').textContent = state === 'live' ? severities[worst] : states[state];
  Object.assign(find('#status').dataset, { state, tone: state === 'live' ? worst : 'unknown' });
});
// The frame shows its errors itself. A real console would send these and `conclave-audit` to its own logs.
frame.addEventListener('conclave-error', ({ detail }) => console.warn(`Conclave: ${detail.code}: ${detail.message}`));

// Destructive actions are confirmed in the host's own dialog.

/** @type {NonNullable<typeof frame.confirmAction>} */
function confirmAction({ summary }, withdrawn) {
  const dialog = /** @type {HTMLDialogElement} */ (find('dialog'));
  find('#summary').textContent = summary;
  find('#cancel').onclick = () => dialog.close();
  find('#confirm').onclick = () => dialog.close('confirmed');
  withdrawn.addEventListener('abort', () => dialog.close());
  dialog.returnValue = '';
  dialog.showModal();
  return new Promise((resolve) => (dialog.onclose = () => resolve(dialog.returnValue === 'confirmed')));
}

// Light, dark and the accent colour.

const swatches = [...document.querySelectorAll('input')];
const look = {
  theme: localStorage.getItem('theme') ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light'),
  accent: localStorage.getItem('accent') ?? swatches[0]?.value ?? '',
};

/** @param {Partial<typeof look>} change */
function setLook(change) {
  Object.assign(look, change);
  for (const [name, value] of Object.entries(change)) localStorage.setItem(name, value);
  for (const [name, value] of Object.entries(look)) frame.setAttribute(name, value);
  document.documentElement.style.colorScheme = look.theme;
  document.documentElement.style.setProperty('--accent', look.accent);
  find('#dark').ariaPressed = String(look.theme === 'dark');
}

for (const swatch of swatches) {
  swatch.style.background = swatch.value;
  swatch.checked = swatch.value === look.accent;
  swatch.addEventListener('change', () => setLook({ accent: swatch.value }));
}
find('#dark').addEventListener('click', () => setLook({ theme: look.theme === 'dark' ? 'light' : 'dark' }));
setLook({});

// The host's own session. The code in the printed address stands in for a real sign-in.

const code = new URLSearchParams(location.hash.slice(1)).get('code');
const signIn = () => post('/api/sign-in', { authorization: `Bearer ${code}` });

/** @param {string} title @param {string} text */
function showNotice(title, text) {
  document.body.classList.remove('signed-in');
  find('#notice h1').textContent = title;
  find('#notice p').textContent = text;
  find('#notice').hidden = false;
}

find('#sign-in').addEventListener('click', () => void signIn().then(() => location.reload()));
find('#sign-out').addEventListener('click', async () => {
  // The frame drops its token and its data at once. The back end then revokes the token.
  frame.revoke();
  const reply = await post('/api/sign-out').catch(() => null);
  if (reply?.ok) showNotice('You have signed out', code ? '' : 'To sign in, open the address in the terminal.');
  else showNotice('Sign-out was not confirmed', 'The back end did not confirm that the session has ended.');
  find('#sign-in').hidden = !code;
});

async function start() {
  if (!location.pathname.startsWith(`${base}/`)) history.replaceState(null, '', `${base}/overview`);
  if (code) history.replaceState(null, '', location.pathname + location.search);
  if (code) await signIn();
  const { conclave, person } = await (await fetch('/api/session')).json();
  if (person === null) return showNotice('Not signed in', 'To sign in, open the address in the terminal.');
  await import(`${conclave}/conclave-embed.js`);
  find('#project').textContent = person.project;
  find('#person').textContent = person.name;
  find('#usage').setAttribute('href', `${base}/accounts/${encodeURIComponent(person.account)}`);
  document.body.classList.add('signed-in');
  frame.setAttribute('src', conclave);
  frame.setAttribute('scopes', person.scopes.join(' '));
  Object.assign(frame, { getToken, confirmAction });
  showAddress();
}

start().catch((error) => showNotice('The console could not be loaded', error.message));
