import { useMemo } from 'react';
import { may } from '#contract/contract.ts';
import { mayStart } from '#contract/job-rights.ts';
import { isLiteral } from '#domain/base/subjects.ts';
import { useFlows } from '#state/flows.tsx';
import { useRights } from '#state/sign-in/use-person.ts';

export const subjectTools = ['watch', 'request', 'trace'] as const;
export type SubjectTool = (typeof subjectTools)[number];

/** Which of watching, requesting and tracing this page offers. */
export function useSubjectTools(): readonly SubjectTool[] {
  const isOffered = useFlows().LiveSubjects !== undefined;
  const rights = useRights();
  return useMemo(() => {
    if (!isOffered || rights === null) return [];
    return subjectTools.filter((tool) => (tool === 'watch' ? mayStart(rights, tool) : may(rights, `query:${tool}`)));
  }, [isOffered, rights]);
}

/** A subject with wildcards can only be watched. */
export function toolsFor(tools: readonly SubjectTool[], subject: string): readonly SubjectTool[] {
  return tools.filter((tool) => tool === 'watch' || isLiteral(subject));
}
