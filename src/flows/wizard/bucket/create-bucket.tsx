import { useMemo } from 'react';
import { accountId, domainName, streamName } from '../../../domain/base/ids';
import type { ConfigFields, ConfigOf } from '../../../domain/config/schema/field';
import type { BucketKind } from '../../../domain/base/bucket-names';
import {
  bucketPath,
  bucketProblems,
  emptyBuckets,
  keyValueFields,
  keyValueStream,
  objectFields,
  objectStream,
} from '../../../domain/config/stream/buckets';
import type { StreamConfig } from '../../../domain/config/stream/fields';
import { validateStream } from '../../../domain/config/stream/validate';
import { paths } from '../../../state/paths';
import type { DraftKeys } from '../../../state/saved-drafts';
import { useCluster } from '../../../state/use-rows';
import { joinSentences } from '../../../ui/locale';
import { Page } from '../../../ui/page';
import { Panel } from '../../../ui/panel';
import { useTranslation } from '../../../ui/translate';
import { literal, shorten } from '../../../widgets/literal';
import { shownProblems } from '../form/problems';
import { bucketSearch } from '../search';
import { bucketSteps } from '../steps';
import { AccountChoice } from '../stream/account-choice';
import { Estimates } from '../stream/estimates';
import { PlacementPreview } from '../stream/placement-preview';
import { StreamReview } from '../stream/stream-review';
import { useStreamContext } from '../stream/use-stream-context';
import { useNewForm } from '../use-new-form';
import { usePlaceSearch } from '../use-place-search';
import { WithDraftKeys } from '../with-draft-keys';
import type { InitialConfig } from '../wizard-form';
import { WizardPage } from '../wizard-page';
import { bucketFormTexts } from './bucket-form-text';

/** Creates a key-value bucket or object store: `/c/$cluster/create/kv?account=…` and `/create/objects`. */
export function CreateBucket({ kind }: { readonly kind: BucketKind }) {
  const { t } = useTranslation();
  const cluster = useCluster();
  const [{ account, domain }, set] = usePlaceSearch(bucketSearch);
  if (cluster === null) return null;
  if (account === '')
    return (
      <Page title={t(`bucket-fields:title.${kind}`)} lead={t('wizard:chooseAccountBody')}>
        <Panel title={t('wizard:account')}>
          <AccountChoice cluster={cluster} account={account} domain={domain} onChoose={set} />
        </Panel>
      </Page>
    );
  const place = [domain, account].join('\n');
  return (
    <WithDraftKeys what={kind} place={place} title={t(`bucket-fields:title.${kind}`)}>
      {(keys) =>
        kind === 'keyValue' ? (
          <BucketWizard kind={kind} fields={keyValueFields} beginning={noKeys} streamOf={keyValueStream} keys={keys} />
        ) : (
          <BucketWizard kind={kind} fields={objectFields} beginning={noObjects} streamOf={objectStream} keys={keys} />
        )
      }
    </WithDraftKeys>
  );
}

const noKeys = { config: emptyBuckets.keyValue, unknown: [] };
const noObjects = { config: emptyBuckets.objects, unknown: [] };

interface BucketWizardProps<F extends ConfigFields> {
  readonly kind: BucketKind;
  readonly fields: F;
  readonly beginning: InitialConfig<F>;
  readonly streamOf: (config: ConfigOf<F>) => StreamConfig;
  readonly keys: DraftKeys;
}

function BucketWizard<F extends ConfigFields>({ kind, fields, beginning, streamOf, keys }: BucketWizardProps<F>) {
  const { t } = useTranslation();
  const cluster = useCluster();
  const [search, set] = usePlaceSearch(bucketSearch);
  const texts = useMemo(() => bucketFormTexts(t), [t]);
  const wizard = useNewForm(fields, beginning, keys);
  const account = accountId(search.account);
  const domain = domainName(search.domain);
  const known = useStreamContext(account, domain, null);
  const { config, faults, isDone } = wizard;
  const stream = useMemo(() => streamOf(config), [streamOf, config]);
  const problems = useMemo(
    () => (isDone ? [] : shownProblems(t, fields, texts, faults, problemsOf(config, stream, known.context))),
    [t, fields, texts, faults, config, stream, known, isDone],
  );
  if (cluster === null) return null;
  const name = cluster.accounts.find(({ id }) => id === account)?.name ?? account;
  return (
    <WizardPage
      title={t(`bucket-fields:title.${kind}`)}
      lead={joinSentences([
        t('wizard:stream.lead', { account: shorten(literal(name), 40) }),
        ...(config['name'] === '' ? [] : [t('bucket-fields:made', { name: shorten(literal(stream.name), 60) })]),
      ])}
      steps={bucketSteps}
      step={search.step}
      hrefOf={(step) => paths.createBucket(cluster.key, kind, { ...search, step })}
      onStep={(step) => set({ step: step === 'review' ? step : 'essentials' })}
      wizard={wizard}
      frame={{ fields, texts, problems, locks: noLocks, version: known.context.version, isTouched: wizard.isTouched }}
      essentials={Object.keys(fields)}
      gaps={known.gaps}
      start={null}
      review={
        <StreamReview
          config={stream}
          unknown={[]}
          leaveOut={null}
          known={known}
          commandOf={(body) => ({ kind: 'streamCreate', account, domain, config: body })}
          onProgress={wizard.progress}
          href={paths.stream(cluster.key, { domain, account, name: streamName(stream.name) })}
        />
      }
      aside={
        <>
          <PlacementPreview config={stream} context={known.context} />
          <Estimates config={stream} context={known.context} />
        </>
      }
    />
  );
}

const noLocks = new Map<string, never>();

/** Returns what servers and clients would reject, mapped to the bucket fields that cause it. */
function problemsOf(
  config: Readonly<Record<string, unknown>>,
  stream: StreamConfig,
  context: Parameters<typeof validateStream>[1],
) {
  const { name, history } = config;
  const own = bucketProblems({
    name: typeof name === 'string' ? name : '',
    ...(typeof history === 'number' || typeof history === 'bigint' ? { history } : {}),
  }).map(({ rule, field }) => ({ rule, severity: 'error' as const, fields: [field], code: null, parameters: {} }));
  // An invalid bucket name also invalidates the stream name; report it once.
  const misnamed = own.some(({ rule }) => rule === 'bucketName');
  const ofStream = validateStream(stream, context)
    .map((problem) => ({ ...problem, fields: problem.fields.map(bucketPath) }))
    .filter(({ fields }) => !(misnamed && fields[0] === 'name'));
  return [...own, ...ofStream];
}
