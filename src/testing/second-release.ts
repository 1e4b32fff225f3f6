import { releasedFiles } from './released';

export const { releasedPath, releasedText, releasedJson, streamsIn, historyItems, auditEntries } =
  releasedFiles('second-release');
