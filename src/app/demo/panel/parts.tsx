import { useCluster } from '#state/cluster/use-rows.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useDemo, type DemoCommand, type DemoControl, type DemoState } from '#state/demo/demo-control.ts';

export interface DemoListProps {
  readonly control: DemoControl;
  readonly state: DemoState;
}

const targetOf = (command: DemoCommand) => ('server' in command ? command.server : command.fault);

/** The demo carries out one command at a time. */
export function CommandButton(props: {
  readonly control: DemoControl;
  readonly command: DemoCommand;
  readonly label: string;
}) {
  const { control, command, label } = props;
  const { t } = useTranslation();
  const { running } = useDemo(control);
  const isOwn = running?.action === command.action && targetOf(running) === targetOf(command);
  return (
    <Button refused={running === null ? undefined : t('demo:busy')} onClick={() => void control.send(command)}>
      {isOwn ? t('demo:working') : label}
    </Button>
  );
}

/** Before the sign-in there is no page to lead to. */
export function PageLink({ to, label }: { readonly to: (cluster: string) => string; readonly label: string }) {
  const cluster = useCluster();
  if (cluster === null) return null;
  return (
    <a href={to(cluster.key)} className="py-0.5 text-accent underline underline-offset-4">
      {label}
    </a>
  );
}
