import type { MouseEvent, ReactNode } from 'react';
import { Dialog } from '#ui/dialog.tsx';
import { Notice } from '#ui/notice.tsx';
import { Tabs } from '#ui/tabs.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useDemo, type DemoControl, type DemoState } from '#state/demo/demo-control.ts';
import { FaultList } from './fault-list.tsx';
import { ServerList } from './server-list.tsx';
import { Tour } from './tour.tsx';

export type DemoTab = 'tour' | 'faults' | 'servers';

interface DemoPanelProps {
  readonly control: DemoControl;
  readonly tab: DemoTab;
  readonly onTab: (tab: DemoTab) => void;
  readonly onClose: () => void;
}

export function DemoPanel({ control, tab, onTab, onClose }: DemoPanelProps) {
  const { t } = useTranslation();
  const { state, failure } = useDemo(control);
  const ifKnown = (show: (known: DemoState) => ReactNode) => () =>
    typeof state === 'string' ? <Notice tone="unknown" title={t(`demo:link.${state}`)} /> : show(state);
  const tabs = [
    { id: 'tour', label: t('demo:tab.tour'), content: () => <Tour onServers={() => onTab('servers')} /> },
    {
      id: 'faults',
      label: t('demo:tab.faults'),
      content: ifKnown((known) => <FaultList control={control} state={known} />),
    },
    {
      id: 'servers',
      label: t('demo:tab.servers'),
      content: ifKnown((known) => <ServerList control={control} state={known} />),
    },
  ] as const;
  // The page that a link opens is behind the panel.
  const closeAfterLink = ({ target }: MouseEvent) => {
    if (target instanceof HTMLAnchorElement) onClose();
  };
  const failed = failure !== null && (
    <div className="w-full wrap-anywhere">
      <Notice tone="crit" announce title={t('demo:failed')}>
        {failure.reason ?? t('demo:link.unknown')}
      </Notice>
    </div>
  );
  return (
    <Dialog
      title={t('demo:title')}
      closeLabel={t('demo:close')}
      place="drawer"
      onClose={onClose}
      actions={failed || undefined}
    >
      <div onClick={closeAfterLink}>
        <Tabs label={t('demo:title')} tabs={tabs} current={tab} onTab={onTab} />
      </div>
    </Dialog>
  );
}
