import { releasedFiles } from './released.ts';

export const { releasedPath, releasedText, releasedJson, textsIn, streamsIn, historyItems, auditEntries, documentOf } =
  releasedFiles('third-release');

/** The service of that release stopped at 05:23:05. */
export const soonAfter = new Date('2027-01-04T05:25:30Z');

/** The process of `n1`, which holds the grant and is muted for maintenance. */
export const grantedProcess = 'NC6R5LSBAPGRTLPOSGAE77KFXC6PD74DLRH4YTGLTZXQY2UWBTBDKCDO';
