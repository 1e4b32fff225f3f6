import { useState, type PropsWithChildren } from 'react';
import type { Command } from '#domain/actions/commands/command.ts';
import { createConsumerAgain, createStreamAgain, startSettings } from '#domain/actions/expected/create-again.ts';
import type { ExpectedAsset, SavedAsset } from '#domain/actions/expected/rows.ts';
import { streamPlace, type ConsumerName, type StreamKey } from '#domain/base/ids.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { formatMoment } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { RadioField } from '#ui/choice-field.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useOpenCommand } from '#flows/open-command.ts';
import { useListEdit } from './use-list-edit.tsx';

/** Creates an expected asset again, or changes its entry. */
export function ExpectedAssetActions({ asset }: { readonly asset: ExpectedAsset }) {
  const { t } = useTranslation();
  const { run, busy, notice } = useListEdit();
  const { stream, consumer, state, saved } = asset;
  const edit = (kind: 'keep' | 'drop') => void run({ kind, stream, consumer });
  return (
    <>
      {saved?.kind === 'stream' && <StreamAgain stream={stream} config={saved.config} />}
      {saved?.kind === 'consumer' && consumer !== null && <ConsumerAgain stream={stream} name={consumer} {...saved} />}
      <Section>
        <div className="flex flex-wrap gap-2">
          {(state === 'new' || state === 'changed') && (
            <Button refused={busy} onClick={() => edit('keep')}>
              {t(state === 'new' ? 'expected:add' : 'expected:update')}
            </Button>
          )}
          {state !== 'new' && (
            <Button refused={busy} onClick={() => edit('drop')}>
              {t('expected:drop')}
            </Button>
          )}
        </div>
        <p className="type-small text-text-2">
          {t(consumer === null && state !== 'new' ? 'expected:onlyListStream' : 'expected:onlyList')}
        </p>
        {saved !== null && <p className="type-small text-text-2">{t('expected:dropForgets')}</p>}
        {notice}
      </Section>
    </>
  );
}

function Section({ children }: PropsWithChildren) {
  return <div className="flex flex-col gap-3 border-t border-line pt-4">{children}</div>;
}

function CreateButton({ command, name }: { readonly command: Command; readonly name: string }) {
  const { t } = useTranslation();
  const open = useOpenCommand();
  return (
    <Button look="primary" className="self-start" onClick={() => open({ command, name, targets: [] })}>
      {t('expected:again.start')}
    </Button>
  );
}

function StreamAgain({ stream, config }: { readonly stream: StreamKey; readonly config: ReportedStreamConfig }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { name, account } = streamPlace(stream);
  return (
    <Section>
      <Notice tone="warn" title={t('expected:again.empty')}>
        <p>{t('expected:again.emptyBody')}</p>
        {(config.mirrorOf !== null || config.sourcesOf.length > 0) && <p>{t('expected:again.upstream')}</p>}
        {config.sealed && <p>{t('expected:again.sealed')}</p>}
      </Notice>
      <div className="flex flex-wrap gap-2">
        <CreateButton command={createStreamAgain(stream, config)} name={name} />
        <ButtonLink href={paths.restore(cluster, { account })}>{t('expected:again.restore')}</ButtonLink>
      </div>
    </Section>
  );
}

type ConsumerAgainProps = { readonly stream: StreamKey; readonly name: ConsumerName } & Extract<
  SavedAsset,
  { kind: 'consumer' }
>;

function ConsumerAgain({ stream, name, config, start }: ConsumerAgainProps) {
  const { t } = useTranslation();
  const [choice, setChoice] = useState<'resume' | 'saved'>('resume');
  const policy = literal(config.deliverPolicy);
  const resumed = startSettings(config, start);
  // A work queue allows only one deliver policy.
  const hasChoice = resumed !== null && start.kind !== 'workQueue';
  const explanation =
    start.kind === 'position'
      ? t('expected:start.position', { sequence: String(start.sequence), time: formatMoment(start.asOf) })
      : t(`expected:start.${start.kind}`, { policy });
  const isResumed = !hasChoice || choice === 'resume';
  return (
    <Section>
      {hasChoice ? (
        <RadioField
          label={t('expected:start.label')}
          value={choice}
          onValue={setChoice}
          options={[
            { value: 'resume', label: t('expected:start.resume'), help: explanation },
            { value: 'saved', label: t('expected:start.saved', { policy }), help: t('expected:start.savedHelp') },
          ]}
        />
      ) : (
        <p>{explanation}</p>
      )}
      {hasChoice && isResumed && <p className="text-text-2">{t('expected:start.otherPolicy', { policy })}</p>}
      {start.kind !== 'streamMissing' && (
        <CreateButton command={createConsumerAgain(stream, name, config, isResumed ? start : null)} name={name} />
      )}
    </Section>
  );
}
