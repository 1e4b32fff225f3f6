import type { StreamKey } from '../domain/base/ids';
import { consumersAtRisk } from '../domain/cluster/diagnosis/servers/ack-all-fault';
import { useServers } from '../state/cluster/use-rows';
import { useConsumers } from '../state/cluster/use-streams';
import { Notice } from '../ui/notice';
import { useTranslation } from '../ui/translate';
import { nameList } from '../text/name-list';

const maxNamed = 12;

/** Warns before messages are removed from the middle of a stream, where a server's fault would skip others too. */
export function AckAllNotice({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const names = consumersAtRisk(useConsumers(stream).rows, useServers().rows).map(({ name }) => name);
  if (names.length === 0) return null;
  return (
    <Notice tone="warn" announce title={t('effects:ackAll.title')}>
      <p className="wrap-anywhere">
        {t('effects:ackAll.body', { count: names.length, consumers: nameList(t, names, maxNamed) })}
      </p>
    </Notice>
  );
}
