import { runConclave } from '#scripts/service/process.ts';
import type { Role } from '#domain/session/access/roles.ts';
import type { TestService } from './service.ts';
import { signIn } from './service-client.ts';

type Running = Pick<TestService, 'url' | 'stateFolder'>;

/** A one-time address that signs a browser in with this role. */
export async function addressFor({ stateFolder }: Running, role: Role, name: string = role): Promise<string> {
  const { code, stdout, stderr } = await runConclave(['open', '--state', stateFolder, '--role', role, '--name', name]);
  if (code !== 0) throw new Error(stderr);
  return stdout.trim();
}

/** Returns the headers that the pages of a person with this role send. */
export async function signInAs(service: Running, role: Role, name: string = role) {
  return signIn(service, await addressFor(service, role, name));
}
