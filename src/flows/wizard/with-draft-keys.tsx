import { Fragment, type ReactNode } from 'react';
import type { DraftKeys } from '#state/stored/saved-drafts.ts';
import { useDraftKeys } from '#state/stored/use-draft-keys.ts';
import { Page } from '#ui/page.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';

interface WithDraftKeysProps {
  /** The kind of draft and its target within the cluster. Both are part of the released storage format. */
  readonly what: string;
  readonly place: string;
  readonly title: string;
  readonly children: (keys: DraftKeys) => ReactNode;
}

/** Drafts are stored per cluster, so the form waits until the cluster is identified. */
export function WithDraftKeys({ what, place, title, children }: WithDraftKeysProps) {
  const keys = useDraftKeys(what, place);
  return keys === null ? <LoadingWizard title={title} /> : <Fragment key={keys.own}>{children(keys)}</Fragment>;
}

export function LoadingWizard({ title }: { readonly title: string }) {
  const { t } = useTranslation();
  return (
    <Page title={title}>
      <Skeleton label={t('wizard:loading')} lines={8} />
    </Page>
  );
}
