import type { ReactNode } from 'react';
import { useClusterLabel } from '#state/service/served-cluster.ts';
import { Name } from '#widgets/name.tsx';
import { Banners } from './banners.tsx';
import { Content } from './content.tsx';
import { Freshness } from './freshness.tsx';
import { RespondingServers } from './responding-servers.tsx';
import { useTabStatus } from './tab-status.ts';

/** A shell for the same screens without navigation or controls. */
export function PlainShell({
  head,
}: {
  /** Wall display: shown below a header with the cluster name. Everything is then scaled by 1.5. */
  readonly head?: ReactNode;
}) {
  const isWall = head !== undefined;
  const name = useClusterLabel();
  useTabStatus();
  return (
    <div className={isWall ? 'wall flex flex-col' : 'flex h-dvh flex-col'}>
      {isWall && (
        <header className="flex h-12 shrink-0 items-center gap-4 border-b border-line px-5">
          <p className="type-title flex min-w-0">{name !== null && <Name text={name} among="cluster" />}</p>
          <div className="ml-auto flex items-center gap-4">
            <Freshness />
            <RespondingServers />
          </div>
        </header>
      )}
      {head}
      <Banners controls={false} />
      <main
        id="content"
        tabIndex={0}
        className="relative min-h-0 flex-1 overflow-y-auto focus-visible:focus-ring-inset"
      >
        <Content />
      </main>
      {!isWall && (
        <footer className="flex shrink-0 items-center justify-between gap-4 border-t border-line px-3 py-1">
          <Freshness />
          <RespondingServers />
        </footer>
      )}
    </div>
  );
}
