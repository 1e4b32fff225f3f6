import { rebuildOf } from '#domain/actions/commands/rebuild.ts';
import { leaderOf } from '#domain/actions/preconditions/group.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { allHave } from '#domain/base/version.ts';
import { rebuildSource, type Comparison } from '#domain/cluster/verification/comparison.ts';
import { useServers } from '#state/cluster/use-rows.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { literal } from '#text/literal.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { CommandButton } from '#flows/command-button.tsx';
import { useOpenCommand } from '#flows/open-command.ts';

interface RepairOfferProps {
  readonly stream: StreamKey;
  readonly comparison: Comparison;
  readonly offersRebuild: boolean;
}

/** The next step for replicas that differ. A rebuild copies the leader's, so an intact one must lead first. */
export function RepairOffer({ stream: key, comparison, offersRebuild }: RepairOfferProps) {
  const { t } = useTranslation();
  const open = useOpenCommand();
  const stream = useStream(key);
  const canChoose = allHave(useServers().rows, 'preferredLeader');
  if (!stream) return null;
  const { name, configuredReplicas: size } = stream;
  const source = rebuildSource(comparison, stream);
  if (source === null || source !== leaderOf(stream)) {
    const elect = source !== null && (
      <CommandButton
        command={{ kind: 'streamStepDown', stream: key, preferred: canChoose ? source : null }}
        name={name}
        label={canChoose ? t('verify:makeLeader', { server: literal(source) }) : t('streams:menu.stepDown')}
        onSent={() => open({ verify: [key] })}
      />
    );
    return <Notice tone="crit" title={t('verify:leaderDamaged')} actions={elect} />;
  }
  if (!offersRebuild || size === null || size < 2) return null;
  return (
    <div>
      <CommandButton command={rebuildOf(key, size)} name={name} label={t('actions:repair.button')} />
    </div>
  );
}
