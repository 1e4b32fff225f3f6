import { max, type Count } from '#domain/base/count.ts';
import type { ConsumerModel } from './cluster-model.ts';

/** The stream sequence up to which a consumer has nothing left to process. `null`: its report does not tell. */
export function floorOf({ config, ackPending, ackFloor, delivered }: ConsumerModel): Count | null {
  if (ackPending === 0) return max(ackFloor.streamSeq, delivered.streamSeq);
  // Until its first ack, a consumer that started in the middle of a stream may report a floor of 0.
  return ackFloor.streamSeq === 0 && config?.deliverPolicy !== 'all' ? null : ackFloor.streamSeq;
}
