import { useMemo } from 'react';
import type { BucketKind } from '#domain/base/bucket-names.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { ConfigFields, ConfigOf } from '#domain/config/schema/field.ts';
import {
  bucketPath,
  bucketProblems,
  emptyBuckets,
  keyValueFields,
  keyValueStream,
  objectFields,
  objectStream,
} from '#domain/config/stream/buckets.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import { validateStream } from '#domain/config/stream/validate.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useFlows } from '#state/flows.tsx';
import type { DraftKeys } from '#state/stored/saved-drafts.ts';
import { joinSentences } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { paths } from '#text/paths.ts';
import { useTranslation } from '#ui/translate.ts';
import { shownProblems } from '#flows/wizard/form/problems.ts';
import { bucketSearch } from '#flows/wizard/search.ts';
import { Estimates } from '#flows/wizard/stream/estimates.tsx';
import { InAccount, type AccountStart } from '#flows/wizard/stream/in-account.tsx';
import { PlacementPreview } from '#flows/wizard/stream/placement-preview.tsx';
import { replicaWarnings } from '#flows/wizard/stream/stream-check.ts';
import { StreamReview } from '#flows/wizard/stream/stream-review.tsx';
import { useNewForm } from '#flows/wizard/use-new-form.ts';
import { usePlaceSearch } from '#flows/wizard/use-place-search.ts';
import { WithDraftKeys } from '#flows/wizard/with-draft-keys.tsx';
import { WizardPage } from '#flows/wizard/wizard-page.tsx';
import { bucketFormTexts } from './bucket-form-text.ts';

/** Creates a key-value bucket or object store: `/c/$cluster/create/kv?account=…` and `/create/objects`. */
export function CreateBucket({ kind }: { readonly kind: BucketKind }) {
  const { t } = useTranslation();
  const [{ account, domain }, set] = usePlaceSearch(bucketSearch);
  const title = t(`bucket-fields:title.${kind}`);
  return (
    <InAccount key={kind} title={title} account={account} domain={domain} onChoose={set}>
      {(start) => (
        <WithDraftKeys what={kind} place={[domain, account].join('\n')} title={title}>
          {(keys) =>
            kind === 'keyValue' ? (
              <BucketWizard
                kind={kind}
                fields={keyValueFields}
                empty={emptyBuckets.keyValue}
                streamOf={keyValueStream}
                start={start}
                keys={keys}
              />
            ) : (
              <BucketWizard
                kind={kind}
                fields={objectFields}
                empty={emptyBuckets.objects}
                streamOf={objectStream}
                start={start}
                keys={keys}
              />
            )
          }
        </WithDraftKeys>
      )}
    </InAccount>
  );
}

interface BucketWizardProps<F extends ConfigFields> {
  readonly kind: BucketKind;
  readonly fields: F;
  readonly empty: ConfigOf<F>;
  readonly start: AccountStart;
  readonly streamOf: (config: ConfigOf<F>) => StreamConfig;
  readonly keys: DraftKeys;
}

function BucketWizard<F extends ConfigFields>({ kind, fields, empty, start, streamOf, keys }: BucketWizardProps<F>) {
  const { t } = useTranslation();
  const cluster = useCluster();
  const [search, set] = usePlaceSearch(bucketSearch);
  const texts = useMemo(() => bucketFormTexts(t), [t]);
  const { known, replicas, handed, choice } = start;
  const beginning = useMemo(() => ({ config: { ...empty, replicas }, unknown: [] }), [empty, replicas]);
  const wizard = useNewForm(fields, beginning, keys, handed);
  const { KeyValueBucket, ObjectStore } = useFlows();
  const account = accountId(search.account);
  const domain = domainName(search.domain);
  const { config, faults, isDone } = wizard;
  const stream = useMemo(() => streamOf(config), [streamOf, config]);
  const problems = useMemo(
    () =>
      isDone
        ? []
        : [
            ...shownProblems(t, fields, texts, faults, problemsOf(config, stream, known.context)),
            ...replicaWarnings(t, texts, stream, faults, known),
          ],
    [t, fields, texts, faults, config, stream, known, isDone],
  );
  if (cluster === null) return null;
  const name = cluster.accounts.find(({ id }) => id === account)?.name ?? account;
  const address = { domain, account, name: streamName(stream.name) };
  const mayBrowse = (kind === 'keyValue' ? KeyValueBucket : ObjectStore) !== undefined;
  return (
    <WizardPage
      title={t(`bucket-fields:title.${kind}`)}
      lead={joinSentences([
        t('wizard:stream.lead', { account: fullName(name) }),
        ...(config['name'] === '' ? [] : [t('bucket-fields:made', { name: fullName(stream.name) })]),
      ])}
      step={search.step}
      hrefOf={(step) => paths.createBucket(cluster.key, kind, { ...search, step })}
      onStep={(step) => set({ step })}
      wizard={wizard}
      frame={{ fields, texts, problems, locks: noLocks, version: known.context.version }}
      essentials={essentials.filter((field) => field in fields)}
      place={choice(wizard.handOver)}
      gaps={known.gaps}
      review={
        <StreamReview
          config={stream}
          unknown={[]}
          leaveOut={null}
          known={known}
          commandOf={(body) => ({ kind: 'streamCreate', account, domain, config: body })}
          onProgress={wizard.progress}
          href={mayBrowse ? paths.bucket(cluster.key, kind, address) : paths.stream(cluster.key, address)}
          stream={streamKey(domain, account, address.name)}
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

const essentials = ['name', 'history', 'ttl', 'replicas', 'maxBytes', 'storage', 'description'];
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
