import { describe, expect, it } from 'vitest';
import { domainName, streamName } from '#domain/base/ids.ts';
import { backupCommands, unpackCommand } from './commands.ts';

describe('backup commands', () => {
  it('back up a stream to a directory named after it and restore from there', () => {
    expect(backupCommands({ name: streamName('ORDERS'), domain: domainName('') })).toEqual({
      backup: 'nats backup stream ORDERS ./ORDERS-backup --check',
      restore: 'nats backup restore stream ./ORDERS-backup',
    });
  });

  it("first unpack the console's single-file backup", () => {
    expect(unpackCommand('ORDERS-1.tar', domainName('hub'), String).split('\n')).toEqual([
      'mkdir ./ORDERS-1 &&',
      'tar xf ORDERS-1.tar -C ./ORDERS-1 &&',
      'nats backup restore stream ./ORDERS-1 --js-domain=hub',
    ]);
  });

  it('include the domain if there is one, and quote shell metacharacters', () => {
    const { backup, restore } = backupCommands({ name: streamName("a$(b)'c"), domain: domainName('hub') });
    expect(backup).toBe(`nats backup stream 'a$(b)'\\''c' './a$(b)'\\''c-backup' --check --js-domain=hub`);
    expect(restore).toBe(`nats backup restore stream './a$(b)'\\''c-backup' --js-domain=hub`);
  });
});
