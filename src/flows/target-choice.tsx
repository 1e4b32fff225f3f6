import type { Command, LeaderPlacement, PeerTarget, Plan } from '#domain/actions/commands/command.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { maxStreamReplicas } from '#domain/cluster/raft/quorum.ts';
import { literal } from '#text/literal.ts';
import { Select, type Option } from '#ui/field.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { targetText } from '#widgets/command-text.ts';
import { EraseChoice, PauseChoice, PurgeChoice, ResetChoice } from './asset-choice.tsx';
import { nameList } from '#text/name-list.ts';
import { RescueChecks } from './rescue-checks.tsx';

/** A server that a command can target. */
export interface TargetOption {
  readonly target: PeerTarget;
  /** The label in the list, with details that distinguish it from the others. */
  readonly label: string;
}

export interface TargetChoiceProps {
  readonly command: Command;
  readonly plan: Plan | null;
  readonly targets: readonly TargetOption[];
  readonly onChange: (command: Command) => void;
}

/**
 * Inputs for a command's remaining parameters: the new leader, the replica to remove, a pause's duration or what a
 * purge keeps.
 */
export function TargetChoice({ command, plan, targets, onChange }: TargetChoiceProps) {
  const { t } = useTranslation();
  switch (command.kind) {
    case 'metaStepDown':
      return <MetaLeaderChoice command={command} plan={plan} onChange={onChange} />;
    case 'streamStepDown':
    case 'consumerStepDown': {
      const candidates = plan?.effect.kind === 'leaderChanges' ? plan.effect.candidates : [];
      const chosen = command.preferred;
      const options = [
        { value: '', label: t('actions:anyPeer') },
        ...[...new Set([...(chosen === null ? [] : [chosen]), ...candidates])].map(optionOf),
      ];
      const choose = (value: string) =>
        onChange({ ...command, preferred: candidates.find((name) => name === value) ?? null });
      return <Select label={t('actions:preferred')} value={chosen ?? ''} options={options} onValue={choose} />;
    }
    case 'streamPeerRemove': {
      const choose = ({ target }: TargetOption) =>
        target.kind === 'server' && onChange({ ...command, server: target.name });
      return <TargetSelect label={t('actions:replicaOn')} value={command.server} targets={targets} onChoose={choose} />;
    }
    case 'streamMove': {
      const { kind, stream, from } = command;
      const choose = ({ target }: TargetOption) =>
        target.kind === 'server' && onChange({ kind, stream, from: target.name });
      return (
        <>
          <TargetSelect label={t('actions:replicaOn')} value={from} targets={targets} onChoose={choose} />
          <PlaceChoice command={command} plan={plan} onChange={onChange} />
        </>
      );
    }
    case 'streamScale': {
      const options = allReplicas.map((value) => ({ value, label: t('actions:replicas', { count: Number(value) }) }));
      const choose = (value: string) => onChange({ ...command, replicas: Number(value) });
      const value = String(command.replicas);
      return <Select label={t('actions:replicaCount')} value={value} options={options} onValue={choose} />;
    }
    case 'metaRescue':
      return <RescueChecks command={command} onChange={onChange} />;
    case 'consumerPause':
      return command.until === null ? null : <PauseChoice command={command} onChange={onChange} />;
    case 'consumerReset':
      return <ResetChoice command={command} plan={plan} onChange={onChange} />;
    case 'streamPurge':
      return <PurgeChoice command={command} onChange={onChange} />;
    case 'messageDelete':
      return <EraseChoice command={command} onChange={onChange} />;
    case 'serverRemove':
    case 'streamCreate':
    case 'streamRestore':
    case 'streamUpdate':
    case 'consumerCreate':
    case 'consumerUpdate':
    case 'consumerDelete':
    case 'consumerUnpin':
    case 'streamCancelMove':
    case 'streamDelete':
    case 'clientNudge':
    case 'clientClose':
    case 'serverReload':
    case 'serverEvacuate':
      return null;
  }
}

interface PlaceProps {
  readonly command: Extract<Command, { kind: 'streamMove' }>;
  readonly plan: Plan | null;
  readonly onChange: (command: Command) => void;
}

