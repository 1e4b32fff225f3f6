import { FlowsProvider } from '#state/flows.tsx';
import { restoreTimeZone } from '#ui/time-zone.ts';
import { ConsoleShell } from '#app/shell/console-shell.tsx';
import { start } from '#app/start.tsx';
import { writing } from './flows.tsx';

restoreTimeZone();

await start(
  writing.engineUrl,
  <FlowsProvider flows={writing.flows}>
    <ConsoleShell />
  </FlowsProvider>,
);
