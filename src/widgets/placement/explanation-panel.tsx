import type { ReactNode } from 'react';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import type { PlacementCell } from '#domain/cluster/placement/cell.ts';
import type { PlacementContext } from '#domain/cluster/placement/constraints.ts';
import type { PlacementExplanation } from '#domain/cluster/placement/explain.ts';
import { unknownText } from '#text/format.ts';
import { KeyValues, type KeyValue } from '#ui/key-values.tsx';
import { Message } from '#ui/message.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { Name } from '#widgets/name.tsx';
import { ContactIndicator, RaftLogIndicator, StreamDataIndicator } from '#widgets/replica-status.tsx';
import { describePlacementCell } from './explanation-text.ts';

export interface ExplanationPanelProps {
  readonly explanation: PlacementExplanation;
  /** Set if the replica belongs to a consumer; `null` for the stream's. */
  readonly consumer: { readonly model: ConsumerModel; readonly cell: PlacementCell | null } | null;
  readonly context: PlacementContext;
  readonly streamHref: string;
  readonly serverHref: string;
  /** Controls for this cell, such as actions and the failure impact link. */
  readonly children?: ReactNode;
}

/** Explains one cell: the replica's three statuses, and why there is or is not a replica on this server. */
export function ExplanationPanel(props: ExplanationPanelProps) {
  const { explanation, consumer, context, streamHref, serverHref, children } = props;
  const { t } = useTranslation();
  const { row, server } = explanation;
  const cell = consumer === null ? explanation.cell : consumer.cell;
  const state = cell?.state ?? 'empty';
  const sentences =
    consumer === null
      ? describePlacementCell(t, explanation, context)
      : [t(cell === null ? 'placement:why.consumerNot' : 'placement:why.consumer')];
  return (
    <Panel
      padding="none"
      title={
        <span className="font-normal text-text-3">
          <Message
            id="placement:cell"
            elements={{
              name: <TitleLink href={streamHref} name={consumer?.model.name ?? row.stream.name} />,
              server: <TitleLink href={serverHref} name={server} />,
            }}
          />
        </span>
      }
    >
      <div
        data-testid="placement-explanation"
        data-stream={row.stream.name}
        data-server={server}
        data-state={state}
        className="flex flex-col"
      >
        <div className="p-3">
          <KeyValues
            items={[{ label: t('placement:replica'), value: t(`placement:state.${state}`) }, ...statusItems(t, cell)]}
          />
        </div>
        <div className="flex flex-col gap-1.5 border-t border-line p-3 text-text-2">
          {sentences.map((sentence) => (
            <p key={sentence} className="break-words">
              {sentence}
            </p>
          ))}
          <p className="type-small text-text-3">{t('placement:why.computed')}</p>
        </div>
        {children !== undefined && <div className="flex flex-wrap gap-2 border-t border-line p-3">{children}</div>}
      </div>
    </Panel>
  );
}

function TitleLink({ href, name }: { readonly href: string; readonly name: string }) {
  return (
    <a href={href} className="font-medium text-text hover:underline">
      <Name text={name} />
    </a>
  );
}

function statusItems(t: Translate, cell: PlacementCell | null): readonly KeyValue[] {
  const replica = cell?.replica ?? null;
  if (replica === null) return [];
  return [
    { label: t('placement:contact'), value: <ContactIndicator status={replica.contact} presence={replica.presence} /> },
    { label: t('placement:log'), value: <RaftLogIndicator status={replica.log} /> },
    ...(replica.state === null
      ? []
      : [{ label: t('placement:store'), value: <StreamDataIndicator replica={replica} /> }]),
    { label: t('placement:asOf'), value: replica.asOf === null ? unknownText : <Age at={replica.asOf} ago /> },
  ];
}
