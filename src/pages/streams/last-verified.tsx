import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { useVerifications } from '#state/cluster/use-verifications.ts';
import { useFlows } from '#state/flows.tsx';
import { VerificationStatus } from '#widgets/verification.tsx';

interface LastVerifiedProps {
  readonly stream: StreamModel;
  /** Only a result, once there is one. */
  readonly isBrief?: boolean;
}

/** The foot of a panel of replicas: when their contents were last compared. */
export function LastVerified({ stream, isBrief = false }: LastVerifiedProps) {
  const { VerifyButton } = useFlows();
  const [verification] = useVerifications([stream.key]);
  if (stream.replicas.length < 2 || (isBrief && !verification?.comparison)) return null;
  return (
    <div className="flex min-h-12 flex-wrap items-center justify-between gap-2 border-t border-line px-3 py-2">
      {verification && <VerificationStatus verification={verification} />}
      {verification && !isBrief && VerifyButton && <VerifyButton streams={[stream.key]} />}
    </div>
  );
}
