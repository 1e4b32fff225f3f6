// Runs before the first paint, to avoid a flash of the wrong theme. A host's or the user's choice overrides the system
// setting, which may change while the page is open.
(() => {
  // A wall's theme is in its address.
  if ('wall' in document.documentElement.dataset) return;
  const system = matchMedia('(prefers-color-scheme: light)');
  const apply = () => {
    let chosen = document.documentElement.dataset.hostTheme;
    try {
      chosen ??= localStorage.getItem('conclave.theme');
    } catch {
      // Storage is blocked in this frame: use the system setting.
    }
    const known = chosen === 'light' || chosen === 'dark';
    document.documentElement.dataset.theme = known ? chosen : system.matches ? 'light' : 'dark';
  };
  apply();
  system.addEventListener('change', apply);
})();
