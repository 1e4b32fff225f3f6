import engineUrl from '../../engine/read.ts?worker&url';
import { PlainShell } from '../shell/plain-shell';
import { start } from '../start';

// A static import would put the frame into the chunk that all documents start with.
if (new URLSearchParams(location.search).get('embed') === '1')
  void import('../frame/start').then(({ startFrame }) =>
    startFrame(async (isReadOnly) => (isReadOnly ? { engineUrl, flows: {} } : (await import('./flows')).writing)),
  );
else await start(engineUrl, <PlainShell />);
