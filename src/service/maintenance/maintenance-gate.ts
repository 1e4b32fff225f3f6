import { freshRound } from '#commands/fresh-round.ts';
import type { OpName, Ops } from '#contract/contract.ts';
import { areRoutesCurrent } from '#domain/actions/maintenance/current-picture.ts';
import { unknownHolder, type StopGrant } from '#domain/actions/maintenance/stop-grant.ts';
import { assetsOf } from '#domain/actions/maintenance/stop-impact.ts';
import { inFlightFor } from '#domain/actions/maintenance/write-marks.ts';
import { serverName } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import { isSameTask } from '#domain/runs/run.ts';
import type { Person } from '#domain/session/access/roles.ts';
import { sessionDispatch } from '#engine/dispatch.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { MaintenanceModule } from '#engine/modules/maintenance/module.ts';
import type { SessionHolder } from '#engine/session/session-holder.ts';
import { err, type Result } from '#lib/result.ts';
import { Serial } from '#lib/serial.ts';
import { sleep } from '#lib/waiting.ts';
import { describeBlocker } from '#text/blocker-text.ts';
import { literal } from '#text/literal.ts';
import type { Translate } from '#text/translator.ts';
import { grantJson } from '#service/api/rows.ts';
import type { BeginRequest, EndRequest, GateBody } from '#service/api/schemas.ts';
import {
  describeStop,
  judgeAccess,
  judgeReturn,
  judgeStop,
  orElections,
  refused,
  sceneOf,
  stepDownsOn,
  waiting,
  type GateAnswer,
  type GateScene,
} from './judge.ts';

/** A script that has not asked for this long has ended (ms). */
const patience: DurationMs = 15_000;
/** Runs in a row that leave no fewer leaders, after which those count as unmovable. */
const maxFruitlessRuns = 3;

/** The script whose leaders are being moved. Two at once would move them back and forth. */
interface Turn extends Pick<BeginRequest, 'server' | 'holder'> {
  askedAt: LocalMs;
  fewestLeaders: number;
  fruitlessRuns: number;
}

/**
 * Takes the steps of the Maintenance page for a script. Each request takes the next one and says what is left, so nothing
 * new starts once the script has ended, and a restart of the service loses nothing but time.
 */
export class MaintenanceGate {
  readonly #requests = new Serial();
  #turn: Turn | null = null;
  #stopWatching: (() => void) | null = null;

  constructor(
    private readonly holder: SessionHolder,
    private readonly t: Translate,
  ) {}

