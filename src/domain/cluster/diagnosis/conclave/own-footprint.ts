import { bad, type FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { streamSubject } from '#domain/cluster/diagnosis/subjects.ts';
import { clusterSubject } from './cluster-subject.ts';

const minutesPerDay = 1440;

/** A stream stores the advisories about Conclave's requests. It is a problem if findings come later for that. */
export const pollsStored: FindingRule = ({ model, apiEchoes = [] }) =>
  apiEchoes.flatMap(({ key, bytesPerMinute, slowsPolls, isPaused }) => {
    const stream = model.streams.get(key);
    if (stream === undefined) return [];
    const rates = {
      perMinute: { bytes: bytesPerMinute },
      perDay: { bytes: bytesPerMinute * minutesPerDay },
      ...(slowsPolls && {
        streams: { duration: model.periods.streams },
        consumers: { duration: model.periods.consumers },
      }),
    };
    const values = isPaused ? {} : rates;
    const kind = slowsPolls
      ? ({ code: 'pollsSlowed', severity: 'P3' } as const)
      : ({ code: 'pollsStored', severity: 'advice' } as const);
    return bad({ id: `pollsStored:${key}`, ...kind, subjects: [streamSubject(stream)], values, raiseAfter: 1 });
  });

export const subscriptionsLimited: FindingRule = ({ model, givenUpSubjects = null }) => {
  if (givenUpSubjects === null) return [];
  const code = 'subscriptionsLimited';
  const values = { givenUp: givenUpSubjects };
  return bad({ id: code, code, severity: 'advice', subjects: [clusterSubject(model)], values, raiseAfter: 1 });
};
