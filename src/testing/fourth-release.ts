import { releasedFiles } from './released.ts';

export const { releasedPath, releasedJson, streamsIn, historyItems, auditEntries, documentOf } =
  releasedFiles('fourth-release');

/** The service of that release stopped at 13:48:21. */
export const soonAfter = new Date('2027-01-09T13:51:00Z');
