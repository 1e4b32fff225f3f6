import type { ServiceFlags } from '#service/command-line.ts';
import type { StartFailure } from '#service/failure.ts';
import type { NatsTarget, TargetFlags } from '#service/nats/target.ts';

/** Each cluster takes a thread, and the switch shows them all without scrolling. */
export const maxClusters = 10;

const connectionFlags = [
  ...(['server', 'creds', 'nkey', 'user', 'password-file', 'token-file'] as const),
  ...([
    'tlsca',
    'tlscert',
    'tlskey',
    'tlsfirst',
    'inbox-prefix',
    'js-domain',
    'js-api-prefix',
    'js-event-prefix',
  ] as const),
] satisfies readonly (keyof TargetFlags)[];
const connectionVariable = /^NATS_(URL|USER|PASSWORD|TOKEN|CREDS|NKEY|JWT|SEED|CA|CERT|KEY|SOCKS_PROXY)$/;

/** Why several contexts cannot be served with these options. What is meant for one cluster must not reach another. */
export function ambiguousOptions(flags: ServiceFlags, env: NodeJS.ProcessEnv): StartFailure | null {
  if ((flags.context?.length ?? 0) > maxClusters)
    return {
      problem: `One service shows at most ${String(maxClusters)} clusters.`,
      next: 'Run another service with its own --port for the others.',
    };
  const flag = connectionFlags.find((name) => flags[name] !== undefined);
  if (flag !== undefined)
    return {
      problem: `--${flag} cannot be used with several contexts, because it would apply to every cluster.`,
      next: 'Put the setting into the context that it belongs to.',
    };
  const variable = Object.keys(env).find((name) => connectionVariable.test(name) && env[name]);
  if (variable === undefined) return null;
  return {
    problem: `${variable} cannot be set with several contexts, because it would apply to every cluster.`,
    next: 'Unset it, and put the setting into the context that it belongs to.',
  };
}

export interface LabelledTarget {
  readonly label: string;
  readonly target: NatsTarget;
}

/** Why two of these clusters cannot be told apart. Two sessions with one cluster would not wait for each other's actions. */
export function ambiguousClusters(clusters: readonly LabelledTarget[]): StartFailure | null {
  for (const [index, { label, target }] of clusters.entries()) {
    const earlier = clusters.slice(0, index);
    const twin = earlier.find((other) => shareListener(other.target, target));
    if (twin !== undefined)
      return {
        problem:
          twin.label === label
            ? `The context "${label}" is given twice.`
            : `The contexts "${twin.label}" and "${label}" name the same server.`,
        next: 'Give --context once for each cluster. For a user of another account, use --account-context.',
      };
    if (earlier.some((other) => other.label === label))
      return {
        problem: `Two clusters would be called "${label}".`,
        next: 'Give the one that you are adding a label of its own: --context LABEL=CONTEXT',
      };
  }
  return null;
}

/** Why the cluster with this label cannot have this account context: its pages would act on another cluster. */
export function foreignAccount(
  account: NatsTarget,
  label: string,
  clusters: readonly LabelledTarget[],
): StartFailure | null {
  const other = clusters.find((one) => one.label !== label && shareListener(one.target, account));
  if (other === undefined) return null;
  return {
    problem: `The account context "${account.name}" of "${label}" names a server of "${other.label}".`,
    next: `Write --account-context ${other.label}=CONTEXT for it, or use a context with the servers of "${label}".`,
  };
}

function shareListener(a: NatsTarget, b: NatsTarget): boolean {
  return a.addresses.some(({ listener }) => b.addresses.some((other) => other.listener === listener));
}
