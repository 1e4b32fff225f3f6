import { askedIn, ruleOf, type OpName } from '#contract/contract.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import { ActionsModule } from './modules/actions/module.ts';
import { EchoModule } from './modules/echo/module.ts';
import { notAvailable, type Dispatch, type OpHandler, type OpHandlers } from './serving/op-server.ts';
import type { SessionHolder } from './session/session-holder.ts';

/** Hands each request of a page to the module that has its operation, or to `own`, with the audit entry that it declares. */
export function sessionDispatch(holder: SessionHolder, page: QueryingPage, own: Partial<OpHandlers> = {}): Dispatch {
  return async (op, args, call) => {
    const name = askedIn(op, args);
    const modules = holder.session?.modules;
    const handlers = [own, ...(modules?.all ?? []).map(({ operations = {} }) => operations)].find((all) => op in all);
    // A worker's page is of the same build, as `hello` proves, and the service has read the arguments by their type.
    // oxlint-disable-next-line typescript/consistent-type-assertions
    const handler = handlers?.[op as OpName] as OpHandler<unknown, unknown> | undefined;
    if (name === null || !handler || (page.service && ruleOf(name).access.role === null)) return notAvailable;
    const handle = async () => handler(args, { ...call, page });
    const run = () => modules?.get(EchoModule).repeats.run(op, args, call, handle) ?? handle();
    // An account query is recorded where its own kind of failure is known.
    const hasEntry = name === op && typeof ruleOf(name).audit === 'object';
    const commands = hasEntry ? await modules?.get(ActionsModule).load() : null;
    // In the read-only engine, no operation changes anything.
    return commands ? commands.runOperation({ name, args, page, run }) : run();
  };
}
