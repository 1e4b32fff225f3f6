import { useState, type ReactNode } from 'react';
import { wallLimits, type ChangedWall } from '#domain/session/access/walls.ts';
import type { WallChange, WallsFailure } from '#state/service/use-walls.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

interface WallChangeState {
  /** Resolves with `null` after a failure. */
  readonly run: (change: WallChange) => Promise<ChangedWall | null>;
  /** Why no other change can be made now. */
  readonly busy: string | undefined;
  /** Explains the last failure. */
  readonly failure: ReactNode;
}

/** Follows one change of a wall at a time. */
export function useWallChange(): WallChangeState {
  const { t } = useTranslation();
  const [state, setState] = useState<WallsFailure | 'waiting' | null>(null);
  return {
    async run(change) {
      setState('waiting');
      const result = await change;
      setState(result.ok ? null : result.error);
      return result.ok ? result.value : null;
    },
    busy: state === 'waiting' ? t('walls:waiting') : undefined,
    failure: state !== null && state !== 'waiting' && (
      <div className="w-full">
        <Notice
          tone={state === 'noResponse' ? 'unknown' : 'crit'}
          announce
          title={t(`walls:failure.${state}`, { limit: wallLimits.walls })}
        />
      </div>
    ),
  };
}
