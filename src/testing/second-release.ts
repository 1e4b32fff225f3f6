import { releasedFiles } from './released.ts';

export const { releasedPath, releasedText, releasedJson, streamsIn, historyItems, auditEntries } =
  releasedFiles('second-release');
