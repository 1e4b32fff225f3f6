import * as v from 'valibot';
import { searchChoice, searchText } from '#state/use-page-search.ts';

export const streamingTabs = ['group', 'partitions', 'channels', 'move'] as const;

/** `channel` and `monitor`: the selected channel, and the monitoring port of the server that has it. */
export const streamingSearch = v.object({
  system: v.fallback(v.string(), ''),
  tab: searchChoice(streamingTabs),
  filter: searchText(''),
  sort: searchText(''),
  channel: v.fallback(v.string(), ''),
  monitor: v.fallback(v.string(), ''),
});
