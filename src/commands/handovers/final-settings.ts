/** When and how a converted stream gets the settings that it could not have as a copy. */
import type { HandoverRecord } from '#domain/handovers/record.ts';
import { finalSettings, openedSettings, settingsIn } from '#domain/handovers/settings.ts';
import { isLastLeg, settingsOfLeg, type HandoverContext } from './step.ts';

/**
 * Whether the final settings wait until the end of the last step, when all replicas are known to be there. A server that has
 * missed both the new consumers and the switch to Interest retention can apply the switch first, and discard every message.
 */
export function endsWithInterest(record: HandoverRecord): boolean {
  return record.kind === 'convert' && isLastLeg(record) && settingsIn(record.wanted)['retention'] === 'interest';
}

export async function giveFinalSettings({ to, record }: HandoverContext): Promise<void> {
  const copy = await to.look();
  // The leader may be a replica that has missed the switch.
  const opened = openedSettings(copy.settings, settingsOfLeg(record).to);
  await to.update(finalSettings(opened, settingsIn(record.wanted)));
}