/** Chooses a replica's destination as far as the servers allow, or explains why it cannot be chosen. */
function PlaceChoice({ command, plan, onChange }: PlaceProps) {
  const { t } = useTranslation();
  const tags = plan?.effect.kind === 'copyGoes' ? (plan.effect.tags ?? []) : null;
  const { tag: chosen, ...anywhere } = command;
  if (tags === null) return null;
  if (tags === 'versionTooOld') return <p className="text-text-2">{t('moves:notByTag')}</p>;
  // The previous plan's tags stay while another replica is chosen. Report "no tags" only for an allowed plan.
  if (tags.length === 0 && chosen === undefined)
    return plan?.permit.kind === 'allowed' && plan.effect.kind === 'copyGoes' && plan.effect.candidates.length > 1 ? (
      <p className="text-text-2">{t('moves:notByName')}</p>
    ) : null;
  const others = chosen === undefined || tags.some(({ tag }) => tag === chosen) ? [] : [{ tag: chosen, servers: [] }];
  const options = [
    { value: '', label: t('moves:anyServer') },
    ...[...tags, ...others].map(({ tag, servers }) => ({
      value: tag,
      label: t(servers.length === 0 ? 'moves:anyWithTag' : 'moves:serverWithTag', {
        tag: literal(tag),
        servers: nameList(t, servers, maxNamesShown, 'comma'),
      }),
    })),
  ];
  const choose = (tag: string) => onChange(tag === '' ? anywhere : { ...anywhere, tag });
  return <Select label={t('moves:target')} value={chosen ?? ''} options={options} onValue={choose} />;
}

/** Maximum names listed; the rest are counted. */
const maxNamesShown = 4;

type MetaStepDownChoice = Extract<Command, { kind: 'metaStepDown' }>;

interface MetaLeaderProps {
  readonly command: MetaStepDownChoice;
  readonly plan: Plan | null;
  readonly onChange: (command: MetaStepDownChoice) => void;
}

/** Chooses the new meta leader by server, cluster or tag. */
function MetaLeaderChoice({ command, plan, onChange }: MetaLeaderProps) {
  const { t } = useTranslation();
  const effect = plan?.effect.kind === 'leaderChanges' ? plan.effect : null;
  const { kind, domain } = command;
  const anyone: MetaStepDownChoice = { kind, domain, preferred: null };
  const choices = [
    { choice: anyone, label: t('actions:anyPeer') },
    ...(effect?.places ?? []).map((within) => ({ choice: { ...anyone, within }, label: placeText(t, within) })),
    // While a cluster or tag is selected, only its servers are candidates.
    ...(effect?.candidates ?? []).map((name) => ({ choice: { ...anyone, preferred: name }, label: literal(name) })),
  ];
  const valueOf = ({ preferred, within }: MetaStepDownChoice) => JSON.stringify([preferred, within ?? null]);
  const options = choices.map(({ choice, label }) => ({ value: valueOf(choice), label }));
  const known = options.some(({ value }) => value === valueOf(command));
  const chosen = {
    value: valueOf(command),
    label: command.within ? placeText(t, command.within) : literal(command.preferred ?? ''),
  };
  return (
    <Select
      label={t('actions:preferred')}
      value={valueOf(command)}
      options={known ? options : [...options, chosen]}
      onValue={(text) => {
        const found = choices.find(({ choice }) => valueOf(choice) === text);
        if (found) onChange(found.choice);
      }}
    />
  );
}

function placeText(t: Translate, within: LeaderPlacement): string {
  return within.kind === 'cluster'
    ? t('actions:inCluster', { cluster: literal(within.name) })
    : t('actions:withTag', { tag: literal(within.tag) });
}

const allReplicas = Array.from({ length: maxStreamReplicas }, (_, less) => String(less + 1));

interface TargetSelectProps {
  readonly label: string;
  readonly value: string;
  readonly targets: readonly TargetOption[];
  readonly onChoose: (target: TargetOption) => void;
}

function TargetSelect({ label, value, targets, onChoose }: TargetSelectProps) {
  // Whoever opened the command has chosen.
  if (targets.length === 0) return null;
  const options = targets.map((one): Option<string> => ({ value: targetText(one.target), label: one.label }));
  const choose = (text: string) => {
    const chosen = targets.find(({ target }) => targetText(target) === text);
    if (chosen) onChoose(chosen);
  };
  return <Select label={label} value={value} options={options} onValue={choose} />;
}

function optionOf(server: ServerName): Option<string> {
  return { value: server, label: literal(server) };
}
