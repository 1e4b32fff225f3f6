import { expect, vi } from 'vitest';
import type { Command } from '#domain/actions/commands/command.ts';
import { accountId, domainName } from '#domain/base/ids.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { serveCluster } from '#testing/monitored-cluster.ts';

/** A cluster as the service holds it, with what its pages would ask. */
export async function served(...args: Parameters<typeof serveCluster>) {
  const service = await serveCluster(...args);
  expect(service.failure).toBeNull();
  const { holder } = service;
  const model = () => holder.view!.model;
  const stream = (name: string) => [...model().streams.values()].find((one) => one.name === name);
  const commands = async () => (await holder.session!.modules!.get(ActionsModule).commands())!;
  const plan = async (command: Command) => (await commands()).plan(command);
  const codes = () =>
    [...(holder.view?.rows('incidents')?.values() ?? [])]
      .flatMap(({ phase, findings }) => (phase === 'open' ? findings : []))
      .flatMap(({ code, severity }) => (severity === 'P1' || severity === 'P2' ? [code] : []))
      .sort();

  /** Waits for the permit, as a dialog does, and expects the outcome to be verified. */
  async function run(command: Command) {
    const allowed = await vi.waitFor(async () => {
      const made = await plan(command);
      expect(made.permit, JSON.stringify(made.effect)).toEqual({ kind: 'allowed' });
      return made;
    }, 90_000);
    const outcome = await (await commands()).run(allowed, new AbortController().signal);
    expect(outcome).toMatchObject({ value: { kind: 'verified' } });
    return allowed;
  }

  function create(config: object) {
    const [account = accountId('')] = model().accounts.keys();
    const domain = model().summary.listing?.domain ?? domainName('');
    return run({ kind: 'streamCreate', account, domain, config: JSON.stringify(config) });
  }

  return { ...service, model, stream, codes, plan, run, create };
}

export type Served = Awaited<ReturnType<typeof served>>;
