import { Zap } from 'lucide-react';
import { useState } from 'react';
import { demoMessages } from '#text/catalogues/demo-messages.ts';
import { formatCount } from '#text/format.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { addMessages } from '#app/i18n/start.ts';
import { setTopBarExtra } from '#state/top-bar-extra.ts';
import { DemoControl, useDemo } from '#state/demo/demo-control.ts';
import { DemoPanel, type DemoTab } from './demo-panel.tsx';

/** Puts the button that opens the panel into the top bar, and returns it for other places. */
export function installDemoButton(code: string) {
  addMessages('en', demoMessages.en);
  addMessages('zh-CN', demoMessages['zh-CN']);
  const control = new DemoControl(code);
  void control.follow();
  const button = <DemoButton control={control} />;
  setTopBarExtra(button);
  return button;
}

function DemoButton({ control }: { readonly control: DemoControl }) {
  const { t } = useTranslation();
  const { state } = useDemo(control);
  const [isOpen, setOpen] = useState(false);
  const [chosen, setChosen] = useState<DemoTab | null>(null);
  const count =
    typeof state === 'string'
      ? 0
      : state.servers.filter((server) => server.state !== 'running').length +
        state.faults.filter(({ isActive }) => isActive).length;
  const open = () => {
    setChosen(chosen ?? (count > 0 ? 'faults' : 'tour'));
    setOpen(true);
  };
  return (
    <>
      <Button look="primary" size="small" aria-haspopup="dialog" data-testid="demo-button" onClick={open}>
        {/* On a phone, the words would take the room of the breadcrumbs. */}
        <Zap size={14} aria-hidden />
        <span className="max-sm:sr-only">{count === 0 ? t('demo:open') : t('demo:withFaults', { count })}</span>
        {count > 0 && (
          <span aria-hidden className="sm:hidden">
            {formatCount(count)}
          </span>
        )}
      </Button>
      {isOpen && (
        <DemoPanel control={control} tab={chosen ?? 'tour'} onTab={setChosen} onClose={() => setOpen(false)} />
      )}
    </>
  );
}
