import type { QueryingPage } from '../domain/account/queries/querying-page';
import { isReadOnlyUser } from '../domain/session/access/rights';
import { err, ok } from '../lib/result';
import { auditedOps } from './audited-ops';
import type { OpHandlers } from './serving/op-server';
import type { SessionHolder } from './session/session-holder';
import type { SignInOp } from './sign-in/sign-in-ops';

const notAvailable = err({ code: 'notAvailable' } as const);

/** Who changes what Conclave itself stores; `null` if this engine or this user is read-only. */
function editorOf(
  { engine, status: { identity } }: SessionHolder,
  person: string | undefined,
  allowsReadOnly = false,
): { readonly name: string | null } | null {
  if (engine.commands === null || !identity) return null;
  if (!allowsReadOnly && (identity.readOnly === true || isReadOnlyUser(identity))) return null;
  return { name: person ?? identity.userName ?? identity.user };
}

/** The operations within a session. Call once for each page. */
export function sessionOps(holder: SessionHolder, page: QueryingPage): Omit<OpHandlers, SignInOp> {
  const { person, tenant } = page.service ?? {};
  const commands = () => holder.session?.commands();
  const ops: Omit<OpHandlers, SignInOp> = {
    refresh: async () => {
      await holder.session?.refresh();
      return holder.session ? ok(null) : notAvailable;
    },
    recording: () => Promise.resolve(holder.session ? ok(holder.session.recording()) : notAvailable),
    accountAccess: () => Promise.resolve(holder.session ? ok(holder.session.accountAccess()) : notAvailable),
    triage: async (request) => {
      // Only a person ends these two incidents, so that must be possible without rights in the cluster.
      const editor = editorOf(holder, person, 'close' in request || 'cluster' in request);
      if (editor === null) return notAvailable;
      const isStored = await holder.session?.diagnosis?.triage(request, editor.name);
      return isStored === true ? ok(null) : notAvailable;
    },
    editExpected: async (edit) => {
      const [editor, expected] = [editorOf(holder, person), holder.session?.diagnosis?.expected];
      return editor && expected ? ok(await expected.edit(edit, editor.name)) : notAvailable;
    },
    evacuate: async (request) => {
      const port = await commands();
      return port ? ok(await port.evacuate(request, person)) : notAvailable;
    },
    planMove: async (choices) => {
      const mover = await (await commands())?.mover();
      return mover ? ok(await mover.plan(choices)) : notAvailable;
    },
    controlMove: async (request) => {
      const mover = await (await commands())?.mover();
      return mover ? ok(await mover.control(request, person)) : notAvailable;
    },
    moveRun: async () => ok((await commands())?.moveRun() ?? null),
    planCommand: async (command) => {
      const port = await commands();
      return port ? ok(await port.plan(command, tenant)) : notAvailable;
    },
    runCommand: async (plan, signal, sent) => {
      (await commands())?.onSent(plan, sent);
      const ran = await holder.session?.run(plan, signal, person, tenant);
      if (!ran) return notAvailable;
      return ran.ok ? ran : err({ code: 'refused', reason: ran.error });
    },
    connectAccount: async (signIn, signal) => {
      const port = await commands();
      return port ? port.connectAccount(signIn, signal) : notAvailable;
    },
    disconnectAccount: async (account) => {
      await (await commands())?.disconnectAccount(account);
      return ok(null);
    },
    clients: async (query) => {
      const usage = await holder.session?.usage();
      return usage ? ok(await usage.clients(query)) : notAvailable;
    },
    accounts: async () => {
      const usage = await holder.session?.usage();
      return usage ? ok(await usage.accounts()) : notAvailable;
    },
    findStreaming: async () => {
      const found = await (await holder.session?.usage())?.findStreaming();
      return found && holder.session ? ok({ found, connected: holder.session.streamingNames }) : notAvailable;
    },
    streamingSystem: async (name) => {
      const streaming = await holder.session?.streaming();
      return streaming ? ok(await streaming.look(name)) : notAvailable;
    },
    accountQuery: async (request, signal) => {
      const port = await commands();
      return port ? ok(await port.accountQuery(request, signal, page)) : notAvailable;
    },
  };
  return { ...ops, ...auditedOps(holder, page, ops) };
}
