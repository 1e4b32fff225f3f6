import { approximate, type Count, type Limit } from '#domain/base/count.ts';
import { isNearlyFull } from '#domain/cluster/model/storage.ts';
import { Bar } from '#ui/bar.tsx';
import { useTranslation } from '#ui/translate.ts';
import { describeUsage } from '#widgets/usage-text.ts';

interface UsageProps {
  /** All three are in bytes. */
  readonly used: Count;
  readonly reserved: Limit;
  readonly limit: Limit;
}

/** Shows a server's used, reserved and maximum storage as text and a bar. */
export function Usage({ used, reserved, limit }: UsageProps) {
  const { t } = useTranslation();
  const usageText = describeUsage(t, used, reserved, limit);
  return (
    <span className="flex flex-col gap-1 pb-1">
      <span>{usageText}</span>
      {limit !== 'unlimited' && (
        <Bar
          label={usageText}
          used={approximate(used)}
          reserved={reserved === 'unlimited' ? null : approximate(reserved)}
          limit={approximate(limit)}
          tone={isNearlyFull(used, limit) ? 'warn' : null}
        />
      )}
    </span>
  );
}
