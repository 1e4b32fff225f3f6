import { expirySeverity } from '#domain/cluster/diagnosis/accounts/jwt-expiry.ts';
import { surveyRule } from '#domain/cluster/diagnosis/accounts/survey-rule.ts';
import { bad, unknown, type FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { clusterSubject } from './cluster-subject.ts';

export function ownJwtExpiry(): FindingRule {
  return surveyRule(
    ({ ownExpiry }) => ownExpiry(),
    ({ value: expires }, { model, thresholds }) => {
      if (expires === 'never') return [];
      const severity = expirySeverity(expires - model.now, thresholds);
      if (severity === null) return [];
      const code = 'conclaveJwtExpiring';
      const values = { expires: { time: expires } };
      return bad({ id: code, code, severity, subjects: [clusterSubject(model)], values, raiseAfter: 1 });
    },
  );
}

export const requestsDenied: FindingRule = ({ model, denied }) => {
  const code = 'requestsDenied';
  const requests = denied();
  if (requests === null) return unknown(code);
  if (requests.length === 0) return [];
  return bad({ id: code, code, severity: 'advice', subjects: [clusterSubject(model)], values: { requests } });
};

/** The same user once saw the whole cluster. Another user is a choice. */
export const accessLost: FindingRule = ({ model, demotedUser }) => {
  if (demotedUser === undefined) return [];
  const code = 'accessLost';
  const values = { user: { text: demotedUser } };
  return bad({ id: code, code, severity: 'P1', subjects: [clusterSubject(model)], values, raiseAfter: 1 });
};
