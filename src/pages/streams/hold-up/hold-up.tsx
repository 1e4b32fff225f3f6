import { blockedRange, type BlockedRange } from '#domain/messages/reading/blocking-message.ts';
import { streamPlace, type ConsumerKey, type StreamKey } from '#domain/base/ids.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import { subjectKey } from '#domain/cluster/diagnosis/subjects.ts';
import { useBlockingMessage } from '#state/messages/use-blocking-message.ts';
import { useIncidents } from '#state/cluster/use-incidents.ts';
import { useConsumer } from '#state/cluster/use-streams.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { Workers } from './workers.tsx';

const codes: readonly FindingCode[] = ['consumerStalled', 'ackFloorStuck', 'consumerUnbound'];

/** The message at which a consumer is held up, and its likely clients. Nothing for a consumer that works. */
export function HoldUp({ consumer: key }: { readonly consumer: ConsumerKey }) {
  const consumer = useConsumer(key).row;
  const isFound = useIncidents()
    .rows.flatMap(({ findings }) => findings)
    .some(
      ({ code, phase, subjects }) => phase === 'open' && codes.includes(code) && subjects.map(subjectKey).includes(key),
    );
  if (consumer?.config == null || consumer.group.leadership.kind !== 'led') return null;
  if (!isFound && consumer.delivery === 'open') return null;
  const range = consumer.delivery === 'unbound' ? null : blockedRange(consumer);
  return (
    <div
      data-testid="hold-up"
      className="flex flex-col items-start gap-2 rounded-panel border border-line bg-panel p-3 wrap-anywhere"
    >
      <Name text={consumer.name} className="type-small text-text-2" />
      {range !== null && <Blocker stream={consumer.stream} range={range} />}
      <Workers consumer={consumer} config={consumer.config} />
    </div>
  );
}

function Blocker({ stream, range }: { readonly stream: StreamKey; readonly range: BlockedRange }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const message = useBlockingMessage(stream, range);
  if (message === null)
    return <p>{t('incidents:holdUp.range', { from: formatCount(range.from), to: formatCount(range.to) })}</p>;
  const values = { sequence: formatCount(message.seq), subject: literal(message.subject) };
  return (
    <>
      <p className="type-strong">
        {t(range.isCertain ? 'incidents:holdUp.blocked' : 'incidents:holdUp.possibly', values)}
      </p>
      <p className="text-text-2">{t(range.isCertain ? 'incidents:holdUp.oldest' : 'incidents:holdUp.doubt')}</p>
      <ButtonLink size="small" href={paths.messages(cluster, streamPlace(stream), { message: String(message.seq) })}>
        {t('incidents:holdUp.open')}
      </ButtonLink>
    </>
  );
}
