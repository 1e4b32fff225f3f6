import { fingerprint } from '#lib/fingerprint.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { FailoverMark } from '#domain/cluster/model/failover-mark.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { comeBackSteps } from './course.ts';
import type { ComeBackChoices } from './handover.ts';
import { notesOn, remarksOf, type HandoverPlan, type ObstacleCode, type OrderedPlan, type SeenStream } from './plan.ts';
import { mirrorSettings, ownSettings, takesWrites, withFailoverMark } from './settings.ts';
import { uncopiedBy } from './uncopied.ts';

export interface ComeBackFacts {
  readonly mark: FailoverMark;
  readonly promoted: SeenStream;
  readonly origin: SeenStream;
  /** Its servers can pause consumers. */
  readonly canPause: boolean;
  /** The first sequence of the old origin that the promoted stream may lack. */
  readonly firstUnshared: number;
  /** The old origin's carried consumers that the promoted stream does not have. */
  readonly ownConsumers: readonly string[];
  /** The old origin's other mirrors and sources. */
  readonly copies: readonly string[];
}

export function planComeBack({ stream, until }: ComeBackChoices, facts: ComeBackFacts): OrderedPlan {
  const { mark, promoted, origin, firstUnshared } = facts;
  const [here, there] = [streamPlace(stream), streamPlace(mark.origin)];
  const [recovers, mirrors] = [until !== 'close', until === 'mirror'];
  const after = Math.min(origin.messages, Math.max(0, origin.lastSeq + 1 - firstUnshared));
  const older = mirrors ? Math.min(origin.messages, Math.min(promoted.firstSeq, firstUnshared) - origin.firstSeq) : 0;
  // A mirror consumes a work queue, and a mirror in another account needs imports that only its owner can set up.
  const canMirror = here.account === there.account && promoted.settings['retention'] === 'limits';
  const transforms = after > 0 && promoted.settings['subject_transform'] !== undefined;
  const special = [
    ...uncopiedBy('recovery', [origin.settings, promoted.settings]),
    ...(transforms ? ['subject_transform'] : []),
  ];
  const obstacles = remarksOf<ObstacleCode>([
    ['tooOld', recovers && !facts.canPause],
    ['onlyClose', recovers ? special : []],
    ['cannotMirror', mirrors && !canMirror],
    ['isCopied', mirrors ? facts.copies : []],
  ]);
  const plan: HandoverPlan = {
    basis: fingerprint(jsonText([mark.origin, mark.sequence, older > 0, facts.ownConsumers.toSorted()])),
    legs: [{ from: { cluster: null, stream: mark.origin }, to: { cluster: null, stream } }],
    steps: comeBackSteps(until, facts.canPause),
    figures: { kind: 'comeBack', after, isClosed: !takesWrites(origin.settings) },
    consumers: 0,
    redelivered: 0,
    obstacles,
    notes: notesOn(
      [['appended', recovers && after > 0]],
      [['originDeleted', mirrors]],
      [['originConsumers', mirrors ? facts.ownConsumers : []]],
    ),
    ...(older > 0 && { removes: { atLeast: 0, atMost: older } }),
  };
  const external = here.domain === there.domain ? {} : { external: { api: `$JS.${here.domain}.API` } };
  const old = withFailoverMark(ownSettings(origin.settings), null);
  const order = {
    old: jsonText(old),
    wanted: jsonText(mirrorSettings({ ...old, retention: 'limits' }, { name: here.name, ...external })),
    canReset: false,
    mayStrand: older > 0,
    consumers: [],
    untouched: [],
  };
  return { plan, order: obstacles.length === 0 ? order : null };
}
