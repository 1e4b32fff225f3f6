import { X } from 'lucide-react';
import { useState } from 'react';
import { forgetUrl, rememberedUrls } from '#state/stored/remembered-urls.ts';
import { Button, IconButton } from '#ui/button.tsx';
import { NameScope } from '#ui/names/name-scope.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';

export interface KnownServer {
  readonly name: string;
  readonly urls: readonly string[];
}

export interface KnownUrlsProps {
  /** From this installation's `config.json`. */
  readonly servers: readonly KnownServer[];
  readonly onUse: (urls: readonly string[]) => void;
}

const urlNames = { other: (url: string) => url };

/** Offers configured and remembered URLs. */
export function KnownUrls({ servers, onUse }: KnownUrlsProps) {
  const { t } = useTranslation();
  const [own, setOwn] = useState(rememberedUrls);
  if (servers.length === 0 && own.length === 0) return null;
  return (
    <div className="flex flex-col gap-1">
      <p className="type-label text-text-3">{t('connect:known')}</p>
      <NameScope rows={own} names={urlNames}>
        <ul className="flex flex-wrap gap-1.5">
          {servers.map((server) => (
            <li key={server.name}>
              <Button size="small" onClick={() => onUse(server.urls)}>
                {server.name}
              </Button>
            </li>
          ))}
          {own.map((url) => (
            <li key={url} className="flex max-w-full items-center">
              <Button size="small" className="type-mono min-w-0 shrink" onClick={() => onUse([url])}>
                <Name text={url} among="other" />{' '}
              </Button>
              <IconButton
                label={t('connect:forget', { url })}
                onClick={() => {
                  forgetUrl(url);
                  setOwn(rememberedUrls());
                }}
              >
                <X size={13} aria-hidden />
              </IconButton>
            </li>
          ))}
        </ul>
      </NameScope>
    </div>
  );
}
