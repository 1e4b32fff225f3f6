import { useState } from 'react';
import type { MoveRequest } from '#domain/streaming/move/move.ts';
import { useControlMove, type MoveFailure } from '#state/actions/use-move.ts';
import { useTranslation } from '#ui/translate.ts';

interface MoveRequestState {
  readonly send: (request: MoveRequest) => void;
  /** While a request is under way: why its button cannot be pressed. */
  readonly waiting: string | undefined;
  /** Of the latest request. */
  readonly failure: MoveFailure | null;
}

/** The requests of one step's buttons. */
export function useMoveRequest(): MoveRequestState {
  const { t } = useTranslation();
  const control = useControlMove();
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState<MoveFailure | null>(null);
  const send = async (request: MoveRequest) => {
    setBusy(true);
    setFailure(null);
    setFailure(await control(request));
    setBusy(false);
  };
  return { send: (request) => void send(request), waiting: isBusy ? t('streaming-move:waiting') : undefined, failure };
}
