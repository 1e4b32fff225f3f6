import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { isLossCode } from '#domain/cluster/losses/loss.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { literal } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import type { Translate } from '#text/translator.ts';

export interface RecoveryCheck {
  readonly label: string;
  readonly done: number;
  readonly of: number;
}

const outages: ReadonlySet<FindingCode> = new Set(['streamUnreachable', 'streamNoQuorum', 'streamLeaderless']);
const maxNames = 4;

/** What has to be true before an incident is resolved, and how much of it is. */
export function recoveryChecks(t: Translate, { findings, replicas }: Incident): readonly RecoveryCheck[] {
  const [cause, ...consequences] = findings;
  const server = literal(replicas?.server ?? '');
  // The line about the server's replicas stands for the under-replicated streams.
  const others = consequences.filter(({ code }) => !outages.has(code) && !(replicas && code === 'streamReduced'));
  const { title } = describeFinding(t, cause);
  const ofCause = isLossCode(cause.code) ? t('incidents:recovery.loss') : t('incidents:recovery.cause', { title });
  return [
    {
      label: replicas ? t('incidents:recovery.server', { server }) : ofCause,
      done: Number(!isOpen(cause)),
      of: 1,
    },
    availability(
      t,
      consequences.filter(({ code }) => outages.has(code)),
    ),
    { label: t('incidents:recovery.replicas', { server }), done: replicas?.inSync ?? 0, of: replicas?.of ?? 0 },
    {
      label: t('incidents:recovery.consequences'),
      done: others.filter((one) => !isOpen(one)).length,
      of: others.length,
    },
  ].filter(({ of }) => of > 0);
}

function availability(t: Translate, findings: readonly Finding[]): RecoveryCheck {
  const names = namesOf(findings);
  const down = findings.filter(isOpen);
  if (names.length > maxNames)
    return { label: t('incidents:recovery.allAvailable'), done: Number(down.length === 0), of: 1 };
  return {
    label: t('incidents:recovery.available', { names: formatList(names.map(literal)) }),
    done: names.length - namesOf(down).length,
    of: names.length,
  };
}

function namesOf(findings: readonly Finding[]): readonly string[] {
  return [...new Set(findings.flatMap(({ subjects }) => subjects.map(({ name }) => name)))];
}

function isOpen({ phase }: Finding): boolean {
  return phase === 'open';
}
