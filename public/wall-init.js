// Runs before the first paint of wall.html. With a route of the console in its address, the document shows that page instead.
(() => {
  if (location.hash.startsWith('#/c/')) return;
  const { dataset } = document.documentElement;
  dataset.wall = '';
  const setting = (name) => new URLSearchParams(location.search).getAll(name).at(-1);
  dataset.theme = setting('theme') === 'light' ? 'light' : 'dark';

  // In the root, so that the wall replaces it if it starts after all.
  const notLive = document.createElement('h1');
  notLive.textContent = (setting('lang') ?? navigator.language).startsWith('zh') ? '非实时' : 'NOT LIVE';
  notLive.style.cssText =
    'margin:0;padding:5vmin 7vmin;font:bold 14vmin/1.25 system-ui,sans-serif;color:#111;background:#f0c93a';
  const root = () => document.getElementById('root');
  const isBlank = () => !root()?.hasChildNodes();
  setTimeout(() => {
    if (isBlank()) root()?.append(notLive);
  }, 3000);
  // Nobody is there to reload a wall whose scripts did not arrive.
  setInterval(() => {
    if (isBlank() || notLive.isConnected) location.reload();
  }, 30_000);
})();
