/** Converting a stream, failing over to a mirror, and bringing its origin back. */
export default {
  open: {
    convert: 'Convert…',
    failOver: 'Fail over…',
    comeBack: 'Bring back the old origin…',
  },
  locked: 'An edit cannot change this. A conversion can, and keeps the messages.',
  failover: 'Failover',
  failOverTo: 'Fail over to {{name}}…',
  offer: 'If the origin will not be back soon, its mirror can take over. Conclave never does that automatically.',
  moreMirrors: 'More mirrors, listed under Flows between sites: {{more}}',
  loss: {
    none: 'The mirror is copying. A failover first closes the origin, and goes ahead only if the mirror has every message that a consumer needs.',
    unknown:
      'It is unknown what a failover would lose now. The origin may have stored messages that the mirror has not seen.',
    counted_one: 'A failover would now leave {{count}} message behind in the origin.',
    counted_other: 'A failover would now leave {{count}} messages behind in the origin.',
    atLeast_one:
      'A failover would now leave at least {{count}} message behind in the origin. It is unknown how many more.',
    atLeast_other:
      'A failover would now leave at least {{count}} messages behind in the origin. It is unknown how many more.',
  },
  underWay: {
    convert: '{{name}} is being converted.',
    failOver: 'The failover to {{name}} is under way.',
    comeBack: 'The old origin of {{name}} is being brought back.',
  },
  waiting: {
    convert: 'The conversion of {{name}} has stopped, and needs a decision.',
    failOver: 'The failover to {{name}} has stopped, and needs a decision.',
    comeBack: 'Bringing back the old origin of {{name}} has stopped, and needs a decision.',
  },
  closed: {
    title: 'This stream is closed to publishers.',
    body: 'A failover or a conversion has replaced its subjects. The earlier ones are in its metadata, under conclave.subjects.',
  },
  previous: {
    title: 'This is the previous copy of {{name}}.',
    body: 'A conversion has closed it, and nothing uses it. Delete it once your applications work with {{name}}.',
    delete: 'Delete the previous copy…',
    comparing: 'Comparing it with {{name}}…',
    same: '{{name}} has every message of this previous copy.',
    only_one: '{{count}} message is only in this previous copy. {{name}} no longer has it.',
    only_other: '{{count}} messages are only in this previous copy. {{name}} no longer has them.',
    unknown:
      'It is unknown whether {{name}} has these messages. Only the service can compare the two, and it has to reach both.',
  },
  tookOver: {
    title: 'This stream took over from {{from}} in a failover.',
    away: '{{from}} cannot be reached. When it is back, Conclave can recover the messages that only it holds.',
    open: '{{from}} is back, and takes writes too.',
    closed: '{{from}} is closed to publishers, and is not a mirror of this stream yet.',
  },
  needsService: {
    title: 'This needs the Conclave service.',
    body: 'Applications would be left waiting if this page were closed halfway, so only the service does it. Start it with the command conclave, and open the address that it prints.',
  },
  fields: {
    name: 'Name',
    destination: 'Account',
    subjects: 'Subjects',
    subjectsHint: 'The subjects that the origin listened on, separated by spaces.',
    until: 'What to do with the old origin',
  },
  retentions: {
    limits: 'Limits',
    interest: 'Interest',
    workqueue: 'Work queue',
  },
  until: {
    close: 'Only close it to publishers',
    recover: 'Close it, and recover the messages that only it holds',
    mirror: 'Close it, recover the messages, and make it a mirror',
  },
  start: {
    convert: 'Convert',
    failOver: 'Fail over',
    close: 'Close the old origin',
    recover: 'Close and recover',
    mirror: 'Recover and make it a mirror',
  },
  planning: 'Making the plan…',
  stale: 'The service is not responding. What is shown may be out of date.',
  openStream: 'Open {{to}}',
  plan: {
    paused: {
      once: 'Publishers are refused for an estimated {{time}} or less.',
      twice: 'Publishers are refused twice, each time for an estimated {{time}} or less.',
    },
    needs: 'Each new replica needs {{room}}. Check that the servers have it.',
    needsOf: 'Each new replica needs {{room}}, and the limits leave {{free}}. Check the disks.',
    keeps_one: 'Keeps the {{count}} message',
    keeps_other: 'Keeps all {{count}} messages',
    forgetsIds: 'The new stream may not recognise a repeated message ID.',
    upTo_one: 'At most {{count}} message is only in the old origin so far',
    upTo_other: 'At most {{count}} messages are only in the old origin so far',
    seenAt: 'The origin was last seen at {{time}}.',
    carried_one: '{{count}} consumer continues from its ack floor.',
    carried_other: '{{count}} consumers continue from their ack floors.',
    again: 'Messages that would now be delivered again: at most {{amount}}',
    againSince: 'What consumers have processed since the origin was last seen is delivered again.',
    originOpen: '{{from}} takes writes. It is closed first, and its consumers are paused.',
    originClosed: '{{from}} is closed to publishers.',
    mirror: 'A mirror copies the stream, and takes over after a comparison.',
    snapshot: 'A snapshot copies the closed stream, and takes over after a comparison.',
    twice: 'To keep the name, the stream is copied twice, by way of {{to}}.',
    previousStays: 'A closed copy stays until you delete it.',
    unacknowledged: 'Publishers that wait for no acknowledgement lose their messages meanwhile.',
    inSync: 'All replicas are in sync, and no mirror or source reads them',
    asTheyAre: 'Sequences, times and headers stay the same.',
    strands: 'Can leave messages behind',
    strandsNone: 'Leaves no needed message behind',
    promoted: 'The mirror becomes a stream of its own, on {{subjects}}.',
    follow: 'Applications must reach its servers, and consume under its name.',
  },
  obstacles: {
    busy: 'Another run on this stream is unfinished. See Runs.',
    noChange: 'Choose another name, account, storage or retention.',
    editable: 'This change needs no conversion. Make it with Edit or Scale.',
    badName:
      'A stream’s name cannot be empty, be longer than 255 bytes, or contain spaces, dots, wildcards or slashes.',
    notCopied:
      'A copy would not behave the same with these settings: {{names}}. Move its applications to a new stream instead.',
    notByMirror:
      'These servers can convert a stream only through a mirror, which would not behave the same ({{names}}). Upgrade them to nats-server 2.15.',
    idsTooYoung:
      'These servers can convert a stream only through a mirror, which forgets message IDs, so a repeated message would be stored twice. Stop the publishers for the length of the duplicate window, or upgrade to nats-server 2.15.',
    countersChange: 'A stream of counters must have Limits retention.',
    bucketChanges:
      'Clients expect a bucket to have this name and Limits retention. Change only its storage, replicas or account.',
    nameTaken:
      'A stream named {{names}} already exists there. If an earlier conversion has left it as its previous copy, delete it first.',
    subjectsTaken: 'These streams already listen on the same subjects there: {{names}}.',
    notAvailableThere: 'You are not an operator of that cluster.',
    tooOld: 'This needs nats-server 2.11 or newer on all servers, which can pause consumers.',
    needsNewer:
      'These servers cannot do this conversion safely. nats-server 2.15 can, and 2.12 can for a stream with Limits retention that stays in its account. Older servers can only move a file stream, under the same name, to another account or cluster.',
    targetOlder:
      'The servers there are of an older release line, and may not read this stream’s snapshot. Upgrade them first.',
    copies:
      'This stream is a mirror, whose position a copy would lose. Create another mirror of the same origin instead.',
    isCopied:
      'These mirrors or sources read {{from}}, and could skip or repeat messages once it is replaced: {{names}}. They must stop reading it first.',
    sealed: 'A sealed stream cannot be changed. Create a new stream with this one as its source.',
    isClosed: 'This stream is closed to publishers. Give it its subjects back first.',
    unsettled: 'A replica of this stream is missing or behind. Wait until all are in sync.',
    damaged: 'The replicas on {{names}} lack messages. Repair the stream first.',
    wouldDisplace:
      'While the consumers are paused, the present traffic could reach a limit of this stream and push out messages that they have not read. Raise its limits first, or stop its publishers.',
    tooManyConsumers: 'Conclave carries over at most {{amount}} consumers.',
    shortLived:
      'These short-lived consumers cannot be carried over, and their messages would go with them, so let them finish first: {{names}}.',
    noFloor:
      'The servers do not say where these consumers have started, so wait until each has acknowledged its first message: {{names}}.',
    notForQueue:
      'On a work queue, a consumer must deliver all messages, acknowledge each one, and share no subject with another. These do not: {{names}}.',
    outgrowsLimit:
      'In files, these messages take up to {{bytes}}, which is more than the stream’s max_bytes. Raise that limit first.',
    tooFewServers: 'There are too few servers for so many replicas. Responding there: {{amount}}.',
    noRoom: 'Each replica of the copy needs {{bytes}}, and the limits of the servers or of the account leave less.',
    notMirror: 'This stream is not a mirror.',
    mirrorTooOld: 'Promoting a mirror needs nats-server 2.12 or newer on all servers of its domain.',
    notPlainFailover:
      'Conclave fails over only between plain streams with Limits retention, which these are not ({{names}}). To promote the mirror by hand, edit it with the nats CLI: remove its mirror, and give it subjects.',
    mirrorLacks:
      'This mirror keeps less than {{from}}, and may lack messages that a consumer has yet to process. Fail over to a mirror with the origin’s limits, let the consumers catch up if the origin responds, or promote this one by hand with the nats CLI.',
    partialMirror: 'This mirror filters or transforms subjects, so it cannot stand in for its origin.',
    needsSubjects: 'Conclave does not know the origin’s subjects. Enter them below.',
    badSubjects: 'These are not valid subjects: {{names}}.',
    notPromoted: 'This stream has no old origin to bring back.',
    originGone: 'The old origin no longer exists, or is a mirror already.',
    onlyClose:
      'Messages published to {{to}} again would not mean the same ({{names}}). Only close the old origin, and copy what you need from it by hand.',
    cannotMirror:
      'Conclave can make the old origin a mirror only within one account, and only of a stream with Limits retention.',
  },
  notes: {
    failedAgain:
      'Messages that a consumer has given up are delivered again, even those that were sent again since. Delete any that must not come. There are at most {{amount}}.',
    becomesQueue:
      'As a work queue, the stream drops the messages up to each consumer’s ack floor, including those that the consumer gave up.',
    queueKeeps:
      'With Limits retention, acknowledged messages stay until a limit removes them. Check that the stream has one.',
    inMemory: 'In memory, the messages are lost if all of the stream’s servers are down at once.',
    noMirror: 'A mirror would pause publishers for less time, but would not behave the same ({{names}}).',
    temporaryName:
      'While {{to}} takes the writes, clients that name the stream cannot read it or publish to it by that name.',
    newName: 'Applications must use the new name. The subjects stay the same.',
    newPlace: 'Applications must connect to the new account, domain or cluster. Conclave cannot move them.',
    policyChanges:
      'These consumers get the deliver policy by_start_sequence, so an application that creates them at its start gets an error: {{names}}.',
    restarts:
      'Clients of {{names}} may need a restart: some stop when their consumer is replaced, such as Consume in nats.go.',
    originClosed:
      '{{from}} responds. Its consumers are paused and it is closed to publishers before the mirror takes over.',
    originAway:
      'Conclave cannot close {{from}}. If it is still running, or comes back, it takes writes too. Conclave then raises an incident, and can recover the messages that only it holds.',
    originUnknown:
      'Conclave has never seen the origin. It cannot close it, carry over its consumers, or notice its return.',
    consumersStay: 'These consumers already exist on the mirror, and stay as they are: {{names}}.',
    ownLimits: 'The mirror keeps its own settings, of which these differ from the origin’s: {{names}}.',
    appended:
      'Messages that {{to}} lacks are published to it with new sequences and times. Its consumers get them even if the old origin’s consumers have processed them.',
    originDeleted:
      'A stream cannot become a mirror, so {{from}} is then compared with {{to}}, deleted and created again. To return to it, fail over once more.',
    originConsumers: 'These consumers exist only on {{from}}, and are deleted with it: {{names}}.',
  },
  states: {
    running: 'Under way',
    takingBack: 'Being cancelled',
    interrupted: 'Paused by a restart of the service',
    stopped: 'Stopped by a problem',
    done: 'Finished',
    takenBack: 'Cancelled and undone',
    abandoned: 'Given up',
  },
  where: {
    inOld: 'All messages are in {{from}}, which takes writes.',
    closed: 'All messages are in {{from}}. It is being closed, or is closed, so publishers are refused.',
    switching: 'All messages are in {{to}}, which is not open yet, so publishers are refused.',
    switched: 'All messages are in {{to}}, which takes writes. {{from}} is closed.',
    converted:
      'All messages are in {{to}}, which takes writes. {{from}} is its closed previous copy. Delete that once your applications work.',
    inNew: 'All messages are in {{to}}, which takes writes.',
    promoting: '{{to}} is being promoted, and does not take writes yet.',
    promoted: '{{to}} takes writes. Messages that it had not mirrored are only in {{from}}.',
    caughtUp: '{{to}} takes writes. It had caught up with {{from}}, which is closed.',
    twoOrigins: '{{from}} may still take writes, and may hold messages that {{to}} lacks.',
    stranded: '{{from}} is closed, and may hold messages that {{to}} lacks.',
    recovered: '{{to}} has the messages that only {{from}} held. {{from}} is closed.',
    mirrored: 'All messages are in {{to}}, and {{from}} is its mirror.',
  },
  steps: {
    mirror: 'Copy {{from}} to {{to}} with a mirror',
    snapshot: 'Restore a snapshot of {{from}} as {{to}}',
    verify: 'Compare the copy, message by message',
    pause: 'Pause the consumers of {{from}}',
    close: 'Close {{from}} to publishers',
    detach: 'Stop {{to}} from mirroring',
    open: 'Switch publishers to {{to}}',
    place: 'Create the consumers at their positions',
    resume: 'Resume the consumers',
    recover: 'Recover the messages that only {{from}} holds',
    delete: 'Delete the closed {{from}}',
    keep: 'Keep the closed {{from}} as the previous copy',
    mirrorAgain: 'Create {{from}} as a mirror of {{to}}',
  },
  control: {
    resume: 'Resume',
    takeBack: 'Cancel and undo',
    return: 'Return to the old settings',
    planAnew: 'Plan again',
    abandon: 'Give up…',
  },
  abandon: {
    title: 'Give up, and leave everything as it is?',
    body: 'Conclave deletes nothing, but forgets the consumers’ positions and cannot resume. A closed stream stays closed, and paused consumers stay paused, until you change them by hand.',
    confirm: 'Give up',
  },
  tally: {
    verified: 'Copies that were compared with their originals: {{amount}}',
    pauses: 'Publishers were refused for {{times}}.',
    redelivered: 'Messages after the consumers’ known ack floors, which are delivered again: at most {{amount}}',
    noneAgain: 'No acknowledgement was outstanding when the consumers were carried over.',
    define:
      'If Terraform, NACK or an application defines this stream, change that definition before it is next applied. It may otherwise delete the stream.',
    restart: 'Check that each consumer’s application is receiving again, and restart it if not.',
    recovered: 'Messages that were recovered: {{amount}}',
    inBoth: 'Messages that both streams had stored: {{amount}}',
    superseded: 'Messages that were left out, because their subject has a newer one: {{amount}}',
  },
  notConvertible: 'Cannot be converted yet',
} as const;
