import { describe, expect, it } from 'vitest';
import type { Command, Outcome } from '#domain/actions/commands/command.ts';
import type { CommandFactory } from '#engine/deps.ts';
import type { TransportError } from '#transport/transport.ts';
import { commandSession, failing, replyOf } from './command-session.ts';

export type CommandTestSession = Awaited<ReturnType<typeof commandSession>>;

/** One kind of action and the faults that can affect it. */
export interface FaultCase {
  readonly command: Command;
  /** Sets up the preconditions for the action to be allowed. */
  readonly prepare: (session: CommandTestSession) => Promise<void>;
  /** Applies the action's effect on the servers. */
  readonly apply: (session: CommandTestSession) => void;
  /** Another client changes something between planning and sending. */
  readonly interfere: (session: CommandTestSession) => void;
}

/** The request was never sent. */
const unsent: readonly TransportError[] = [
  { code: 'notConnected' },
  { code: 'notLive', state: 'stale' },
  { code: 'closed' },
];
/** The request was rejected at the sender, or had no responders. */
const refused: readonly TransportError[] = [
  { code: 'noResponders' },
  { code: 'denied', operation: 'publish' },
  { code: 'requestTooLarge', limitBytes: 1 },
];
/** The outcome is unknown. */
const unknown: readonly TransportError[] = [
  { code: 'outcomeUnknown' },
  { code: 'timeout' },
  { code: 'interrupted' },
  { code: 'aborted' },
];

/** Plans a command, checks that it is allowed and runs it. `between` runs after planning. */
export async function outcomeOf(
  session: CommandTestSession,
  command: Command,
  between: () => void = () => undefined,
): Promise<Outcome> {
  const plan = await session.plan(command);
  expect(plan.permit).toEqual({ kind: 'allowed' });
  between();
  const outcome = await session.run(plan);
  if (!outcome.ok) throw new Error(outcome.error);
  return outcome.value;
}

/** Checks that, under any fault, no action is sent twice or wrongly reported as done. */
export function describeFaults(createCommands: CommandFactory, cases: Readonly<Record<string, FaultCase>>): void {
  describe.each(Object.entries(cases))('%s', (_, { command, prepare, apply, interfere }) => {
    async function prepared() {
      const session = await commandSession(createCommands);
      await prepare(session);
      return session;
    }

    it('that is accepted and done is verified, and was sent once', async () => {
      const session = await prepared();
      session.answerWith(replyOf({ success: true }), () => apply(session));
      expect(await outcomeOf(session, command)).toMatchObject({ kind: 'verified' });
      expect(session.changes).toHaveLength(1);
    });

    it('that is accepted and not done is not verified', async () => {
      const session = await prepared();
      session.answerWith(replyOf({ success: true }));
      expect(await outcomeOf(session, command)).toMatchObject({ kind: 'notVerified' });
      expect(session.changes).toHaveLength(1);
    });

    it.each(unsent)('with the link gone ($code) is not sent, and says so', async (error) => {
      const session = await prepared();
      session.answerWith(failing(error));
      expect(await outcomeOf(session, command)).toEqual({ kind: 'aborted', reason: 'linkNotLive' });
      expect(session.changes).toHaveLength(1);
    });

    it.each(refused)('that nobody takes ($code) has failed', async (error) => {
      const session = await prepared();
      session.answerWith(failing(error));
      expect(await outcomeOf(session, command)).toMatchObject({ kind: 'failed', description: error.code });
      expect(session.changes).toHaveLength(1);
    });

    it.each(unknown)(
      'of which nothing is known ($code) is looked for: found when done, never sent again',
      async (error) => {
        const done = await prepared();
        done.answerWith(failing(error), () => apply(done));
        expect(await outcomeOf(done, command)).toMatchObject({ kind: 'verified' });
        const lost = await prepared();
        lost.answerWith(failing(error));
        expect(await outcomeOf(lost, command)).toMatchObject({ kind: 'notVerified' });
        expect([done.changes.length, lost.changes.length]).toEqual([1, 1]);
      },
    );

    it.each([{}, { success: false }, [], 'words'])(
      'with an answer that says nothing (%j) is looked for',
      async (json) => {
        const session = await prepared();
        session.answerWith(replyOf(json), () => apply(session));
        expect(await outcomeOf(session, command)).toMatchObject({ kind: 'verified' });
      },
    );

    it('that the server refuses has failed, in the words of the server', async () => {
      const session = await prepared();
      session.answerWith(replyOf({ error: { code: 400, err_code: 10_005, description: 'no suitable peers' } }));
      expect(await outcomeOf(session, command)).toEqual({
        kind: 'failed',
        code: 10_005,
        description: 'no suitable peers',
      });
    });

    it('is not sent when what the plan rests on is another by then', async () => {
      const session = await prepared();
      session.answerWith(replyOf({ success: true }));
      const outcome = await outcomeOf(session, command, () => interfere(session));
      expect(outcome.kind).toBe('aborted');
      expect(session.changes).toEqual([]);
    });

    it('is not sent when the link is lost by then', async () => {
      const session = await prepared();
      session.answerWith(replyOf({ success: true }));
      const outcome = await outcomeOf(session, command, () => {
        session.transport.silent = true;
        session.transport.setState('reconnecting');
      });
      expect(outcome.kind).toBe('aborted');
      expect(session.changes).toEqual([]);
    });

    it('whose link is lost after it was sent is not verified, whatever was accepted', async () => {
      const session = await prepared();
      session.answerWith(replyOf({ success: true }), () => {
        apply(session);
        session.transport.silent = true;
        session.transport.setState('reconnecting');
      });
      expect(await outcomeOf(session, command)).toEqual({ kind: 'notVerified', reason: 'connectionLost' });
      expect(session.changes).toHaveLength(1);
    });

    it('sent with an old plan is not sent', async () => {
      const session = await prepared();
      session.answerWith(replyOf({ success: true }));
      const controller = new AbortController();
      controller.abort();
      expect(await session.run(await session.plan(command), controller.signal)).toMatchObject({ ok: false });
      expect(session.changes).toEqual([]);
    });
  });
}
