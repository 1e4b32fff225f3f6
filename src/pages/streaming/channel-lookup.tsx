import { useState } from 'react';
import { isChannelName, takersOf, type ChannelClaim } from '#domain/streaming/system/patterns.ts';
import type { ChannelPartition } from '#domain/streaming/system/system.ts';
import { TextField } from '#ui/field.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { nameList, nameText } from './names.ts';

/** Matches a typed name against the patterns. It asks no server, so it creates no channel. */
export function ChannelLookup({ partitions }: { readonly partitions: readonly ChannelPartition[] }) {
  const { t } = useTranslation();
  const [text, setText] = useState('');
  const channel = text.trim();
  const isValid = isChannelName(channel);
  return (
    <Panel title={t('streaming:lookup.title')}>
      <TextField
        mono
        label={t('streaming:lookup.label')}
        value={text}
        error={channel === '' || isValid ? undefined : t('streaming:lookup.invalid')}
        onChange={(event) => setText(event.target.value)}
      />
      <div role="status" data-testid="streaming-lookup" className="wrap-anywhere not-empty:mt-3">
        {isValid && <Takers claims={takersOf(partitions, channel)} />}
      </div>
    </Panel>
  );
}

function Takers({ claims }: { readonly claims: readonly ChannelClaim[] }) {
  const { t } = useTranslation();
  const serving = claims.filter(({ isServed }) => isServed);
  if (serving.length > 1) {
    const names = nameList(serving.map(({ member }) => member));
    return (
      <Notice tone="warn" title={t('streaming:lookup.several', { names })}>
        {t('streaming:lookup.severalBody')}
      </Notice>
    );
  }
  const claim = serving[0] ?? claims[0];
  if (claim === undefined) return <Notice tone="crit" title={t('streaming:lookup.none')} />;
  const values = { name: nameText(claim.member), pattern: nameText(claim.pattern) };
  return claim.isServed ? (
    <Notice tone="ok" title={t('streaming:lookup.one', values)} />
  ) : (
    <Notice tone="crit" title={t('streaming:lookup.down', values)} />
  );
}
