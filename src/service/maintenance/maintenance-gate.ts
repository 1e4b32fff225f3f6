import { freshRound } from '../../commands/fresh-round';
import type { OpName, Ops } from '../../contract/contract';
import type { StopGrant } from '../../domain/actions/maintenance/stop-grant';
import { assetsOf, type StopImpact } from '../../domain/actions/maintenance/stop-impact';
import { localMs, type DurationMs, type LocalMs } from '../../domain/base/time';
import type { Person } from '../../domain/session/access/roles';
import { sessionDispatch } from '../../engine/dispatch';
import { ActionsModule } from '../../engine/modules/actions/module';
import { MaintenanceModule } from '../../engine/modules/maintenance/module';
import type { SessionHolder } from '../../engine/session/session-holder';
import { err, ok, type Result } from '../../lib/result';
import { Serial } from '../../lib/serial';
import { sleep } from '../../lib/waiting';
import { literal } from '../../text/literal';
import { nameList } from '../../text/name-list';
import type { Translate } from '../../text/translator';
import { grantJson } from '../api/rows';
import type { BeginRequest, EndRequest, GateBody } from '../api/schemas';
import {
  describeStop,
  judgeProgress,
  judgeReturn,
  judgeStop,
  leadersOn,
  refused,
  sceneOf,
  waiting,
  type GateAnswer,
  type GateScene,
} from './judge';

