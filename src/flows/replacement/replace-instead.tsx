import type { ServerName } from '#domain/base/ids.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { useServers } from '#state/cluster/use-rows.ts';
import { ReplaceLink } from './replace-link.tsx';

/** The way on after the removal of a stream's peer was refused, if its server is down. */
export function ReplaceInstead({ server }: { readonly server: ServerName }) {
  const presence = useServers().rows.find(({ name }) => name === server)?.presence;
  return (
    presence &&
    isNotResponding(presence) && (
      <div className="empty:hidden">
        <ReplaceLink server={server} />
      </div>
    )
  );
}
