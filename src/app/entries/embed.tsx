import engineUrl from '#engine/read.ts?worker&url';
import { PlainShell } from '#app/shell/plain-shell.tsx';
import { start } from '#app/start.tsx';

// A static import would put the frame into the chunk that all documents start with.
if (new URLSearchParams(location.search).get('embed') === '1')
  void import('#app/frame/start.tsx').then(({ startFrame }) =>
    startFrame(async (isReadOnly) => (isReadOnly ? { engineUrl, flows: {} } : (await import('./flows.tsx')).writing)),
  );
else await start(engineUrl, <PlainShell />);
