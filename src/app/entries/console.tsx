import { FlowsProvider } from '../../state/flows';
import { restoreTimeZone } from '../../ui/time-zone';
import { ConsoleShell } from '../shell/console-shell';
import { start } from '../start';
import { writing } from './flows';

restoreTimeZone();

await start(
  writing.engineUrl,
  <FlowsProvider flows={writing.flows}>
    <ConsoleShell />
  </FlowsProvider>,
);
