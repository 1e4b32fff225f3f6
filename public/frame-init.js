// In a sandbox without allow-same-origin, the browser loads none of the page's modules and styles. Only a classic script can
// say so.
(() => {
  if (origin !== 'null' || new URLSearchParams(location.search).get('embed') !== '1') return;
  const message = navigator.language.startsWith('zh')
    ? 'Conclave 无法在此沙箱中启动。请在该 iframe 及其外层每个 iframe 的 sandbox 属性中加入 allow-same-origin。'
    : 'Conclave cannot start in this sandbox. Add allow-same-origin to the sandbox attribute of its iframe, and of every iframe around it.';
  parent.postMessage({ conclave: 1, type: 'error', id: 'f0', p: { code: 'sandboxed', message, fatal: true } }, '*');
  addEventListener('DOMContentLoaded', () => {
    const note = document.createElement('p');
    note.textContent = message;
    note.role = 'alert';
    note.dataset.problem = 'sandboxed';
    note.style.cssText = 'margin:0;padding:16px;font:14px/1.5 system-ui,sans-serif;color:CanvasText;background:Canvas';
    document.getElementById('root')?.append(note);
  });
})();