  begin(person: Person, request: BeginRequest): Promise<GateBody> {
    return this.#answer(async () => {
      if (this.#turn && isSameScript(this.#turn, request)) this.#turn.askedAt = this.#now;
      const safe = await this.#confirm(request, (scene) => this.#prepare(person, scene, request));
      return safe.ok ? this.#grant(person, safe.value, request) : safe.error;
    });
  }

  end(person: Person, request: EndRequest): Promise<GateBody> {
    return this.#answer(async () => {
      const back = await this.#confirm(request, (scene) => Promise.resolve(judgeReturn(this.t, scene)));
      if (!back.ok) return back.error;
      const isFreed = await this.#free(person, request, false);
      return isFreed ? { state: 'done', reasons: [`${literal(request.server)} has caught up.`] } : notStored;
    });
  }

  cancel(person: Person, request: EndRequest): Promise<GateBody> {
    return this.#answer(async () => {
      if (this.#turn && isSameScript(this.#turn, request)) this.#turn = null;
      const isHeld =
        this.#held === undefined
          ? this.#grants?.isGrantUnreadable && !request.holder
          : isSameScript(this.#held, request);
      const reason = isHeld ? `The maintenance of ${literal(request.server)} is cancelled.` : 'There is no such grant.';
      return (await this.#free(person, request, true)) ? { state: 'done', reasons: [reason] } : notStored;
    });
  }

  get #grants(): MaintenanceModule | undefined {
    return this.holder.session?.modules?.get(MaintenanceModule);
  }

  get #held(): StopGrant | undefined {
    return this.#grants?.grant;
  }

  get #now(): LocalMs {
    return this.holder.engine.clock.now();
  }

  #answer(step: () => Promise<GateAnswer>): Promise<GateBody> {
    this.#watch();
    return this.#requests.run(async () => ({ ...(await step()), grant: grantJson(this.#held) }));
  }

  /**
   * Judges the latest model and, if that is good, one that is read now: a server may have died since the last poll. It reads
   * twice, so that the decision sees whether each replica keeps up. `judge` resolves with `null` if it has no objection.
   */
  async #confirm(
    { server }: EndRequest,
    judge: (scene: GateScene) => Promise<GateAnswer | null>,
  ): Promise<Result<GateScene, GateAnswer>> {
    const judged = async (scene: Result<GateScene, GateAnswer>) => {
      const objection = scene.ok ? await judge(scene.value) : null;
      return objection === null ? scene : err(objection);
    };
    const model = this.holder.view?.model;
    if (model?.link === 'live' && !areRoutesCurrent(model)) await this.#grants?.readAgain();
    const latest = await judged(sceneOf(this.holder, server));
    const before = latest.ok ? await this.#readNow(server) : latest;
    if (!before.ok) return before;
    await sleep(this.holder.engine.clock, inFlightFor);
    return judged(await this.#readNow(server));
  }

  async #readNow(server: string): Promise<Result<GateScene, GateAnswer>> {
    const deps = this.holder.session?.modules?.get(ActionsModule).commandDeps();
    await this.#grants?.readAgain();
    const isLate = deps !== undefined && (await freshRound(deps, { kind: 'meta' })) === null;
    return isLate ? err(waiting('A server is late.')) : sceneOf(this.holder, server);
  }

  async #prepare(person: Person, scene: GateScene, request: BeginRequest): Promise<GateAnswer | null> {
    const { leaders, leaderRun } = scene.decision;
    if (leaderRun !== null) return waiting(`Moving leaders: ${leaderRun.done} of ${leaderRun.of}.`);
    const objection = judgeStop(this.t, scene, request) ?? judgeAccess(this.t, scene, request);
    if (objection !== null) return objection;
    const turn = this.#takeTurn(request);
    if (!isSameScript(turn, request)) return waiting(`Another script is preparing ${literal(turn.server)}.`);
    if (leaders.state === 'unknown') return waiting(describeBlocker(this.t, { kind: 'reading' }));
    if (leaders.state !== 'open') return null;
    const count = leaders.streams + Number(leaders.leadsMeta);
    if (count < turn.fewestLeaders) Object.assign(turn, { fewestLeaders: count, fruitlessRuns: 0 });
    if (turn.fruitlessRuns >= maxFruitlessRuns) return this.#giveUp(count, request);
    turn.fruitlessRuns += 1;
    const steps = stepDownsOn(scene);
    await this.#ask(person, 'moveLeaders', { server: scene.server.name, steps });
    return waiting(`Moving leaders: 0 of ${steps.length}.`);
  }

  /** If a leader has stepped down and won again, its peers cannot elect each other. Nor could they after the stop. */
  #giveUp(count: number, { server, acceptElections }: BeginRequest): GateAnswer | null {
    const { view } = this.holder;
    const runs = [...(view?.rows('runs')?.values() ?? [])];
    const latest = runs.findLast(({ task }) => isSameTask(task, { kind: 'leaders', server: serverName(server) }));
    const steps = [...(view?.rows('runSteps', { run: latest?.id ?? '' })?.values() ?? [])];
    const hasReturned = steps.some(({ outcome }) => outcome === 'verified' || outcome === 'notVerified');
    if (acceptElections && !hasReturned) return null;
    this.#turn = null;
    const problem = `Leaders that could not be moved: ${count}. Runs in the console says why.`;
    const advice = `They return to ${literal(server)} after each step-down. Check the routes between the other servers.`;
    return refused(problem, hasReturned ? advice : orElections);
  }

  #takeTurn({ server, holder }: BeginRequest): Turn {
    if (this.#turn === null || Math.abs(this.#now - this.#turn.askedAt) > patience)
      this.#turn = { server, holder, askedAt: this.#now, fewestLeaders: Infinity, fruitlessRuns: 0 };
    return this.#turn;
  }

  async #grant(person: Person, scene: GateScene, { holder, seconds }: BeginRequest): Promise<GateAnswer> {
    const { server, stops, leaders, remarks } = scene.decision;
    const staying = leaders.streams + leaders.staying + Number(leaders.leadsMeta);
    const until = localMs(this.#now + seconds * 1000);
    const change = await this.#ask(person, 'takeStopGrant', { server, holder, until });
    if (change !== 'done') return change === 'taken' ? waiting('Another maintenance has just begun.') : notStored;
    this.#turn = null;
    const mute = { reason: this.t('maintenance:mute.reason'), until, assets: assetsOf(stops) };
    const isMuted = (await this.#ask(person, 'triage', { server, mute })) !== undefined;
    const reasons = [
      ...remarks.map((one) => describeBlocker(this.t, one)),
      ...describeStop(this.t, scene, stops),
      ...(staying > 0 ? [`Leaders that stay until it stops: ${staying}.`] : []),
      ...(isMuted ? [] : ['Its incident could not be muted.']),
      `Safe to stop ${literal(server)}.`,
    ];
    return { state: 'done', reasons };
  }

  /** Resolves with whether the script holds no grant any more. */
  async #free(person: Person, request: EndRequest, isCancelled: boolean): Promise<boolean> {
    // A script that cancels its own request names its holder, and must not free what may be someone else's.
    if (this.#grants?.isGrantUnreadable && isCancelled && request.holder === undefined) {
      const unknown = { server: serverName(request.server), holder: unknownHolder, isCancelled };
      return (await this.#ask(person, 'returnStopGrant', unknown)) === 'done';
    }
    const grants = this.holder.view?.rows('stopGrant');
    if (!grants) return false;
    const [grant] = grants.values();
    if (grant === undefined || !isSameScript(grant, request)) return true;
    const { server, holder } = grant;
    return (await this.#ask(person, 'returnStopGrant', { server, holder, isCancelled })) === 'done';
  }

  /** As this person's page would, with the same audit entries. `undefined`: it has failed. */
  async #ask<Name extends OpName>(person: Person, op: Name, args: Ops[Name]['args']): Promise<unknown> {
    const { signal } = new AbortController();
    const service = { person: person.name, openDownload: noDownloads };
    const answer = await sessionDispatch(this.holder, { closed: signal, service })(op, args, { signal, sent: ignore });
    return answer.ok ? answer.value : undefined;
  }

  /** Consumers and routes are polled more often for as long as scripts ask. */
  #watch(): void {
    const watched = () => [{ topic: 'stopDecision', filter: {} }] as const;
    const leave = this.holder.join({
      board: { show: ignore, restart: ignore, watched },
      post: ignore,
      isVisible: true,
    });
    const cancel = this.holder.engine.clock.after(patience, leave);
    this.#stopWatching?.();
    this.#stopWatching = () => {
      cancel();
      leave();
    };
    this.holder.adjustPolls();
  }
}

const notStored = waiting('The grant cannot be read or stored. Check the state folder of the service.');
const ignore = () => undefined;

function noDownloads(): never {
  throw new Error('the gate makes no files');
}

/** A request that names no holder means whoever has the server. */
function isSameScript(known: Pick<Turn, 'server' | 'holder'>, { server, holder = known.holder }: EndRequest): boolean {
  return known.server === server && known.holder === holder;
}
