import { useState } from 'react';
import * as v from 'valibot';
import type { BackupFacts } from '#domain/backups/backup.ts';
import {
  isTooNew,
  mayRename,
  restoreCommand,
  restoreDraftOf,
  type RestoreCommand,
  type RestoreDraft,
} from '#domain/backups/restore-draft.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import { maxStreamReplicas } from '#domain/cluster/raft/quorum.ts';
import { streamFields } from '#domain/config/stream/fields.ts';
import { usePlan } from '#state/actions/use-command.ts';
import { useLowestVersion } from '#state/cluster/use-lowest-version.ts';
import { useKeptState } from '#state/stored/kept-input.ts';
import { literal } from '#text/literal.ts';
import { formatList, joinFacts } from '#text/locale.ts';
import { CheckField, RadioField } from '#ui/choice-field.tsx';
import { Select, TextField } from '#ui/field.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { CommandPlan } from '#flows/plan/command-plan.tsx';
import { PlanPlace, targetOf } from '#flows/plan/plan-drawer.tsx';
import { nothingTyped } from '#flows/typed-confirmation.ts';
import { BackupSummary } from './backup-summary.tsx';
import type { RestoreDestination } from './chosen-backup.tsx';

interface RestoreFormProps {
  readonly place: RestoreDestination;
  readonly isShown: boolean;
  readonly canSend: boolean;
  readonly facts: BackupFacts;
  /** The settings of the previous attempt. */
  readonly before: RestoreCommand | null;
  readonly onStart: (plan: Plan) => void;
}

const keptDraft: v.GenericSchema<unknown, RestoreDraft | null> = v.nullable(
  v.object({
    name: v.string(),
    subjects: v.picklist(['kept', 'own']),
    replicas: v.number(),
    keepsPlacement: v.boolean(),
  }),
);

/** Shows a backup's contents, the settings of the restored stream and the plan. */
export function RestoreForm({ place, isShown, canSend, facts, before, onStart }: RestoreFormProps) {
  const { t } = useTranslation();
  // `before` comes from the audit log: it may arrive after the file was chosen, and it goes once a new attempt starts.
  // The form follows it only until the user changes a setting or starts the restore.
  const [ownDraft, setDraft] = useKeptState(`restore\n${place.account}\n${facts.config.name}`, keptDraft, () => null);
  const draft = ownDraft ?? restoreDraftOf(facts, before);
  const start = (plan: Plan) => {
    setDraft(draft);
    onStart(plan);
  };
  const isRefused = isTooNew(facts, useLowestVersion());
  return (
    <>
      <BackupSummary facts={facts} />
      {isRefused ? (
        <Notice tone="crit" title={t('restore:tooNew')}>
          {t('restore:tooNewBody')}
        </Notice>
      ) : (
        <>
          <Panel title={t('restore:as')}>
            <Fields facts={facts} draft={draft} onChange={(part) => setDraft({ ...draft, ...part })} />
          </Panel>
          {/* Only while shown, because the plan is refreshed every two seconds. */}
          {isShown && <RestorePlan place={place} canSend={canSend} facts={facts} draft={draft} onStart={start} />}
        </>
      )}
    </>
  );
}

interface FieldsProps {
  readonly facts: BackupFacts;
  readonly draft: RestoreDraft;
  readonly onChange: (part: Partial<RestoreDraft>) => void;
}

function Fields({ facts, draft, onChange }: FieldsProps) {
  const { t } = useTranslation();
  const { config } = facts;
  const isOther = draft.name !== config.name;
  const where = describePlacement(t, facts);
  return (
    <div className="flex flex-col gap-4">
      <div className="grid gap-4 @xl:grid-cols-[1fr_11rem]">
        <TextField
          label={t('restore:name')}
          configKey={streamFields.name.wire}
          mono
          value={draft.name}
          disabled={!mayRename(facts)}
          hint={t(mayRename(facts) ? 'restore:nameHint' : 'restore:nameFixed')}
          onChange={(event) => {
            const name = event.target.value;
            onChange({ name, subjects: name === config.name ? 'kept' : 'own' });
          }}
        />
        <Select
          label={t('restore:replicas')}
          configKey={streamFields.replicas.wire}
          value={String(draft.replicas)}
          options={Array.from({ length: maxStreamReplicas }, (_, less) => ({
            value: String(less + 1),
            label: String(less + 1),
          }))}
          onValue={(value) => onChange({ replicas: Number(value) })}
        />
      </div>
      {isOther && config.subjects.length > 0 && (
        <RadioField
          label={t('restore:subjectsChoice')}
          configKey={streamFields.subjects.wire}
          value={draft.subjects}
          options={[
            { value: 'own', label: t('restore:own'), help: t('restore:ownHint') },
            { value: 'kept', label: t('restore:kept'), help: t('restore:keptHint') },
          ]}
          onValue={(subjects) => onChange({ subjects })}
        />
      )}
      {where !== null && (
        <CheckField
          label={t('restore:placement')}
          configKey={streamFields.placement.wire}
          hint={where}
          checked={draft.keepsPlacement}
          onChecked={(keepsPlacement) => onChange({ keepsPlacement })}
        />
      )}
    </div>
  );
}

function describePlacement(t: Translate, { config: { placement } }: BackupFacts): string | null {
  if (placement === null) return null;
  const { cluster, tags } = placement;
  return joinFacts([
    cluster === '' ? '' : t('restore:placementCluster', { cluster: literal(cluster) }),
    tags.length === 0 ? '' : t('restore:placementTags', { tags: formatList(tags.map(literal), 'comma') }),
  ]);
}

interface RestorePlanProps extends Omit<RestoreFormProps, 'isShown' | 'before'> {
  readonly draft: RestoreDraft;
}

/** The plan and the button that starts the restore. */
function RestorePlan({ place, canSend, facts, draft, onStart }: RestorePlanProps) {
  const { t } = useTranslation();
  const command = restoreCommand(facts, draft, place);
  const [typed, setTyped] = useState(nothingTyped);
  const answer = usePlan(command);
  return (
    <Panel title={t('restore:plan')} right={<PlanPlace target={targetOf(command)} />}>
      <div data-testid="restore-plan">
        <CommandPlan
          run={{ command, answer, typed, type: setTyped }}
          obstacle={canSend ? undefined : t('client:connection.refused')}
          reword={(text) => ({ ...text, changes: [...(text.changes ?? []), t('restore:stopHint')] })}
          onConfirm={onStart}
        />
      </div>
    </Panel>
  );
}
