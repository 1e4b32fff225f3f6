/** Backing up a stream to a file, and restores that were interrupted. */
export default {
  unfinished: {
    part_one: '{{stream}} has {{messages}} of {{count}} message from its backup',
    part_other: '{{stream}} has {{messages}} of {{count}} messages from its backup',
    name: 'The name {{stream}} is reserved, but the stream does not exist',
    unknown: '{{stream}} may not be fully restored',
    since: 'The restore started at {{time}} did not finish.',
    partBody: 'Clients cannot tell that the stream is incomplete.',
    unsureBody:
      'It is unknown whether that restore or someone else created the stream. Check the stream before you delete it.',
    nameBody:
      'Unless another restore is running, the servers are holding the name unnecessarily, and no stream can be created with it.',
    unknownBody: 'The stream is not responding.',
    open: 'Open stream',
    remove: 'Delete stream…',
    free: 'Release name…',
    freeBody:
      'Asks the servers to delete everything they hold under this name. If someone else is restoring this stream now, their restore will stop.',
    freeDo: 'Release name',
    again: 'Restore again…',
    dismiss: 'Dismiss',
  },
  open: 'Back up…',
  running: 'Backup running…',
  ready: 'Backup ready…',
  ofEarlier: 'The backup below is of an earlier stream with this name.',
  title: 'Backup of {{stream}}',
  close: 'Close',
  contents: 'Current contents',
  consumerCount_one: '{{count}} consumer',
  consumerCount_other: '{{count}} consumers',
  lead: 'Downloads the entire stream as one file of up to {{limit}}, over the connection to account {{account}}. The stream stays available during the backup.',
  consumers: 'Include consumers',
  consumersHint:
    'Saves each consumer’s position so that it resumes there after a restore. From nats-server 2.15 on, one with outstanding acks may resume at its ack floor. Older servers leave out consumers that are kept in memory.',
  check: 'Check the stream first',
  checkHint:
    'The server checks all messages for corruption before it sends any data. It reports no progress during the check.',
  memory: 'This stream uses memory storage. Servers before 2.15 can only back up streams that use file storage.',
  large: 'This backup may exceed the {{limit}} limit for backups in Conclave. The nats CLI has no such limit.',
  start: 'Back up',
  again: 'Back up again',
  stage: {
    asking: 'Requesting the backup…',
    checking: 'The server is checking the stream and reports no progress until it is done…',
    receiving: 'Receiving…',
  },
  progress: '{{read}} of about {{size}} read, {{bytes}} received',
  done: 'Backup complete. All checksums verified.',
  streamFiles: 'Stream data files',
  saveAgain: 'Save file again',
  saved:
    'The file was saved to your browser’s downloads. You can save it again for a while, as long as this page stays open.',
  expired:
    'This backup can no longer be saved. The service keeps it for up to an hour, and not across a restart. Back up the stream again.',
  stopped: 'Backup stopped. Nothing was saved.',
  failed: 'The backup failed.',
  fault: {
    wrongDigest: 'The object is corrupt: its data does not match its digest.',
    notArchive: 'The data is not a stream backup, or it uses a newer format.',
    truncated: 'The backup is truncated: the end of the data is missing.',
    damaged: 'The backup is corrupt: a checksum does not match.',
    serverFailed:
      'The server reported in the backup data that it could not read the stream. Check the server log, then try again with another leader.',
    gap: 'Part of the backup was lost in transit. Try again.',
    stalled: 'The server stopped sending data. Try again.',
    inHandover:
      'A conversion or failover has closed this stream, is filling it or has paused its consumers, so back up the stream that takes the messages once that run has ended.',
    nothing:
      'No backup was found. The nats CLI creates a folder with backup.json and either stream.arc.s2 or stream.tar.s2.',
    noDescription: 'backup.json is missing. Select it together with the data file from the same folder.',
    notDescription:
      'backup.json does not describe a stream, or it has been modified. Use the original file from the backup.',
    noData:
      'The data file is missing. Select stream.arc.s2 or stream.tar.s2 together with backup.json from the same folder.',
    mixed: 'These files belong to several backups. Select the files of one backup only.',
    unfinished:
      'The nats CLI did not finish this backup: backup.json is empty. Create the backup again. Memory streams require nats-server 2.15 and nats CLI 0.5 or later.',
    packed: 'The file is a compressed archive. Extract it first, then select the extracted files.',
    tooLarge: 'The backup exceeds Conclave’s limit of {{limit}}. The nats CLI has no such limit.',
    diskFull:
      'The service has too little disk space for this file. Free some space on the disk that holds its state folder, or use the nats CLI.',
    diskFailed:
      'The service could not write the file to its state folder. Check the service’s output for the cause, or use the nats CLI.',
    cut: 'The file is truncated: it was not copied completely.',
    unreadable: 'The file can no longer be read from disk. Select it again.',
  },
  restoreTitle: 'How to restore',
  restoreHere: 'Restore a backup…',
  restoreHint: 'Restore this file in Conclave, or extract it and use the nats CLI.',
  toolTitle: 'With the nats CLI',
  tool: 'The nats CLI saves a stream and its consumers to a folder. Run it as a user of account {{account}}.',
  toolBackup: 'Back up',
  toolRestore: 'Restore',
  toolOlder: 'Before nats CLI 0.5.0, the commands are “nats stream backup” and “nats stream restore”.',
  toolHint:
    'The restore creates the stream with its original configuration, so a stream with this name must not already exist.',
} as const;
