import { type StreamKey, streamPlace, accountInKey } from '#domain/base/ids.ts';
import { losesFailedMessages, keepStreamOf } from '#domain/failures/keep-stream.ts';
import type { FailureListing } from '#domain/failures/listing.ts';
import { useServers } from '#state/cluster/use-rows.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useFlows } from '#state/flows.tsx';
import { fullName } from '#text/name-label.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
/** Whether the servers soon remove this stream's messages that reach `max_deliver`. */
export function useLosesFailures(stream: StreamKey): boolean {
  const model = useStream(stream);
  const servers = useServers().rows;
  return model != null && losesFailedMessages(model, new Map(servers.map((server) => [server.name, server])));
}

interface KeepingNotesProps {
  readonly listing: FailureListing;
  /** A stream to advise on although none of its messages has failed yet. */
  readonly also: StreamKey | null;
}

/** Says whose failed messages are kept and which could not be caught, and advises keeping where the servers remove them. */
export function KeepingNotes({ listing: { kept, streams, missed }, also }: KeepingNotesProps) {
  const { t } = useTranslation();
  const unkept = [...new Set([...streams, ...(also === null ? [] : [also])])].filter(
    (stream) => !kept.some((one) => one.stream === stream),
  );
  return (
    <>
      {unkept.map((stream) => (
        <KeepAdvice key={stream} stream={stream} />
      ))}
      {kept.map((one) => (
        <KeptNote key={one.stream} {...one} />
      ))}
      {missed > 0 && <p className="type-small text-warn-ink">{t('failures:keep.missed', { count: missed })}</p>}
    </>
  );
}

function KeepAdvice({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const { KeepButton } = useFlows();
  if (!useLosesFailures(stream)) return null;
  return (
    <div data-testid="keep-advice">
      <Notice
        tone="warn"
        title={t('failures:keep.advice', { stream: fullName(streamPlace(stream).name) })}
        actions={KeepButton && <KeepButton stream={stream} isKept={false} />}
      >
        {t('failures:keep.adviceBody')}
      </Notice>
    </div>
  );
}

function KeptNote({ stream, problem }: FailureListing['kept'][number]) {
  const { t } = useTranslation();
  const { KeepButton, FailureTrouble } = useFlows();
  const names = { stream: fullName(streamPlace(stream).name), kept: fullName(streamPlace(keepStreamOf(stream)).name) };
  return (
    <div className="type-small flex flex-col gap-2" data-testid="kept" data-state={problem?.kind ?? 'keeping'}>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
        <p className={problem === null ? 'wrap-anywhere text-text-2' : 'wrap-anywhere text-warn-ink'}>
          {t(problem === null ? 'failures:keep.on' : 'failures:keep.hindered', names)}
        </p>
        {KeepButton && <KeepButton stream={stream} isKept />}
      </div>
      {problem !== null && FailureTrouble && <FailureTrouble trouble={problem} accounts={[accountInKey(stream)]} />}
    </div>
  );
}
