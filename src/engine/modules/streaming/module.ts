import { ok } from '../../../lib/result';
import type { OpHandlers } from '../../serving/op-server';
import type { EngineModule, ModuleContext } from '../../session/module';
import { UsageModule } from '../usage/module';
import { StreamingView } from './streaming-view';

export class StreamingModule implements EngineModule {
  readonly systems: StreamingView;

  constructor(private readonly context: ModuleContext) {
    this.systems = new StreamingView(context);
  }

  readonly operations: Partial<OpHandlers> = {
    findStreaming: async () => {
      const found = await this.context.modules.get(UsageModule).finder.find();
      return ok({ found, connected: this.systems.names });
    },
    streamingSystem: async (name) => ok(await this.systems.look(name)),
    connectStreaming: (signIn, { signal }) => this.systems.connect(signIn, signal),
    disconnectStreaming: (name) => {
      this.systems.disconnect(name);
      return ok(null);
    },
  };

  stop(): void {
    this.systems.stop();
  }
}
