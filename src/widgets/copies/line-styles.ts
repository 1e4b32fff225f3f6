import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';

/** The line of a mirror or source differs by its state also without colour. */
export const lineStyles: Readonly<Record<HealthMark, string>> = {
  ok: 'stroke-ok',
  busy: 'stroke-busy',
  warn: 'stroke-warn [stroke-dasharray:6_3]',
  crit: 'stroke-crit [stroke-dasharray:2_3]',
  unknown: 'stroke-unknown [stroke-dasharray:1_4]',
};
