import { clsx } from 'clsx';
import { useMemo } from 'react';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { otherSettings, type OtherSetting } from '#domain/config/stream/other-settings.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { literal, shorten } from '#text/literal.ts';
import { useTranslation } from '#ui/translate.ts';
import { formatExactDuration } from '#widgets/exact-duration.ts';
import { Name } from '#widgets/name.tsx';

/** The rest are counted: a stream may have thousands of sources. */
const maxSettingsShown = 100;
/** Metadata can be 128 KiB. */
const maxValueLength = 400;

/** The settings without a label of their own, under the servers' names: those that were changed, then the defaults. */
export function OtherSettings({ config }: { readonly config: ReportedStreamConfig }) {
  const { t } = useTranslation();
  const settings = useMemo(() => otherSettings(config), [config]);
  return (
    <>
      <Settings title={t('streams:settings.changed')} settings={settings.filter(({ isDefault }) => !isDefault)} />
      <Settings
        title={t('streams:settings.defaults')}
        settings={settings.filter(({ isDefault }) => isDefault)}
        className="text-text-3"
      />
    </>
  );
}

interface SettingsProps {
  readonly title: string;
  readonly settings: readonly OtherSetting[];
  readonly className?: string;
}

function Settings({ title, settings, className }: SettingsProps) {
  const { t } = useTranslation();
  if (settings.length === 0) return null;
  const hidden = settings.length - maxSettingsShown;
  return (
    <div className="flex flex-col gap-1.5">
      <h3 className="type-strong">{title}</h3>
      <dl className={clsx('type-mono grid grid-cols-[fit-content(60%)_minmax(0,1fr)] gap-x-4 gap-y-1', className)}>
        {settings.slice(0, maxSettingsShown).map((setting) => (
          <div key={setting.name} className="contents">
            <dt className="wrap-anywhere">
              <Name text={setting.name} />
            </dt>
            <dd className="wrap-anywhere">
              <bdi>{valueText(setting)}</bdi>
            </dd>
          </div>
        ))}
      </dl>
      {hidden > 0 && <p className="text-text-3">{t('streams:moreSubjects', { more: hidden })}</p>}
    </div>
  );
}

function valueText({ value, isDuration }: OtherSetting): string {
  const isSet = (typeof value === 'number' || typeof value === 'bigint') && value > 0;
  if (isDuration && isSet) return formatExactDuration(Number(value) / 1e6);
  return literal(shorten(jsonText(value).replace(/\n\s*/g, ' '), maxValueLength));
}
