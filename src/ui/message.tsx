import { Fragment, type ReactNode } from 'react';
import { useTranslation, type MessageKey, type MessageValues } from './translate.ts';

interface MessageProps {
  readonly id: MessageKey;
  readonly values?: MessageValues;
  /** Placeholders that are filled with elements, such as a link or a name. */
  readonly elements: Readonly<Record<string, ReactNode>>;
}

/** A private-use character: `literal` escapes these in every name that comes from a cluster. */
const marker = '\ue000';

/** A whole message with elements in it, so that each language decides where they stand. */
export function Message({ id, values, elements }: MessageProps) {
  const { t } = useTranslation();
  const markers = Object.fromEntries(Object.keys(elements).map((name) => [name, `${marker}${name}${marker}`]));
  return t(id, { ...values, ...markers })
    .split(marker)
    .map((part, index) => <Fragment key={index}>{index % 2 === 0 ? part : (elements[part] ?? part)}</Fragment>);
}
