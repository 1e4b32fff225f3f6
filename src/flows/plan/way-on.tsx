import { useLocation } from '@tanstack/react-router';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import { rebuildOf } from '#domain/actions/commands/rebuild.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { streamOf } from '#domain/actions/commands/subject.ts';
import { detourObstacle } from '#domain/actions/preconditions/detour.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { useServers } from '#state/cluster/use-rows.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useFrame } from '#state/frame.ts';
import { useMoreAccessHref } from '#state/sign-in/use-more-access.ts';
import { useMayRun } from '#state/sign-in/use-person.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { nameInWidth } from '#widgets/text-width.ts';
import { CommandButton } from '#flows/command-button.tsx';
import { ReplaceLink } from '#flows/replacement/replace-link.tsx';

/** The incident behind these has a guide. */
const ofOutages: readonly RefusalReason[] = [
  ...(['noLeader', 'noMetaLeader', 'leaderSilent', 'noOtherMember', 'noSpareVote', 'noQuorum'] as const),
  ...(['othersIncomplete', 'notReported', 'serverSilent', 'domainSilent', 'copySilent', 'returnUncertain'] as const),
];
const ofRoom: readonly RefusalReason[] = ['noRoomElsewhere', 'tooFewServers', 'streamsStay', 'versionTooOld'];

/** The main button of a refused command. Where only waiting or another choice helps, there is none. */
export function WayOn({ plan, reason }: { readonly plan: Plan; readonly reason: RefusalReason }) {
  const { t } = useTranslation();
  const { command, granted } = plan;
  const cluster = useClusterKey();
  const stream = useStream(streamOf(command));
  const peer = useServers().rows.find(({ name }) => command.kind === 'streamPeerRemove' && name === command.server);
  const moreAccess = useMoreAccessHref();
  if (reason === 'needsSystemUser' || reason === 'serversUnknown')
    return moreAccess !== null && <PageWay href={moreAccess} label={t('model:coverage.more')} />;
  const isOfPeers = ofOutages.includes(reason) || ofRoom.includes(reason);
  if (isOfPeers && peer && isNotResponding(peer.presence)) return <ReplaceLink server={peer.name} look="primary" />;
  if (granted)
    return <PageWay href={paths.maintenance(cluster, granted.server)} label={t('effects:way.maintenance')} />;
  if (ofOutages.includes(reason)) return <OverviewWay />;
  if (ofRoom.includes(reason)) return <PageWay href={paths.servers(cluster)} label={t('effects:way.servers')} />;
  if (!stream) return null;
  if (isLiftedByEdit(reason, stream)) return <EditWay stream={stream.key} />;
  if (reason === 'successorDamaged' || reason === 'leaderDamaged') return <RepairWay stream={stream} />;
  return <CommandButton look="primary" command={commandInstead(command, reason)} name={stream.name} />;
}

function isLiftedByEdit(reason: RefusalReason, stream: StreamModel): boolean {
  const obstacle = reason === 'interestAtRisk' ? detourObstacle(stream) : null;
  return reason === 'overLimit' || (obstacle !== null && obstacle !== 'notReady' && obstacle !== 'unchangeable');
}

function commandInstead(command: Command, reason: RefusalReason): Command | null {
  if (reason === 'copyAnswers' && command.kind === 'streamPeerRemove')
    return { kind: 'streamMove', stream: command.stream, from: command.server };
  return reason === 'oneCopy' && 'stream' in command
    ? { kind: 'streamScale', stream: command.stream, replicas: 3 }
    : null;
}

export function RepairWay({ stream: { key, name, configuredReplicas: size } }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const command = size === null ? null : rebuildOf(key, size);
  return <CommandButton look="primary" command={command} name={name} label={t('actions:repair.button')} />;
}

export function EditWay({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const place = streamPlace(stream);
  const href = paths.editStream(useClusterKey(), place);
  const label = t('effects:way.edit', { name: nameInWidth(place.name, 24) });
  return useMayRun('streamUpdate') && <PageWay href={href} label={label} />;
}

export function OverviewWay() {
  const { t } = useTranslation();
  return <PageWay href={paths.overview(useClusterKey())} label={t('effects:way.overview')} />;
}

/** Not offered for the page that is open, nor in a frame, whose host chooses the pages. */
export function PageWay({ href, label }: { readonly href: string; readonly label: string }) {
  const isHere = useLocation({ select: (location) => location.href.split('?')[0] === href.slice(1).split('?')[0] });
  return (
    useFrame() === null &&
    !isHere && (
      <ButtonLink look="primary" href={href}>
        {label}
      </ButtonLink>
    )
  );
}
