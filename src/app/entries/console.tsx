import { FlowsProvider } from '../../state/flows';
import { ConsoleShell } from '../shell/console-shell';
import { start } from '../start';
import { writing } from './flows';

await start(
  writing.engineUrl,
  <FlowsProvider flows={writing.flows}>
    <ConsoleShell />
  </FlowsProvider>,
);
