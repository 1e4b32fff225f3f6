import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ManualLink } from '#widgets/manual-link.tsx';

/** Warns of an address that no other machine can open. */
export function LoopbackNotice({ address }: { readonly address: string }) {
  const { t } = useTranslation();
  const { hostname } = new URL(address);
  if (!/^(127(\.\d+){3}|\[::1\]|(.+\.)?localhost)$/.test(hostname)) return null;
  return (
    <Notice tone="warn" title={t('walls:loopback.title')} actions={<ManualLink section="walls" />}>
      {t('walls:loopback.body', { host: hostname })}
    </Notice>
  );
}
