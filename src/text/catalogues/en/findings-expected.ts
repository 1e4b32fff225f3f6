/** The texts of findings: see `describeFinding`. Each line of `steps` is a step. */
export default {
  streamDeleted: {
    title_one: '{{subject}} was deleted',
    title_other: '{{subject}} are missing',
    evidence:
      '{{first}} is an expected asset. It was deleted at {{time}}. Client: {{client}}. User: {{user}}. Address: {{address}}. Consumers also missing: {{consumers}}.',
    risk: 'Messages sent to it are not stored, and its consumers receive nothing.',
    steps:
      'Ask whoever runs that client whether the deletion was intended.\nIf it was not, restore a backup, or choose Create again on the Expected assets page. Without a backup the stream comes back empty.\nCreate its consumers again on the same page.\nIf it was intended, drop the stream from the list.',
    avoid: 'Do not create it again if you mean to restore a backup: a restore needs the name to be free.',
  },
  streamMissing: {
    title_one: '{{subject}} is missing',
    title_other: '{{subject}} are missing',
    evidence:
      '{{first}} is an expected asset, and no server has had it since {{time}} at the latest. No client is known to have deleted it. Consumers also missing: {{consumers}}.',
    risk: 'Messages sent to it are not stored, and its consumers receive nothing.',
    steps:
      'Check on the Activity page whether it was deleted, or whether a server restarted without its data.\nIf it is still needed, restore a backup, or choose Create again on the Expected assets page. Without a backup the stream comes back empty.\nCreate its consumers again on the same page.\nIf it is no longer needed, drop the stream from the list.',
    avoid: 'Do not create it again if you mean to restore a backup: a restore needs the name to be free.',
  },
  consumerDeleted: {
    title_one: '{{subject}} was deleted',
    title_other: '{{subject}} are missing',
    evidence:
      '{{first}} is an expected asset. It was deleted at {{time}}. Client: {{client}}. User: {{user}}. Address: {{address}}.',
    risk: 'Its clients receive nothing. Messages may leave the stream before they are processed.',
    steps:
      'Ask whoever runs that client whether the deletion was intended.\nIf it was not, choose Create again on the Expected assets page, which shows where the consumer will start.\nIf it was intended, drop the consumer from the list.',
    avoid: 'Do not create it by hand with the deliver policy New: that skips every message it has not processed.',
  },
  consumerMissing: {
    title_one: '{{subject}} is missing',
    title_other: '{{subject}} are missing',
    evidence:
      '{{first}} is an expected asset, and no server has had it since {{time}} at the latest. No client is known to have deleted it.',
    risk: 'Its clients receive nothing. Messages may leave the stream before they are processed.',
    steps:
      'Check on the Activity page whether it was deleted. Servers also delete a consumer that reaches its inactive threshold.\nIf it is still needed, choose Create again on the Expected assets page, which shows where the consumer will start.\nIf it is no longer needed, drop the consumer from the list.',
    avoid: 'Do not create it by hand with the deliver policy New: that skips every message it has not processed.',
  },
  assetDiffers: {
    title_one: '{{subject}} is set differently than expected',
    title_other: '{{subject}} are set differently than expected',
    evidence: 'Saved and current settings of {{first}}: {{changes}}.',
    risk: 'Applications may rely on the saved settings, and Create again would use them.',
    steps:
      'Compare the settings on the Expected assets page, and look up who changed them on the Activity page.\nIf the change was intended, update the entry. Otherwise edit the stream or consumer.',
    avoid: 'Do not lower a limit again without checking the stream: the messages above it are deleted at once.',
  },
} as const;
