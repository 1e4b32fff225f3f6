/**
 * Asks the page and the command whether a server may stop, in random situations. After a yes the server is really stopped.
 * CONCLAVE_STOP_SEED repeats a run, CONCLAVE_STOP_COUNT sets the cases of each cluster, and CONCLAVE_STOP_CASE picks some.
 */
import { randomInt } from 'node:crypto';
import { expect, test, type Page } from '@playwright/test';
import { waitFor } from '#scripts/cluster/wait.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { openServicePage } from '#testing/service-page.ts';
import { churnConsumers, churnStreams, interestStream } from '#e2e/support/churn.ts';
import { waitForOverview } from '#e2e/support/console.ts';
import { afterServices, clientUrl, stopServices } from '#e2e/support/service.ts';
import { serveForScripts } from '#e2e/support/scripted-service.ts';
import { commandAsker, pageAsker, type Answer } from './askers.ts';
import { dealCases, describeCase, home, keepsChanging, rightAnswer, withoutAccess, type StopCase } from './cases.ts';
import { stopLab } from './lab.ts';

/** By default, each kind of fault comes once. */
const count = Number(process.env['CONCLAVE_STOP_COUNT'] ?? 6);
const only = process.env['CONCLAVE_STOP_CASE']?.split(',').map(Number);
const secondsForYes = 60;
/** Long enough for a wrong yes, which needs no more than moved leaders. */
const secondsForNo = 15;

test.afterEach(() => stopServices());

const clusters = [
  { line: '2.15', size: 5, hasAccess: true },
  { line: '2.10', size: 3, hasAccess: true },
  { line: '2.15', size: 3, hasAccess: false },
] as const;

for (const [index, { line, size, hasAccess }] of clusters.entries()) {
  const name = `${size} servers on ${line}${hasAccess ? '' : ' without access to the account'}`;
  test(`a yes is safe, and a safe stop gets its yes: ${name}`, async ({ page }) => {
    test.setTimeout((count + 1) * 240_000);
    const seed = Number(process.env['CONCLAVE_STOP_SEED'] ?? randomInt(2 ** 30));
    const title = `${name}, CONCLAVE_STOP_SEED=${seed}`;
    const cases = dealCases(seed + index, size, count)
      .map((one) => (hasAccess ? one : withoutAccess(one)))
      .filter(({ number }) => only?.includes(number) ?? true);
    const play = await player(page, await stopLab(line, cases[0]!.servers, hasAccess));
    for (const one of cases) {
      const { result, breaches } = await play(one);
      console.log([`${title}, ${describeCase(one)} → ${result}`, ...breaches].join('\n  WRONG: '));
      expect.soft(breaches, `${title}, ${describeCase(one)}`).toEqual([]);
    }
  });
}

