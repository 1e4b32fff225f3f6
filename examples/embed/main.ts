/** Runs the reference host against your own Conclave. See docs/embed/embedding.md. */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { startHost } from './server.ts';

const usage = `node main.ts --conclave URL --account ACCOUNT --admin-token-file FILE [--port 4180]
node main.ts --conclave URL --account PUBLIC_KEY --signing-key-file FILE [--subject 'orders.>'] [--port 4180]`;

try {
  const text = { type: 'string' } as const;
  const { values } = parseArgs({
    options: {
      ...{ conclave: text, account: text, 'admin-token-file': text, 'signing-key-file': text },
      subject: { ...text, multiple: true },
      port: { ...text, default: '4180' },
    },
  });
  const { account, subject: subjects = [], 'admin-token-file': tokenFile, 'signing-key-file': keyFile } = values;
  const conclave = values.conclave?.replace(/\/$/, '');
  const secretFile = tokenFile ?? keyFile;
  if (!conclave || !account || !secretFile) throw new Error(`Usage:\n${usage}`);
  const secret = readFileSync(secretFile, 'utf8').trim();
  const tokens = tokenFile
    ? (await import('./service-tokens.ts')).serviceTokens({ service: conclave, adminToken: secret })
    : (await import('./nats-jwts.ts')).natsJwts({ signingKeyOf: () => secret });
  const scopes = ['read', 'messages', 'publish', 'stream-create', 'stream-edit', 'stream-delete'];
  const person = {
    name: 'ada',
    project: 'My project',
    account,
    role: 'operator' as const,
    scopes,
    subjects,
  };
  const host = await startHost({ port: Number(values.port), conclave, tokens, person });
  console.log(`Host page: ${host.address}`);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
