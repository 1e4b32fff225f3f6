// Runs before the first paint of wall.html. With a route of the console in its address, the document shows that page instead.
(() => {
  if (location.hash.startsWith('#/c/')) return;
  const { dataset } = document.documentElement;
  dataset.wall = '';
  dataset.theme = new URLSearchParams(location.search).getAll('theme').at(-1) === 'light' ? 'light' : 'dark';
  // Nobody is there to reload a wall whose scripts did not arrive.
  setInterval(() => {
    if (!document.getElementById('root')?.hasChildNodes()) location.reload();
  }, 30_000);
})();