/** A script that has not asked for this long has ended (ms). */
const patience: DurationMs = 15_000;
/** A follower that keeps up stores a message within this time of its leader (ms). */
const inFlightFor: DurationMs = 1000;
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
      const isHeld = this.#held !== undefined && isSameScript(this.#held, request);
      const reason = isHeld ? `The maintenance of ${literal(request.server)} is cancelled.` : 'There is no such grant.';
      return (await this.#free(person, request, true)) ? { state: 'done', reasons: [reason] } : notStored;
    });
  }

  get #held(): StopGrant | undefined {
    return this.holder.session?.modules?.get(MaintenanceModule).grant;
  }

  get #now(): LocalMs {
    return this.holder.engine.clock.now();
  }

  #answer(step: () => Promise<GateAnswer>): Promise<GateBody> {
    this.#watchConsumers();
    return this.#requests.run(async () => ({ ...(await step()), grant: grantJson(this.#held) }));
  }

  /** Judges the latest model and, if that is good, one that is read now: a server may have died since the last poll. */
  async #confirm<Value>(
    { server }: EndRequest,
    judge: (scene: GateScene) => Promise<Result<Value, GateAnswer>>,
  ): Promise<Result<Value, GateAnswer>> {
    const latest = sceneOf(this.holder, server);
    const judged = latest.ok ? await judge(latest.value) : latest;
    if (!judged.ok) return judged;
    const before = await this.#readNow(server);
    if (!before.ok) return before;
    await sleep(this.holder.engine.clock, inFlightFor);
    const after = await this.#readNow(server);
    const steady = after.ok ? judgeProgress(this.t, before.value, after.value) : after;
    return steady.ok ? judge(steady.value) : steady;
  }

  async #readNow(server: string): Promise<Result<GateScene, GateAnswer>> {
    const deps = this.holder.session?.modules?.get(ActionsModule).commandDeps();
    await this.#ask(null, 'refresh', null);
    const isLate = deps !== undefined && (await freshRound(deps, { kind: 'meta' })) === null;
    return isLate ? err(waiting('A server is late.')) : sceneOf(this.holder, server);
  }

  async #prepare(person: Person, scene: GateScene, request: BeginRequest): Promise<Result<SafeStop, GateAnswer>> {
    const impact = judgeStop(this.t, scene, request);
    if (!impact.ok) return impact;
    const { count, steps, inaccessible } = leadersOn(scene);
    if (inaccessible.length > 0 && !request.acceptElections) {
      const names = inaccessible.map((id) => scene.view.model.accounts.get(id)?.name ?? id);
      const problem = this.t('maintenance:leaders.noAccess', { accounts: nameList(this.t, names, names.length) });
      return err(refused(problem, `Give the service an --account-context. ${orElections}`));
    }
    const turn = this.#takeTurn(request);
    if (!isSameScript(turn, request)) return err(waiting(`Another script is preparing ${literal(turn.server)}.`));
    if (count < turn.fewestLeaders) Object.assign(turn, { fewestLeaders: count, fruitlessRuns: 0 });
    if (steps.length > 0 && turn.fruitlessRuns < maxFruitlessRuns) {
      turn.fruitlessRuns += 1;
      await this.#ask(person, 'moveLeaders', { server: scene.server.name, steps });
      return err(waiting(`Moving leaders: 0 of ${steps.length}.`));
    }
    if (count === 0 || request.acceptElections) return ok({ scene, impact: impact.value, leaders: count });
    if (steps.length === 0) return err(waiting(`Leaders that no peer can take over yet: ${count}.`));
    this.#turn = null;
    return err(refused(`Leaders that could not be moved: ${count}. Runs in the console says why.`, orElections));
  }

  #takeTurn({ server, holder }: BeginRequest): Turn {
    if (this.#turn === null || Math.abs(this.#now - this.#turn.askedAt) > patience)
      this.#turn = { server, holder, askedAt: this.#now, fewestLeaders: Infinity, fruitlessRuns: 0 };
    return this.#turn;
  }

  async #grant(
    person: Person,
    { scene, impact, leaders }: SafeStop,
    { holder, seconds }: BeginRequest,
  ): Promise<GateAnswer> {
    const server = scene.server.name;
    const until = localMs(this.#now + seconds * 1000);
    const change = await this.#ask(person, 'takeStopGrant', { server, holder, until });
    if (change !== 'done') return change === 'taken' ? waiting('Another maintenance has just begun.') : notStored;
    this.#turn = null;
    const mute = { reason: this.t('maintenance:mute.reason'), until, assets: assetsOf(impact) };
    const isMuted = (await this.#ask(person, 'triage', { server, mute })) !== undefined;
    const reasons = [
      ...describeStop(this.t, scene, impact),
      ...(leaders > 0 ? [`Leaders that stay until it stops: ${leaders}.`] : []),
      ...(isMuted ? [] : ['Its incident could not be muted.']),
      `Safe to stop ${literal(server)}.`,
    ];
    return { state: 'done', reasons };
  }

  /** Resolves with whether the script holds no grant any more. */
  async #free(person: Person, request: EndRequest, isCancelled: boolean): Promise<boolean> {
    const grants = this.holder.view?.rows('stopGrant');
    if (!grants) return false;
    const [grant] = grants.values();
    if (grant === undefined || !isSameScript(grant, request)) return true;
    const { server, holder } = grant;
    return (await this.#ask(person, 'returnStopGrant', { server, holder, isCancelled })) === 'done';
  }

  /** As this person's page would, with the same audit entries. `undefined`: it has failed. */
  async #ask<Name extends OpName>(person: Person | null, op: Name, args: Ops[Name]['args']): Promise<unknown> {
    const { signal } = new AbortController();
    const service = person && { person: person.name, openDownload: noDownloads };
    const answer = await sessionDispatch(this.holder, { closed: signal, service })(op, args, { signal, sent: ignore });
    return answer.ok ? answer.value : undefined;
  }

  /** Consumers are polled more often for as long as scripts ask. */
  #watchConsumers(): void {
    const watched = () => [{ topic: 'consumers', filter: {} }] as const;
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

interface SafeStop {
  readonly scene: GateScene;
  readonly impact: StopImpact;
  readonly leaders: number;
}

const orElections = 'To leave them to elections when the server stops, add --accept-elections.';
const notStored = waiting('The grant cannot be read or stored. Check the state folder of the service.');
const ignore = () => undefined;

function noDownloads(): never {
  throw new Error('the gate makes no files');
}

/** A request that names no holder means whoever has the server. */
function isSameScript(known: Pick<Turn, 'server' | 'holder'>, { server, holder = known.holder }: EndRequest): boolean {
  return known.server === server && known.holder === holder;
}
