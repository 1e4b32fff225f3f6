import type { Command, Outcome, PeerTarget, VerifiedResult } from '#domain/actions/commands/command.ts';
import { subjectOf } from '#domain/actions/commands/subject.ts';
import { formatCount, formatDuration } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList, formatMoment, joinSentences } from '#text/locale.ts';
import type { Tone } from '#ui/tone.ts';
import type { Translate } from '#ui/translate.ts';

/** Returns a meta group peer's server name, or its ID if it has none. */
export function targetText(target: PeerTarget): string {
  return target.kind === 'server' ? target.name : target.id;
}

/** A command's message key is the name of its action. */
export { actionNameOf as commandMessageKey } from '#domain/actions/commands/action-name.ts';

/** Returns a command's target as a path of names. `nameOf` resolves an account's display name. */
export function commandTargetPath(command: Command, nameOf: (account: string) => string): string {
  const { account, names } = subjectOf(command);
  return (account === null ? names : [nameOf(account), ...names]).join('/');
}

/** Returns the tone and text for a command's outcome. */
export function describeOutcome(t: Translate, outcome: Outcome): { readonly tone: Tone; readonly text: string } {
  switch (outcome.kind) {
    case 'verified':
      return { tone: 'ok', text: describeVerified(t, outcome.result, outcome.tookMs) };
    case 'notVerified': {
      const fields = formatList((outcome.fields ?? []).map(literal));
      return {
        tone: outcome.reason === 'dataMissing' ? 'crit' : 'unknown',
        text: t(`actions:notVerified.${outcome.reason}`, { fields }),
      };
    }
    case 'failed':
      return { tone: 'crit', text: t('actions:failed', { description: literal(outcome.description) }) };
    case 'aborted':
      return { tone: 'warn', text: joinSentences([t('actions:notSent'), t(`refusals:${outcome.reason}`)]) };
  }
}

function describeVerified(t: Translate, result: VerifiedResult, tookMs: number): string {
  const took = formatDuration(tookMs);
  switch (result.kind) {
    case 'leads':
      return t('actions:verified.leader', { leader: literal(result.leader), took });
    case 'copies':
      return t('actions:verified.replicas', { servers: formatList(result.members.map(literal)), took });
    case 'removed':
      return t('actions:verified.removed', { count: result.of, took });
    case 'emptied':
      return t('actions:verified.evacuated', { server: literal(result.server), took });
    case 'deleted':
      return t('actions:verified.deleted', { took });
    case 'done':
      return t('audit:end.done');
    case 'settled':
      return t('actions:verified.settled', { took });
    case 'configured':
      return t('actions:verified.configured', { took });
    case 'restored':
      return t('actions:verified.restored', { count: result.messages, took });
    case 'purged':
      return t('actions:verified.purged', { left: formatCount(result.left), took });
    case 'messageGone':
      return t('actions:verified.messageDeleted', { took });
    case 'consumerDeleted':
      return t(result.isBack ? 'actions:verified.consumerRecreated' : 'actions:verified.consumerDeleted', { took });
    case 'paused':
      return result.until === null
        ? t('actions:verified.resumed', { took })
        : t('actions:verified.paused', { until: formatMoment(result.until), took });
    case 'reset':
      return t('actions:verified.reset', { next: String(result.next), took });
    case 'unpinned':
      return result.client === null
        ? t('actions:verified.unpinned', { took })
        : t('actions:verified.repinned', { client: literal(result.client), took });
    case 'clientGone':
      return t('actions:verified.disconnected', { cid: String(result.cid), took });
    case 'reloaded': {
      const changed = result.changed === null ? 'unknown' : result.changed ? 'other' : 'same';
      return t(`actions:verified.reloaded.${changed}`, { took });
    }
  }
}
