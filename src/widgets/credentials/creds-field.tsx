import { useRef, useState, type ClipboardEvent, type DragEvent } from 'react';
import {
  maxCredentialsLength,
  readCredentials,
  type CredentialsFault,
  type ParsedCredentials,
} from '#domain/session/access/read-credentials.ts';
import { userClaims, userKeys } from '#domain/session/access/user-keys.ts';
import { unicodeText } from '#lib/unicode-text.ts';
import { formatBytes, unknownText } from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { TextField } from '#ui/field.tsx';
import { Message } from '#ui/message.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';

/**
 * Accepts a pasted, dropped or chosen credentials file. It is read locally and never uploaded; only its user and
 * account are shown.
 */
export function CredsField({ value, onValue }: { readonly value: string; readonly onValue: (text: string) => void }) {
  const { t } = useTranslation();
  const file = useRef<HTMLInputElement>(null);
  /** The error for input that was rejected outright. */
  const [refused, setRefused] = useState<CredentialsFault | null>(null);
  const refuse = (kind: 'tooLong' | 'unreadable' | 'notUnicode') => {
    setRefused({ kind });
    onValue('');
  };
  const take = (text: string) => {
    setRefused(null);
    onValue(text);
  };
  const open = async (chosen: File) => {
    if (chosen.size > maxCredentialsLength) refuse('tooLong');
    else
      await chosen.arrayBuffer().then(
        (bytes) => {
          const text = unicodeText(new Uint8Array(bytes));
          if (text === null) refuse('notUnicode');
          else take(text);
        },
        () => refuse('unreadable'),
      );
  };
  const read = value.trim() === '' ? null : readCredentials(value);
  const owner = read?.ok === true ? describeOwner(t, read.value) : null;
  const fault = refused ?? (read?.ok === false ? read.error : null);
  return (
    <div
      onDragOver={(event: DragEvent) => event.preventDefault()}
      onDrop={(event: DragEvent) => {
        event.preventDefault();
        const [chosen] = event.dataTransfer.files;
        if (chosen === undefined) take(event.dataTransfer.getData('text'));
        else void open(chosen);
      }}
    >
      <TextField
        label={t('connect:creds')}
        type="password"
        mono
        required
        value={value}
        onPaste={(event: ClipboardEvent) => {
          if (event.clipboardData.getData('text').length <= maxCredentialsLength) return;
          event.preventDefault();
          refuse('tooLong');
        }}
        onChange={({ target }) => take(target.value)}
        error={fault === null ? undefined : describeCredsFault(t, fault)}
        hint={
          <Message
            id="connect:credsHint"
            values={{ limit: formatBytes(maxCredentialsLength) }}
            elements={{
              button: (
                <button type="button" className="text-accent hover:underline" onClick={() => file.current?.click()}>
                  {t('connect:credsChoose')}
                </button>
              ),
            }}
          />
        }
      />
      {owner !== null && (
        <p role="status" className="type-small pt-1 wrap-anywhere text-text-2">
          {owner}
        </p>
      )}
      <input
        ref={file}
        type="file"
        hidden
        aria-label={t('connect:credsFile')}
        onChange={({ target }) => {
          const [chosen] = target.files ?? [];
          if (chosen !== undefined) void open(chosen);
          target.value = '';
        }}
      />
    </div>
  );
}

/** Returns `null` if the JWT does not identify the user. */
function describeOwner(t: Translate, login: ParsedCredentials): string | null {
  switch (login.kind) {
    case 'password':
      return t('connect:credsOf.user', { user: shorten(literal(login.user), 60) });
    case 'creds':
    case 'jwt': {
      const claims = userClaims(login.kind === 'jwt' ? login.jwt : (userKeys(login.text).jwt ?? ''));
      if (claims === null) return null;
      return t('connect:credsOf.account', {
        user: shorten(literal(claims.user), 60),
        account: shorten(literal(claims.account ?? unknownText), 60),
      });
    }
    case 'nkey':
    case 'token':
      return t(`connect:credsOf.${login.kind}`);
  }
}

function describeCredsFault(t: Translate, fault: CredentialsFault): string {
  return t(`connect:credsFault.${fault.kind}`, {
    limit: formatBytes(maxCredentialsLength),
    place: fault.kind === 'elsewhere' ? shorten(literal(fault.place), 200) : '',
  });
}
