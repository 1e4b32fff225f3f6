import { add, approximate, type Count } from '#domain/base/count.ts';
import type { ServerModel } from './cluster-model.ts';
import { isResponding } from './presence.ts';

export interface ServerSum {
  /** `null`: no server has a current value. */
  readonly value: Count | null;
  /** The servers that are included. With fewer than all, `value` is a lower bound. */
  readonly counted: number;
}

/** Adds up what the responding servers report. The last known value of another may have changed or moved since. */
export function sumOverServers(
  servers: readonly ServerModel[],
  read: (server: ServerModel) => Count | null,
): ServerSum {
  const values = servers.flatMap((server) => (isResponding(server.presence) ? (read(server) ?? []) : []));
  return { value: values.length === 0 ? null : values.reduce(plus), counted: values.length };
}

/** Counts stay exact, and rates have fractions. */
function plus(a: Count, b: Count): Count {
  const isWhole = (value: Count) => typeof value === 'bigint' || Number.isInteger(value);
  return isWhole(a) && isWhole(b) ? add(a, b) : approximate(a) + approximate(b);
}
