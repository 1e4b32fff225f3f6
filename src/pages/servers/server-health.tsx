import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { HealthError } from '#domain/replies/servers.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { unknownText } from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { Status } from '#widgets/status.tsx';

/** Shows a server's self-reported health and when it was reported. */
export function ServerHealthStatus({ health }: Pick<ServerModel, 'health'>) {
  const { t } = useTranslation();
  if (health === null) return unknownText;
  return (
    <span className="inline-flex items-center gap-2">
      <Status mark={health.ok ? 'ok' : 'warn'} word={t(`servers:health.${health.ok ? 'ok' : 'unhealthy'}`)} />
      <span className="type-small text-text-3">
        <Age at={health.asOf} ago />
      </span>
    </span>
  );
}

/** Lists the server's own reasons for reporting itself unhealthy. */
export function HealthReasons({ server: { name, domain, health } }: { readonly server: ServerModel }) {
  const { t } = useTranslation();
  if (health === null || health.ok) return null;
  const more = health.count - health.errors.length;
  return (
    <div data-testid="health-reasons">
      <Notice tone="warn" title={t('servers:health.failing', { server: literal(name) })}>
        <ul className="flex max-h-48 flex-col gap-1 overflow-y-auto">
          {health.errors.map((error, index) => (
            <li key={`${index} ${error.text}`}>
              <Reason error={error} domain={domain} />
            </li>
          ))}
        </ul>
        {more > 0 && <p>{t('servers:health.more', { count: more })}</p>}
      </Notice>
    </div>
  );
}

/** Longer than the limit for a name, because the message contains several names. */
const maxReasonLength = 400;

function Reason({ error, domain }: { readonly error: HealthError } & Pick<ServerModel, 'domain'>) {
  const cluster = useClusterKey();
  const { account, stream, consumer } = error;
  const text = <bdi className="break-words">{shorten(literal(error.text), maxReasonLength)}</bdi>;
  if (account === null || stream === null) return text;
  const place = { domain, account, name: stream };
  return (
    <a
      href={consumer === null ? paths.stream(cluster, place) : paths.consumer(cluster, place, consumer)}
      className="hover:underline"
    >
      {text}
    </a>
  );
}
