import type { MaintenanceMode } from '#domain/actions/maintenance/maintenance.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { hostCommand } from '#text/findings/guides/host-commands.ts';
import { literal } from '#text/literal.ts';
import { CodeBlock } from '#ui/code-block.tsx';
import { useTranslation } from '#ui/translate.ts';
import { HostChoice, useHostKind, useServerNamePrefix } from '#widgets/findings/guides/host-choice.tsx';

interface HostStepProps {
  readonly task: 'drain' | 'start';
  readonly server: ServerName;
  readonly mode: MaintenanceMode;
}

/** The command that stops or starts the server, for the way in which it is run. */
export function HostStep({ task, server, mode }: HostStepProps) {
  const { t } = useTranslation();
  const host = useHostKind();
  const prefix = useServerNamePrefix();
  const name = { server: literal(server) };
  const staysDown = task === 'drain' && mode !== 'restart';
  // A deleted pod is back within seconds.
  const command = staysDown && host === 'kubernetes' ? null : hostCommand(host, task, server, prefix);
  return (
    <div data-testid="host-step" className="flex max-w-2xl flex-col gap-2 wrap-anywhere text-text-2">
      <div className="flex flex-wrap items-center justify-between gap-2">
        <p>
          {command !== null && t(host === 'kubernetes' ? 'maintenance:host.runAnywhere' : 'maintenance:host.run', name)}
        </p>
        <HostChoice />
      </div>
      {command !== null && (
        <CodeBlock text={command} label={t('incidents:command')} copy={t('ui:copy')} copied={t('ui:copied')} />
      )}
      {task === 'drain' && command !== null && <p>{t(`maintenance:host.drains.${host}`, name)}</p>}
      {staysDown && (
        <p>{t(host === 'kubernetes' ? 'maintenance:host.podStaysDown' : 'maintenance:host.staysDown', name)}</p>
      )}
    </div>
  );
}
