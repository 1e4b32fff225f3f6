import { useState } from 'react';
import type { AccessLevel } from '#domain/session/access/levels.ts';
import {
  monitoringRecipe,
  setupOf,
  setups,
  systemUserRecipe,
  type Login,
  type Setup,
} from '#domain/session/access/recipes.ts';
import { CodeBlock } from '#ui/code-block.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { useTranslation } from '#ui/translate.ts';

interface NextLevelPanelProps {
  readonly level: Exclude<AccessLevel, 'system'>;
  /** Conclave's connection to NATS, if it has one. */
  readonly login: Login | undefined;
}

/** Says what more access would add, and how to configure it on this cluster. */
export function NextLevelPanel({ level, login }: NextLevelPanelProps) {
  const { t } = useTranslation();
  const [chosen, choose] = useState<Setup | null>(null);
  const setup = chosen ?? (login === undefined ? null : setupOf(login));
  return (
    <Panel title={t('levels:title')}>
      <div className="flex flex-col gap-4" data-testid="next-level">
        <p>{t(`levels:now.${level}`)}</p>
        <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
          <span className="text-text-2">{t('levels:setup')}</span>
          <Segmented
            label={t('levels:setup')}
            current={setup}
            options={setups.map((id) => ({ id, label: t(`levels:setups.${id}.name`) }))}
            onChoose={choose}
          />
        </div>
        <div className="grid items-start gap-x-8 gap-y-4 @4xl:grid-cols-[3fr_2fr]">
          <div className="flex min-w-0 flex-col gap-2">
            <h3 className="type-strong">{t('levels:system.title')}</h3>
            <p>{t(`levels:system.adds.${level}`)}</p>
            {setup === null ? (
              <p className="text-text-2">{t('levels:choose')}</p>
            ) : (
              <SystemUserSteps key={setup} setup={setup} login={login} />
            )}
          </div>
          {level === 'account' && <MonitoringPorts isHelm={setup === 'helm'} />}
        </div>
      </div>
    </Panel>
  );
}

function SystemUserSteps({ setup, login }: { readonly setup: Setup; readonly login: Login | undefined }) {
  const { t } = useTranslation();
  const apply = setup === 'operator' || setup === 'helm' ? setup : 'reload';
  return (
    <>
      <Notice tone="warn" title={t(`levels:setups.${setup}.warning`)}>
        <p>{t(`levels:setups.${setup}.why`)}</p>
      </Notice>
      <ol className="list-decimal space-y-2 ps-5 text-text-2">
        <li className="space-y-2">
          <p>{t(`levels:setups.${setup}.change`)}</p>
          <Code text={systemUserRecipe(setup, login)} label={t('levels:system.title')} />
        </li>
        {setup !== 'operator' && <li>{t('levels:system.hash')}</li>}
        <li className="space-y-2">
          <p>{t(`levels:apply.${apply}`)}</p>
          {apply === 'reload' && <p>{t('levels:apply.flags')}</p>}
        </li>
        <li>{t(setup === 'operator' ? 'levels:system.useCreds' : 'levels:system.usePassword')}</li>
      </ol>
    </>
  );
}

function MonitoringPorts({ isHelm }: { readonly isHelm: boolean }) {
  const { t } = useTranslation();
  return (
    <div className="flex min-w-0 flex-col gap-2">
      <h3 className="type-strong">{t('levels:ports.title')}</h3>
      <p>{t('levels:ports.adds')}</p>
      <Notice tone="warn" title={t('levels:ports.warning')}>
        <p>{t('levels:ports.why')}</p>
      </Notice>
      <ol className="list-decimal space-y-2 ps-5 text-text-2">
        <li className="space-y-2">
          <p>{t(isHelm ? 'levels:ports.helm' : 'levels:ports.enable')}</p>
          {!isHelm && <Code text={monitoringRecipe.server} label={t('levels:ports.title')} />}
        </li>
        <li className="space-y-2">
          <p>{t('levels:ports.use')}</p>
          <Code text={monitoringRecipe[isHelm ? 'helmService' : 'service']} label={t('levels:ports.command')} />
        </li>
      </ol>
    </div>
  );
}

function Code({ text, label }: { readonly text: string; readonly label: string }) {
  const { t } = useTranslation();
  return <CodeBlock text={text} label={label} copy={t('ui:copy')} copied={t('ui:copied')} />;
}
