export interface BarProps {
  /** The numbers as text, for example "used 12 GiB, reserved 20 GiB, of 100 GiB". */
  readonly label: string;
  readonly used: number;
  readonly reserved?: number | null;
  /** `null` if no limit is known; the bar is then left empty. */
  readonly limit: number | null;
  /** How close the amount is to its limit. */
  readonly tone?: 'warn' | 'crit' | null;
}

const fills = { warn: 'bg-warn', crit: 'bg-crit' };

/** Shows used and reserved amounts against a limit. */
export function Bar({ label, used, reserved = null, limit, tone = null }: BarProps) {
  return (
    <div
      role="img"
      aria-label={label}
      title={label}
      className="relative h-1.5 w-full min-w-12 overflow-hidden bg-raised"
    >
      {limit !== null && limit > 0 && (
        <>
          {reserved !== null && (
            <div
              className="absolute inset-y-0 left-0 bg-ramp-2"
              style={{ width: share(Math.max(reserved, used), limit) }}
            />
          )}
          <div
            className={`absolute inset-y-0 left-0 ${tone === null ? 'bg-ramp-4' : fills[tone]}`}
            style={{ width: share(used, limit) }}
          />
        </>
      )}
    </div>
  );
}

function share(part: number, whole: number): string {
  return `${String(Math.min(Math.max(part / whole, 0), 1) * 100)}%`;
}