async function player(page: Page, lab: Awaited<ReturnType<typeof stopLab>>) {
  const { cluster } = lab;
  // The cases restart each server again and again.
  const config = { thresholds: { restarts: 1000 } };
  const served = await serveForScripts(cluster, {
    urls: [clientUrl(cluster.server(home))],
    accounts: lab.hasAccess ? [cluster.logins.app] : [],
    config,
  });
  const engineUrl = page.waitForEvent('websocket').then((socket) => socket.url().replace(/^ws/, 'http'));
  await page.goto(served.service.address);
  await waitForOverview(page);
  const token = { authorization: `Bearer ${served.env.CONCLAVE_TOKEN}` };
  const colleague = await openServicePage(await engineUrl, token, afterServices);
  const [streams, verifications] = [colleague.watch('streams'), colleague.watch('verifications')];
  const command = commandAsker(served);
  const askers = { command, page: pageAsker(page, command) };
  const keyOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));
  const patient = { timeoutMs: 90_000, intervalMs: 300 };
  /** By reports from after the call. */
  function areShownHealthy(names: readonly string[]) {
    const since = Date.now();
    const isHealthy = (name: string) => {
      const stream = streams().find((one) => one.name === name);
      return stream?.health === 'healthy' && stream.replicas.every(({ asOf }) => (asOf ?? 0) > since);
    };
    return waitFor(() => names.every(isHealthy), { what: 'healthy streams', ...patient });
  }

  async function causeFault({ fault, streams: own }: StopCase) {
    if (fault.kind === 'cut') cluster.cutRoute(...fault.ends);
    if (fault.kind === 'held') await lab.stallRoute(...fault.ends);
    if (fault.kind === 'frozen') await cluster.freeze(fault.server);
    if (fault.kind === 'run') {
      const round = Object.entries(own).flatMap(([name, on]) =>
        (on.length < 3 ? [] : on).map((from) => ({
          command: { kind: 'streamStepDown', stream: keyOf(name), preferred: null },
          from,
        })),
      );
      expect(await colleague.request('moveLeaders', { server: null, steps: [...round, ...round] })).toMatchObject({
        value: { ok: true },
      });
    }
    if (fault.kind !== 'damaged') return;
    await lab.damage(fault.server, fault.stream);
    const isFound = async () => {
      const known = verifications().find(({ stream }) => stream === keyOf(fault.stream));
      if (known?.comparison?.faults.some(({ server }) => server === fault.server)) return true;
      await colleague.request('verifyReplicas', { streams: [keyOf(fault.stream)], movesLeaders: false, resumes: null });
      return false;
    };
    await areShownHealthy(Object.keys(own));
    await waitFor(isFound, { what: 'the verification has found the damage', ...patient, intervalMs: 2000 });
  }

  /** A no can become a yes, as when an election ends. So if only the second says yes, the first is asked again. */
  async function askBoth(one: StopCase, isSafe: boolean) {
    const [first, second] = one.first === 'page' ? [askers.page, askers.command] : [askers.command, askers.page];
    const answers: (Answer & { seconds: number })[] = [];
    for (const asker of [first, second, first]) {
      const last = answers.at(-1);
      if (last?.isYes) await askers.page.cancel(one);
      const begun = Date.now();
      // Beside a missing route, the leaders need longer to settle on the server that joins the others.
      const mayComeLate = !lab.hasAccess && one.fault.kind === 'cut' && one.target === home && asker === askers.command;
      const answer = await asker.ask(one, isSafe || last?.isYes || mayComeLate ? secondsForYes : secondsForNo);
      answers.push({ ...answer, seconds: Math.round((Date.now() - begun) / 1000) });
      if (last !== undefined && (last.isYes || !answer.isYes)) break;
    }
    return answers;
  }

  return async (one: StopCase) => {
    await Promise.all(Object.entries(one.streams).map(([name, on]) => lab.create(name, on)));
    const busy = `BUSY${one.number}`;
    if (one.hasChurn) await lab.replicas.api(`STREAM.CREATE.${busy}`, interestStream(busy));
    await areShownHealthy(Object.keys(one.streams));
    await causeFault(one);
    const churn = one.hasChurn ? [churnConsumers(lab.app, busy), churnStreams(lab.app, `BRIEF${one.number}_`)] : [];
    const right = rightAnswer(one);
    const answers = await askBoth(one, right === 'yes');
    const [before, last] = [answers.at(-2)!, answers.at(-1)!];
    const said = (which: readonly Answer[]) =>
      which.map(({ words }) => words.trim().replaceAll('\n', ' ').slice(-500)).join(' | ');
    const breaches = [
      ...(before.isYes === last.isYes || keepsChanging(one)
        ? []
        : [`the page and the command differ: ${said(answers)}`]),
      ...(right === 'yes' && answers.some(({ isYes }) => !isYes)
        ? [`no yes in time: ${said(answers.filter(({ isYes }) => !isYes))}`]
        : []),
      ...(right === 'no' && answers.some(({ isYes }) => isYes)
        ? [`a yes that is not safe: ${said(answers.filter(({ isYes }) => isYes))}`]
        : []),
    ];
    const isStopped = answers.some(({ isYes }) => isYes);
    if (isStopped) {
      await cluster[one.stop](one.target);
      breaches.push(...(await lab.harmAfterStop(one)));
    }
    await Promise.all([...churn.map((stop) => stop()), askers.page.cancel(one)]);
    await lab.heal(one);
    // A stream that is deleted before it was seen again would count as lost in the restart.
    await areShownHealthy(Object.keys(one.streams));
    await lab.deleteStreams(one);
    const times = answers.map(({ isYes, seconds }) => `${isYes ? 'yes' : 'no'} ${seconds} s`).join(', ');
    return {
      result: `right: ${right}; ${times}${isStopped ? '; stopped' : `; ${said([last]).slice(0, 200)}`}`,
      breaches,
    };
  };
}
