import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { verdictOf, type StreamVerification } from '#domain/runs/verification.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useVerifications } from '#state/cluster/use-verifications.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { Name } from '#widgets/name.tsx';
import { VerificationStatus, VerificationTally } from '#widgets/verification.tsx';
import { RepairOffer } from './repair-offer.tsx';
import { VerifyControls } from './verify-controls.tsx';

export interface VerifierProps {
  readonly streams: readonly StreamKey[];
  /** The run that has left these streams. */
  readonly resumes?: string;
  /** It is part of another action's plan, which names the streams. */
  readonly isInPlan?: boolean;
}

const worstFirst = ['different', 'reading', 'hindered', 'equal', 'waiting', 'never'];
const rankOf = (verification: StreamVerification) => worstFirst.indexOf(verdictOf(verification));

/** Starts a verification, and shows what is known of each stream, whoever verified it. */
export function Verifier({ streams, resumes, isInPlan = false }: VerifierProps) {
  const nameOf = useAccountNames();
  const all = useVerifications(streams);
  const mayVerify = useMay('verifyReplicas');
  const isSingle = streams.length === 1;
  const needsLook = (one: StreamVerification) =>
    verdictOf(one) === 'hindered' || Boolean(one.comparison?.faults.length);
  const listed = all.filter((one) => isSingle || !isInPlan || needsLook(one)).sort((a, b) => rankOf(a) - rankOf(b));
  return (
    <>
      {mayVerify && all.length > 0 && <VerifyControls all={all} resumes={resumes ?? null} isPrimary={!isInPlan} />}
      {!isSingle && <VerificationTally verifications={all} />}
      {listed.map((verification) => {
        const { stream, comparison } = verification;
        const { account, name } = streamPlace(stream);
        return (
          <div key={stream} className="flex flex-col gap-2 border-t border-line pt-3">
            {!(isSingle && isInPlan) && (
              <h3 className="type-strong">
                <Name text={`${nameOf(account)} / ${name}`} />
              </h3>
            )}
            <VerificationStatus verification={verification} />
            {comparison !== null && comparison.faults.length > 0 && (
              <RepairOffer stream={stream} comparison={comparison} offersRebuild={!isInPlan} />
            )}
          </div>
        );
      })}
    </>
  );
}
