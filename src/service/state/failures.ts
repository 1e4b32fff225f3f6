import type { StartFailure } from '#service/failure.ts';
import { causeOf, errorCode } from './files.ts';
import type { LockHolder } from './lock-socket.ts';

const elsewhere = 'choose another folder with --state';

export function notAStateFolder(path: string): StartFailure {
  return {
    problem: `${path} contains other files and is not a Conclave state folder.`,
    next: 'Choose a new or empty folder with --state.',
  };
}

export function fromNewerVersion(path: string): StartFailure {
  return {
    problem: `The state folder ${path} was written by a newer version of Conclave.`,
    next: `Upgrade Conclave, or ${elsewhere}.`,
  };
}

export function inUse(path: string, { pid, url }: LockHolder): StartFailure {
  if (pid === null) {
    return {
      problem: `The state folder ${path} is in use by another Conclave service, which is not responding.`,
      next: `Resume or stop that process, or ${elsewhere}.`,
    };
  }
  const where = url === null ? 'still starting' : `at ${url}`;
  return {
    problem: `The state folder ${path} is in use by another Conclave service (process ${pid}, ${where}).`,
    next: `Use that service, stop it, or ${elsewhere}.`,
  };
}

/** Explains an error of the file system. */
export function unusable(path: string, error: unknown): StartFailure {
  const notWritable = (why: string, next: string) => ({
    problem: `The state folder ${path} is not writable: ${why}.`,
    next: `${next}, or ${elsewhere}.`,
  });
  switch (errorCode(error)) {
    case 'EACCES':
    case 'EPERM':
      return notWritable('permission denied', 'Give this user write access to the folder and everything in it');
    case 'EROFS':
      return notWritable('its file system is read-only', 'Mount a writable volume there');
    case 'ENOSPC':
    case 'EDQUOT':
      return notWritable('its disk is full', 'Free some space');
    case 'EEXIST':
    case 'ENOTDIR':
      return notWritable('a file is where a folder must be', 'Move that file away');
    default:
      return {
        problem: `The state folder ${path} cannot be used (${causeOf(error)}).`,
        next: `Check that it is on a working local disk, or ${elsewhere}.`,
      };
  }
}
