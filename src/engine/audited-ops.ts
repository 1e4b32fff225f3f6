import type { RecordedOperation } from '../commands/deps';
import type { QueryingPage } from '../domain/account/queries/querying-page';
import type { OpName } from './protocol';
import type { OpHandler, OpHandlers } from './serving/op-server';
import type { SessionHolder } from './session/session-holder';

type RecordedOps = Pick<OpHandlers, RecordedOperation & OpName>;

/** The operations that have an entry in the audit table, with that entry. It does not compile if one is left out. */
export function auditedOps(holder: SessionHolder, page: QueryingPage, ops: RecordedOps): RecordedOps {
  const audited =
    <Args, Value>(name: keyof RecordedOps, handle: OpHandler<Args, Value>): OpHandler<Args, Value> =>
    async (args, ...call) => {
      const run = () => handle(args, ...call);
      const commands = await holder.session?.auditing();
      // In the read-only engine, none of them changes anything.
      return commands ? commands.runOperation({ name, args, page, run }) : run();
    };
  return {
    triage: audited('triage', ops.triage),
    editExpected: audited('editExpected', ops.editExpected),
    controlMove: audited('controlMove', ops.controlMove),
    connectAccount: audited('connectAccount', ops.connectAccount),
    disconnectAccount: audited('disconnectAccount', ops.disconnectAccount),
  };
}
