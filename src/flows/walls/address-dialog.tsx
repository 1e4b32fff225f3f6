import { Download } from 'lucide-react';
import { shellArgument } from '#domain/base/shell.ts';
import { wallAddress, wallCodeLifetime, type ChangedWall } from '#domain/session/access/walls.ts';
import { wallChanges } from '#state/service/use-walls.ts';
import { literal } from '#text/literal.ts';
import { currentLanguage } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { CodeBlock } from '#ui/code-block.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { savedName, saveFile } from '#ui/save-file.ts';
import { useTranslation } from '#ui/translate.ts';
import { LoopbackNotice } from './loopback-notice.tsx';
import { tokenFile } from './token-file.ts';
import { useWallChange } from './use-wall-change.tsx';

/** A wall's address and its token file. Without a code, the address is for a browser that has opened the wall before. */
export function AddressDialog({ wall, code, onClose }: ChangedWall & { readonly onClose: () => void }) {
  const { t } = useTranslation();
  const { run, busy, failure } = useWallChange();
  const { id, query, document } = wall;
  if (document === null) return null;
  const name = literal(wall.name);
  const address = wallAddress(document, id, query, code);
  const fileName = `conclave-wall-${id}.html`;
  const download = async () => {
    const issued = await run(wallChanges.newToken(id));
    if (issued === null) return;
    const content = tokenFile({
      address: wallAddress(document, id, query, issued.code),
      language: currentLanguage(),
      title: t('walls:tokenFile.title'),
      lines: [name, t('walls:tokenFile.waiting', { host: new URL(document).host })],
    });
    saveFile(new Blob([content], { type: 'text/html' }), fileName);
  };
  const labels = { copy: t('ui:copy'), copied: t('ui:copied') };
  return (
    <Dialog
      title={t('walls:address.title', { name })}
      place="wide"
      holdsText
      closeLabel={t('ui:close')}
      onClose={onClose}
      actions={<Button onClick={onClose}>{t('walls:address.done')}</Button>}
    >
      <div className="flex flex-col gap-3" data-testid="wall-address">
        <p>
          {code === null
            ? t('walls:address.changed')
            : t('walls:address.once', { days: wallCodeLifetime / (24 * 3_600_000) })}
        </p>
        <CodeBlock text={address} label={t('walls:address.label')} {...labels} />
        <LoopbackNotice address={address} />
        <h3 className="type-section mt-2">{t('walls:kiosk.title')}</h3>
        <p className="text-text-2">{t('walls:kiosk.body')}</p>
        {failure}
        <div className="flex flex-wrap items-center gap-2">
          <Button refused={busy} onClick={() => void download()}>
            <Download size={14} aria-hidden />
            {t('walls:kiosk.download')}
          </Button>
          <span className="type-small text-text-3">{t('walls:kiosk.secret')}</span>
        </div>
        <CodeBlock
          text={`chromium --kiosk ~/${shellArgument(savedName(fileName))}`}
          label={t('walls:kiosk.command')}
          {...labels}
        />
      </div>
    </Dialog>
  );
}
