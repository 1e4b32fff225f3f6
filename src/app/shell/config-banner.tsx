import { faultsThatMayHideAudit } from '#domain/session/installation/config.ts';
import type { ConfigFault } from '#domain/session/installation/config-fault.ts';
import { useInstallation } from '#state/installation.ts';
import { literal } from '#text/literal.ts';
import { joinSentences } from '#text/locale.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { ManualLink } from '#widgets/manual-link.tsx';
import { Banner } from './banner.tsx';

/** Maximum number of errors shown at once. The rest appear once these are fixed and the file is read again. */
const maxFaultsShown = 3;

/** Shows errors in `config.json`: the field, its expected form and the consequence. */
export function ConfigBanner() {
  const { t } = useTranslation();
  const reading = useInstallation();
  const hiding = faultsThatMayHideAudit(reading);
  const describeFaults = (faults: readonly ConfigFault[]) =>
    faults.slice(0, maxFaultsShown).map((fault) => describeConfigFault(t, fault));
  const manual = <ManualLink section="config" />;
  if (hiding.length > 0) {
    return (
      <Banner
        tone="warn"
        title={t('config:locked')}
        body={joinSentences([...describeFaults(hiding), t('config:lockedBody')])}
        action={manual}
      />
    );
  }
  if (reading.faults.length === 0) return null;
  return (
    <Banner
      tone="unknown"
      title={t('config:unknownFields')}
      body={joinSentences(describeFaults(reading.faults))}
      action={manual}
    />
  );
}

function describeConfigFault(t: Translate, fault: ConfigFault): string {
  switch (fault.kind) {
    case 'wrong':
    case 'missing': {
      const found = t(`config:${fault.kind}`, { field: literal(fault.field) });
      return joinSentences([found, t(`config:form.${fault.part}`)]);
    }
    case 'unknown':
    case 'maybeAudit':
      return t(`config:${fault.kind}`, { field: literal(fault.field) });
    case 'status':
      return t('config:status', { status: String(fault.status) });
    case 'comment':
    case 'trailingComma':
      return t(`config:${fault.kind}`, { line: String(fault.line) });
    case 'noJson':
      return t('config:noJson', { detail: literal(fault.detail) });
    case 'unreachable':
    case 'late':
    case 'page':
    case 'empty':
    case 'notUnicode':
    case 'noObject':
      return t(`config:${fault.kind}`);
  }
}
