import type { Effect, Outcome, Plan } from '#domain/actions/commands/command.ts';
import { subjectOf } from '#domain/actions/commands/subject.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Result } from '#lib/result.ts';
import { literal } from '#text/literal.ts';
import type { Tone } from '#ui/tone.ts';
import type { Translate } from '#ui/translate.ts';
import { describeOutcome, targetText } from '#widgets/command-text.ts';
import { describeServiceRefusal } from '#widgets/service-refusal.ts';
import { leavesOne } from './asset-effect-text.ts';

/** What the confirm button names: the command's subject, or the part of it that changes. `null`: no leader is known. */
export function commandTargetName({ command, basis }: Pick<Plan, 'command' | 'basis'>): string | null {
  if ('preferred' in command || command.kind === 'streamCancelMove' || command.kind === 'metaRescue')
    return basis.leader;
  if (command.kind === 'streamPeerRemove') return command.server;
  if (command.kind === 'streamMove') return command.from;
  if (command.kind === 'streamScale') return String(command.replicas);
  if (command.kind === 'messageDelete') return String(command.sequence);
  return subjectOf(command).names.at(-1) ?? null;
}

/** Returns the text that the user must type to confirm; `null` if none. */
export function confirmationText({ command, effect, basis, removes }: Plan): string | null {
  if (effect.kind === 'quorumLowers') return effect.cluster;
  if (command.kind === 'streamScale') return command.replicas === 1 ? streamPlace(command.stream).name : null;
  if (command.kind === 'streamDelete') return streamPlace(command.stream).name;
  if (command.kind === 'streamPeerRemove') return command.server;
  if (command.kind !== 'serverRemove' || effect.kind !== 'serverGoes')
    return removes !== undefined || isFinal(effect) ? commandTargetName({ command, basis }) : null;
  const name = targetText(command.target);
  return effect.lost.length === 0 ? name : `${name} ${String(effect.lost.length)}`;
}

/** Asks for `wanted`, the plan's confirmation text, and names its parts if it has two. */
export function confirmationPrompt(t: Translate, { effect }: Plan, wanted: string): string {
  const hasCount = effect.kind === 'serverGoes' && effect.lost.length > 0;
  return t(hasCount ? 'actions:typeWithLoss' : 'actions:type', { text: literal(wanted) });
}

/** Whether it does something that cannot be undone, apart from removing messages. */
function isFinal(effect: Effect): boolean {
  if (effect.kind === 'consumerGoes') return effect.ackPending !== 0;
  return effect.kind === 'messagesGo' || (effect.kind === 'streamChanges' && (effect.seals || leavesOne(effect)));
}

/** Describes an outcome: the notice's tone, its text, and the state that tests and tools read. */
export function describeCommandResult(
  t: Translate,
  answer: Result<Outcome, OpError>,
): { readonly tone: Tone; readonly text: string; readonly state: string } {
  if (!answer.ok)
    return {
      tone: 'unknown',
      text: describeServiceRefusal(t, answer.error) ?? t('actions:workerLost'),
      state: answer.error.code,
    };
  return { ...describeOutcome(t, answer.value), state: answer.value.kind };
}

/** Describes the peers' responses to a rescue, and the required next step if any of them accepted it. */
export function describeRescueResponses(t: Translate, outcome: Outcome): readonly string[] {
  const responses = outcome.kind === 'aborted' ? [] : (outcome.rescue ?? []);
  const refused = responses.flatMap(({ server, refused: why }) =>
    why === null ? [] : [t('effects:rescue.refused', { server: literal(server), description: literal(why) })],
  );
  return responses.length > refused.length ? [...refused, t('effects:rescue.remove')] : refused;
}
