import { RefreshCw, Unplug } from 'lucide-react';
import { isLeafNode, type Client } from '#domain/cluster/model/client-list.ts';
import { IconButton } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useOpenCommand } from './open-command.ts';

const icons = { clientNudge: RefreshCw, clientClose: Unplug };

/** Actions for an open connection. */
export function ClientActions({ client }: { readonly client: Client }) {
  const { t } = useTranslation();
  const open = useOpenCommand();
  const { server, cid } = client;
  const kinds = isLeafNode(client) ? (['clientClose'] as const) : (['clientNudge', 'clientClose'] as const);
  return (
    <span className="flex justify-end pointer-coarse:[&>button]:size-7">
      {kinds.map((kind) => {
        const Icon = icons[kind];
        return (
          <IconButton
            key={kind}
            label={t(`actions:button.${kind}`)}
            className="focus-visible:focus-ring-inset"
            onClick={() =>
              open({ command: { kind, server, cid }, name: client.name ?? `#${String(cid)}`, targets: [] })
            }
          >
            <Icon size={14} aria-hidden />
          </IconButton>
        );
      })}
    </span>
  );
}
