import type { Count, Limit } from '#domain/base/count.ts';
import { formatBytes } from '#text/format.ts';
import { joinFacts } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';

/** `1.2 GiB used · 4 GiB reserved · limit 10 GiB`. All values are bytes. */
export function describeUsage(t: Translate, used: Count, reserved: Limit, limit: Limit): string {
  return joinFacts([
    t('servers:usage.used', { bytes: formatBytes(used) }),
    reserved === 'unlimited'
      ? t('servers:usage.reservedUnlimited')
      : t('servers:usage.reserved', { bytes: formatBytes(reserved) }),
    limit === 'unlimited' ? t('servers:usage.unlimited') : t('servers:usage.limit', { bytes: formatBytes(limit) }),
  ]);
}
