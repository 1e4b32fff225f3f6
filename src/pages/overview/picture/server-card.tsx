import { clsx } from 'clsx';
import type { ServerLag } from '#domain/cluster/lag/server-lag.ts';
import type { PlacedServer } from '#domain/cluster/meta/places.ts';
import type { MetaPeer, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { useFlows } from '#state/flows.tsx';
import { useLevel } from '#state/sign-in/use-level.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { Mark } from '#ui/mark.tsx';
import { toneText } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { ReplicaSquares } from '#widgets/cluster-picture/replica-squares.tsx';
import { holdingsText, lagLine, roleLine, type PictureLine } from '#widgets/cluster-picture/server-texts.ts';
import { squaresOf } from '#widgets/cluster-picture/squares.ts';
import { Crown } from '#widgets/crown.tsx';
import { serverAttributes } from '#widgets/data-attributes.ts';
import { Name } from '#widgets/name.tsx';
import { isUnremarkable, peerMark, PresenceLabel, presenceTextClass } from '#widgets/presence.tsx';
import { provenanceLabel } from '#widgets/provenance.ts';
import { ActionsPopover } from './actions-popover.tsx';

/** What is the same for all cards of a picture. */
export interface CardStyle {
  readonly perSquare: number;
  /** Each card has two lines and is a single link: there are many servers, or these are leaf nodes beside a hub. */
  readonly isCompact: boolean;
  /** A compact card has its second line only if something is wrong. */
  readonly isDense: boolean;
  readonly hasMetas: boolean;
}

interface ServerCardProps {
  readonly placed: PlacedServer & { readonly server: ServerModel };
  readonly lag: ServerLag | undefined;
  readonly style: CardStyle;
}

const card = 'min-w-0 flex-1 rounded-panel border bg-panel';
const link = 'flex min-h-6 items-center hover:underline';
const inkOf = ({ tone }: PictureLine) => (tone === null ? 'text-text-2' : toneText[tone]);

function frameOf({ presence, metaRole }: ServerModel): string {
  if (isNotResponding(presence)) return 'hatched border-dashed border-warn';
  return metaRole === 'leader' ? 'border-line-strong' : 'border-line';
}

/** One server: its state, its role in the meta group, what it holds, and its worst lag. */
export function ServerCard({ placed, lag, style }: ServerCardProps) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const { ServerActions } = useFlows();
  const hasActions = useLevel() !== 'account';
  const { server } = placed;
  const { name, presence, totalsAt } = server;
  const role = roleLine(t, placed, style.hasMetas);
  const holdings = holdingsText(t, server);
  const worst = lag && lagLine(t, lag);
  const source = totalsAt === null ? undefined : provenanceLabel(t, { by: name, at: totalsAt });
  return (
    <div
      data-testid="server-row"
      {...serverAttributes(server)}
      className={clsx(card, 'flex flex-col px-2.5 py-1 text-balance', frameOf(server))}
    >
      <div className="flex min-h-7 items-center gap-2">
        <Mark tone={server.mark} label={t(`model:mark.${server.mark}`)} />
        <a href={paths.server(key, name)} className={clsx(link, 'min-w-6 flex-1 gap-2')}>
          <Name text={name} among="server" className="type-strong" />
        </a>
        {hasActions && ServerActions !== undefined && (
          <ActionsPopover label={t('overview:picture.actionsOn', { server: literal(name) })}>
            <ServerActions server={server} />
          </ActionsPopover>
        )}
      </div>
      <p className="type-small flex items-center gap-1.5 wrap-anywhere">
        {server.metaRole === 'leader' && <Crown />}
        {isUnremarkable(presence) ? (
          role && <span className={inkOf(role)}>{role.text}</span>
        ) : (
          <span className={presenceTextClass(presence)}>
            <PresenceLabel presence={presence} />
          </span>
        )}
      </p>
      {holdings !== null && (
        <a
          href={paths.placement(key)}
          title={source}
          className="mt-2 flex flex-1 flex-col justify-between hover:underline"
        >
          <ReplicaSquares squares={squaresOf(server, lag, style.perSquare)} />
          <span className="type-small py-1 text-text-2">{holdings}</span>
        </a>
      )}
      {worst ? (
        <a
          href={paths.lag(key, { filter: name })}
          data-testid="worst-lag"
          data-messages-behind={lag.worst?.messages ?? (lag.unknown > 0 ? '' : 0)}
          className={clsx(link, 'type-small border-t border-line', inkOf(worst))}
        >
          {worst.text}
        </a>
      ) : (
        <span className="min-h-6" />
      )}
    </div>
  );
}

/** The same in two lines. The second says what is wrong, or else what the server holds. */
export function CompactServerCard({ placed, lag, style }: ServerCardProps) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const { server } = placed;
  const { name, presence } = server;
  const lines = [lag && lagLine(t, lag), roleLine(t, placed, style.hasMetas)];
  const trouble = lines.find((line) => line?.tone);
  return (
    <a
      href={paths.server(key, name)}
      data-testid="server-row"
      {...serverAttributes(server)}
      className={clsx(card, 'px-1.5 py-0.5 hover:bg-raised', frameOf(server))}
    >
      <span className="flex items-center gap-1.5">
        <Mark tone={server.mark} size={10} label={t(`model:mark.${server.mark}`)} />
        <Name text={name} among="server" className="type-small flex-1 font-medium" />
        {server.metaRole === 'leader' && <Crown />}
      </span>
      <span className="type-small block wrap-anywhere">
        {isUnremarkable(presence) ? (
          <span className={trouble ? inkOf(trouble) : 'text-text-2'}>
            {trouble?.text ?? (!style.isDense && holdingsText(t, server))}
          </span>
        ) : (
          <span className={presenceTextClass(presence)}>
            <PresenceLabel presence={presence} />
          </span>
        )}
      </span>
    </a>
  );
}

/** A peer that counts for the quorum, although no server is known under its id. */
export function PeerCard({ peer }: { readonly peer: MetaPeer }) {
  const { t } = useTranslation();
  const key = useClusterKey();
  return (
    <a href={paths.meta(key)} className={clsx(card, 'hatched border-dashed border-warn px-2.5 py-1 hover:bg-raised')}>
      <span className="flex min-h-7 items-center gap-2">
        <Mark tone={peerMark(peer)} />
        <Name text={peer.server ?? t('meta:nameless', { peer: peer.peer ?? '?' })} className="type-strong" />
      </span>
      <span className="type-small text-warn-ink">{t('meta:ghost')}</span>
    </a>
  );
}
