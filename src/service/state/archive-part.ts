import * as v from 'valibot';
import { activityGroups, type ActivityRow } from '#domain/actions/audit/activity.ts';
import { localMs } from '#domain/base/time.ts';
import { EventArchive, type EntryTarget } from '#engine/modules/activity/event-archive.ts';
import { Dictionary, mebibyte, saved } from './history-format.ts';
import { activityPart, savedPart } from './history-parts.ts';

const { time, list, numbers } = saved;

const savedShelf = v.object({
  name: v.picklist([...activityGroups, 'routine']),
  droppedUntil: v.nullable(time),
  targets: list(v.object({ subject: v.string(), place: v.nullable(savedPart) })),
  patterns: list(activityPart.item),
  /** Three for each entry: its time, and the indexes of its target and its pattern. */
  entries: numbers,
});
type SavedShelf = v.InferOutput<typeof savedShelf>;

export const archivePart = { name: 'archive', maxBytes: 24 * mebibyte, head: v.null(), item: savedShelf };

export function* savedArchive({ shelves }: EventArchive): Generator<SavedShelf> {
  for (const [name, shelf] of shelves) {
    const [targets, patterns] = [new Dictionary<EntryTarget>(), new Dictionary<ActivityRow>()];
    const entries: number[] = [];
    for (const { at, target, pattern } of shelf.entries)
      entries.push(at, targets.indexOf(target), patterns.indexOf(pattern));
    yield { name, droppedUntil: shelf.droppedUntil, targets: targets.values, patterns: patterns.values, entries };
  }
}

export function restoredArchive(shelves: readonly SavedShelf[]): EventArchive {
  const archive = new EventArchive();
  for (const { name, droppedUntil, targets, patterns, entries } of shelves) {
    const shelf = Object.assign(archive.shelf(name), { droppedUntil });
    for (let index = 0; index < entries.length; index += 3) {
      const [target, pattern] = [targets[entries[index + 1] ?? -1], patterns[entries[index + 2] ?? -1]];
      if (target && pattern) shelf.add({ at: localMs(entries[index] ?? 0), target, pattern });
    }
  }
  return archive;
}
