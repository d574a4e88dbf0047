// English texts. What the gateway says in words of its own is shown as it is.
import { count, lostTotal, minute, span } from './figures.js';

/** A pause that ends this far away has no end. */
const FOREVER_MILLIS = 365 * 24 * 3_600_000;
const some = (number, one, many) => (number === 1 ? `1 ${one}` : `${count(number)} ${many}`);
const list = names => (names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`);

export const en = {
  skip: 'Skip to content',
  places: { overview: 'Overview', stations: 'Stations', groups: 'Groups', letters: 'Dead letters', cluster: 'Cluster' },
  navigation: 'Main navigation',
  account: user => `Logged in as ${user}`,
  signOut: 'Log out',
  rest: 'For message search, ordering, schemas and users, open the desktop console:',
  lost: at => `The gateway is not responding. Showing data from ${at}.`,
  lostNow: 'The gateway is not responding. Retrying…',
  unknownPage: 'Page not found.',
  unknownPageText: 'Check the URL.',
  consoleOnly: 'This page is available only in the desktop console.',
  missing: names => `No response from ${names}. Figures may be incomplete.`,
  outdated: why => `Showing the last known data. ${why}`,
  toOverview: 'Go to overview',
  loading: 'Loading…',
  close: 'Close',
  cancel: 'Cancel',
  look: 'View',
  all: 'Show all',
  more: number => `Show ${count(number)} more`,
  undo: 'Undo',
  undone: 'Undone.',
  failed: why => `Request failed: ${why}`,
  unknown: 'unknown',
  list,

  signIn: {
    title: 'Log in',
    nodes: (up, all) => (up === all ? (all === 1 ? 'The node is running.' : `All ${all} nodes are running.`) : `${up} of ${all} nodes are responding.`),
    none: 'No broker is responding.',
    user: 'Username',
    password: 'Password',
    act: 'Log in',
    wrong: 'Incorrect username or password.',
    missing: 'Enter a username and a password.',
  },

  overview: {
    healthy: nodes => (nodes === 1 ? 'The node is healthy.' : `All ${nodes} nodes are healthy.`),
    degraded: (up, all) => (up === all ? 'The cluster is degraded.' : `${up} of ${all} nodes are running.`),
    responding: (up, all) => `${up} of ${all} nodes are responding.`,
    incomplete: 'Some figures are not available.',
    down: () => 'The cluster is down.',
    unknown: () => 'The state of the cluster is unknown.',
    nothing: 'Nothing needs attention.',
    looks: number => (number === 1 ? '1 problem needs attention.' : `${count(number)} problems need attention.`),
    in: 'messages in / s',
    out: 'messages out / s',
    lag: 'total lag',
    dead: 'dead letters',
    line: (name, value) => `${name}: currently ${value}; chart of the last 15 minutes`,
    empty: 'No stations yet.',
    emptyText: 'Producers send messages to a station. Create one here, or let a client create it on first use.',
  },

  columns: {
    station: 'station', group: 'group', in: 'in / s', out: 'out / s', waiting: 'lag', dead: 'dead letters',
    recent: 'last 15 min', messages: 'messages', members: 'members', state: 'status', health: 'state',
    behind: 'time lag', node: 'node', cpu: 'CPU', memory: 'memory', disk: 'disk free', connections: 'clients', leads: 'leader of',
    ports: 'ports', time: 'time', event: 'event', stored: 'stored', sequence: 'sequence', value: 'payload',
  },

  stations: {
    title: number => `${some(number, 'station', 'stations')}.`,
    say: (messages, rateIn) => `${messages} messages stored, ${rateIn} produced per second.`,
    filter: 'Filter stations',
    none: 'No stations match the filter.',
    create: 'New station',
    createTitle: 'New station',
    name: 'Name',
    nameHint: 'Letters, digits and . _ - (must start and end with a letter or digit)',
    hours: 'Retention (hours)',
    partitions: 'Partitions',
    copies: 'Replicas',
    usual: 'default',
    act: 'Create',
    made: name => `Created station ${name}.`,
  },

  station: {
    queue: queue => ['AMQP queue', queue.durable ? 'durable' : 'not durable', queue.exclusive && 'exclusive', queue.autoDelete && 'auto-delete',
      ...Object.entries(queue.arguments).map(([name, value]) => `${name}=${JSON.stringify(value)}`),
      `virtual host ${queue.vhost}`, `stored in station ${queue.station}`].filter(Boolean).join(' · '),
    keepsUp: name => `Consumers of ${name} are keeping up.`,
    unread: name => `${name} has no connected consumers.`,
    incomplete: name => `The state of ${name} is not fully known.`,
    messagesUnavailable: 'Messages cannot be read at the moment.',
    behind: name => `Consumers of ${name} are falling behind.`,
    empty: name => `${name} has no messages yet.`,
    reads: (groups, millis) => `${list(groups)} ${groups.length === 1 ? 'is' : 'are'} at most ${span(Math.max(100, millis))} behind.`,
    trouble: (group, what) => `${group}: ${what}.`,
    producers: 'Producers',
    idle: span_ => `idle for ${span_}`,
    perSecond: figure => `${figure} per second`,
    members: number => some(number, 'member', 'members'),
    nobody: 'no members',
    behindBy: time => `${time} behind`,
    noProducers: 'no producers',
    unnamed: 'unnamed',
    subscriber: 'live subscriber',
    noGroups: 'no consumer groups',
    moreOf: number => `and ${count(number)} more`,
    partitions: (partitions, copies) => `${some(partitions, 'partition', 'partitions')}, ${some(copies, 'replica', 'replicas')}`,
    partitionsOnly: number => some(number, 'partition', 'partitions'),
    messages: number => some(number, 'message', 'messages'),
    noLeader: 'no leader',
    happened: { leader: 'new leader', 'quorum-lost': 'no quorum', 'quorum-back': 'quorum restored' },
    waiting: 'Lag',
    newest: 'Latest messages',
    noMessages: 'No messages yet.',
    send: 'Send a message',
    sendTitle: name => `Send a message to ${name}`,
    body: 'Payload',
    act: 'Send',
    sent: (partition, sequence) => `Stored in partition ${partition} at sequence ${count(sequence)}.`,
    deadLetters: number => some(number, 'dead letter', 'dead letters'),
    map: (name, producers, groups) => `${name}: ${producers}; ${groups}`,
    removed: name => `Station ${name} not found.`,
  },

  send: {
    headers: 'Headers',
    headersHint: 'name: value, one per line',
    invalidHeader: line => `Header line ${line} is not valid: expected "name: value", with each name only once.`,
    key: 'Partition key',
    partition: 'Partition',
    automatic: 'automatic',
    messageId: 'Message ID',
    subject: 'Subject',
    duplicate: (partition, sequence) => `Not stored: partition ${partition} already has this message ID at sequence ${count(sequence)}.`,
  },

  message: {
    title: (partition, sequence) => `Partition ${partition}, sequence ${count(sequence)}`,
    size: 'size',
    producer: 'producer',
    topic: 'topic',
    empty: 'The payload is empty.',
    noHeaders: 'No headers.',
    states: {
      settled: 'settled; how is not recorded', 'not-recorded': 'settled; how is not recorded', acknowledged: 'acknowledged',
      inflight: 'unacknowledged', waiting: 'waiting', dead: 'dead letter', 'dead-lettered': 'dead-lettered',
      resent: 'resent and acknowledged', republished: 'resent to a station', dropped: 'dead letter dropped',
      'dead-letter-expired': 'dead letter expired', forwarded: 'forwarded to the dead-letter exchange',
      discarded: 'rejected and discarded', saved: 'saved for the offline session', skipped: 'skipped by a reset',
      removed: 'removed unread', expired: 'expired unread', 'before-start': 'before the start of the group',
    },
  },

  group: {
    settings: ({ ackWaitMillis, maxDeliver }) => `Ack wait: ${span(ackWaitMillis)}. Max deliveries: ${maxDeliver > 0 ? count(maxDeliver) : 'unlimited'}.`,
    filters: subjects => `Receives only the subjects ${subjects}`,
    acksPerSecond: 'acks / s',
    catchUp: 'time to catch up',
    notAtThisRate: 'not at this rate',
    partition: 'partition',
    unacknowledged: 'unacknowledged',
    ackFloor: 'ack floor',
    lastSequence: 'last sequence',
    members: 'Members',
    member: 'member',
    unnamed: 'unnamed client',
    disconnected: 'disconnected',
    ackTime: 'ack time',
    lastPull: 'since last pull',
    oldestUnacknowledged: 'Oldest unacknowledged messages',
    message: 'message',
    deliveries: 'deliveries',
    heldFor: 'since delivery',
  },

  groups: {
    title: number => (number === 0 ? 'No consumer groups yet.' : `${some(number, 'group', 'groups')}.`),
    allWell: 'No problem is listed for any group.',
    queue: 'queue',
    trouble: number => (number === 1 ? '1 group needs attention.' : `${count(number)} groups need attention.`),
    filter: 'Filter groups',
    none: 'No groups match the filter.',
  },

  ledger: {
    title: 'Ledger',
    outcome: 'outcome',
    messages: 'messages',
    offered: 'offered',
    acknowledged: 'acknowledged',
    waiting: 'waiting',
    inFlight: 'unacknowledged',
    deadLettered: 'dead-lettered',
    ends: { resent: 'resent and acknowledged', republished: 'resent to a station', dropped: 'dropped', expired: 'expired' },
    others: { forwarded: 'forwarded to an exchange', discarded: 'rejected and discarded', saved: 'saved for the session' },
    removed: 'removed unread',
    causes: {
      age: 'expired by age', size: 'dropped at the size limit', ttl: 'expired by TTL', purge: 'purged', delete: 'deleted',
      reset: 'skipped by a reset', lost: 'lost to disk damage',
    },
    since: (millis, isSinceCreation) => (isSinceCreation ? 'Ledger since the group was created' : `Ledger of the last ${span(millis)}`),
  },

  /** The warning about unread messages in a diagnosis, or `''`. */
  unread({ expiry, removals }, now) {
    if (!expiry) {
      return removals?.warning ? `${count(lostTotal(removals.counts))} removed unread` : '';
    }
    if (expiry.startMillis === null) {
      return `${count(expiry.messages)} unread at the size limit`;
    }
    const left = expiry.startMillis - now;
    return left < 2000 ? `${count(expiry.messages)} unread being removed` : `${count(expiry.messages)} unread start to be removed in ${span(left)}`;
  },
  diagnosis: (found, now) => [en.unread(found, now), en.lagDiagnosis(found, now)].filter(Boolean).join('; '),
  lagDiagnosis(found, now) {
    const number = count(found.count);
    const since = found.millis === null ? '' : span(now - found.millis);
    const by = found.member;
    if (found.brokerCause === 'dead-letter-backlog') return 'waits for dead letters to be stored';
    switch (found.keyBlock?.cause) {
      case 'hot-key': return `hot key (backlog ${count(found.keyBlock.backlog)})`;
      case 'dead-letter': return 'key waits for a dead letter';
      case 'look-ahead-full': return `look-ahead of partition ${found.keyBlock.partition} is full`;
    }
    switch (found.kind) {
      case 'PAUSED': return since === '' || found.millis - now > FOREVER_MILLIS ? 'paused' : `paused until ${minute(found.millis)}`;
      case 'NO_MEMBER': return since === '' ? 'no members' : `no members for ${since}`;
      case 'NO_PULL': return since === '' ? 'members are not pulling' : `no pulls for ${since}`;
      case 'ALL_IN_HAND': return `limit of ${number} unacknowledged messages reached${by ? `, most held by ${by}` : ''}`;
      case 'SLOW_ACKS': return `slow acks: ${span(found.millis)}${by ? ` (${by})` : ''}`;
      case 'HOT_PARTITION': return `hot partition: partition ${found.partition} has a lag of ${number}`;
      case 'FALLING_BEHIND': return 'falling behind';
      case 'BEHIND': return found.millis === null ? 'behind' : `behind by ${span(found.millis)}`;
      case 'EXPIRING_UNREAD': case 'REMOVED_UNREAD': return '';
      case 'UNKNOWN': return 'partition not responding';
      case 'CATCHING_UP': return `catching up${found.millis === null ? '' : `, about ${span(found.millis)} left`}`;
      case 'REDELIVERING': return `${number} being redelivered`;
      case 'IDLE': return found.count !== null ? `MQTT client offline for ${since}` : since === '' ? 'idle' : `idle for ${since}`;
      default: return 'keeping up';
    }
  },

  attention: {
    /** A problem and its evidence; `null` for a kind that the gateway's own text describes. */
    item(item, now) {
      const { station, count: number, diagnosis } = item;
      const group = item.isQueue ? `Queue ${station}` : `Group ${item.group} on ${station}`;
      const latest = `Most recently ${span(Math.max(1000, now - item.latestMillis))} ago`;
      const lag = () => `Lag of ${some(number, 'message', 'messages')}: ${en.diagnosis(diagnosis, now)}.`;
      switch (item.kind) {
        case 'expiring-backlog': return [`${group} is about to lose unread messages.`, `${en.diagnosis(diagnosis, now)}.`];
        case 'removed-unread': return [`${group} lost unread messages.`, `${en.diagnosis(diagnosis, now)}.`];
        case 'stuck-group': return [`${group} is stuck.`, lag()];
        case 'lagging-group': return [`${group} is behind.`, lag()];
        case 'schema-rejections': return [`Schema ${item.schema} rejected ${some(number, 'message', 'messages')} for ${station}.`,
          `${latest}${item.client && `, from producer ${item.client}`}.`];
        case 'dropped-messages': return [`Exchange ${item.exchange.name || 'amq.default'}${item.exchange.vhost === '/' ? '' : ` in virtual host ${item.exchange.vhost}`} dropped ${some(number, 'message', 'messages')} that matched no queue.`,
          `${latest}${item.exchange.routingKey ? `, with routing key ${item.exchange.routingKey}` : ''}.`];
        case 'dead-letters': return [`${some(number, 'dead letter', 'dead letters')} in ${station}.`, latest + (item.reason ? `: ${item.reason}` : '.')];
        case 'single-replica': return [`The failure of one node can stop ${some(number, 'station', 'stations')}.`,
          `Only one replica: ${item.stations.join(', ')}${number > item.stations.length ? ` and ${count(number - item.stations.length)} more` : ''}.`];
        default: return null;
      }
    },
    remedy: item => item.details.remedy,
    fault: (kind, service) => `${service} ${{ 'duplicate-work': 'acknowledges too late', 'no-acks': 'does not acknowledge', 'retry-loop': 'keeps retrying a message',
      'crash-loop': 'keeps disconnecting', rejections: 'rejects messages', hoarding: 'holds the backlog' }[kind] ?? 'is at fault'}`,
    more: number => `${count(number)} more of this kind.`,
    checks: { groups: 'consumer groups', schemas: 'schema rejections', connections: 'refused clients', 'dead-letters': 'dead letters', replicas: 'replicas', exchanges: 'dropped AMQP messages',
      members: 'group members', clients: 'connections', publishers: 'publishers' },
    unchecked: checks => `Could not fully check: ${checks.map(check => en.attention.checks[check] ?? check).join(', ')}.`,
    dismiss: 'Dismiss',
    dismissed: 'Dismissed for all users, until it occurs again.',
    expect: 'Mark as expected',
    marked: 'Marked as expected for all users. It is no longer listed or notified.',
    mark: ({ kind, subject }) => `Marked as expected: ${kind === 'any' ? 'every problem' : kind}${subject && ` of ${subject}`}.`,
    unmark: 'Remove mark',
    unmarked: 'Removed the mark.',
  },

  letters: {
    title: number => (number === 0 ? 'No dead letters.' : `${some(number, 'message', 'messages')} could not be processed.`),
    none: 'Messages that reach max deliveries or are rejected by a schema appear here.',
    causes: (number, kept) => `${number === 1 ? '1 cause.' : `${count(number)} causes.`} Dead letters are kept for ${kept}.`,
    days: hours => (hours % 24 === 0 ? some(hours / 24, 'day', 'days') : some(hours, 'hour', 'hours')),
    past: deliveries => (deliveries === null ? 'max deliveries reached' : `max deliveries reached (${deliveries})`),
    gaveUp: groups => `failed in ${list(groups)}`,
    refused: 'rejected by the schema',
    queues: {
      title: 'AMQP dead-letter queues',
      cause: (queue, reason) => `From queue ${queue} (${reason})`,
      holder: queue => `now in ${queue}`,
      forbidden: 'now in a queue that you may not read',
      moveBack: 'Resend them in the console, or with stationmaster dls move-back.',
      unknown: 'The number of dead letters is unknown.',
      unreadable: queue => `Queue ${queue} cannot be read now.`,
      unlisted: 'They cannot be read now.',
    },
    of: (place, all) => `${count(place)} of ${count(all)}`,
    next: 'Next',
    previous: 'Previous',
    rest: '(truncated)',
    binary: size => `${size} of binary data`,
    expected: types => `must be ${types.join(' or ')}`,
    missing: 'is missing',
    added: 'not present in successful messages',
    fixAsk: (fields, number) => `Fix ${list(fields)} and resend ${some(number, 'message', 'messages')}?`,
    fixText: 'Successful messages in this station use a different type for this field. Each dead letter is kept until it has been resent.',
    fixAct: number => `Fix and resend ${count(number)}`,
    again: number => `Resend ${count(number)}`,
    unchanged: 'Resend unchanged',
    awaitingAck: at => `Resent at ${at} and not acknowledged yet.`,
    attempt: (at, { user, edits, result, reason }) => `Resent at ${at} by ${user}${edits.length === 0 ? ', unchanged' : ` with ${edits.join('; ')}`}: ${en.letters.attemptResults[result] ?? result}${reason ? ` (${reason})` : ''}.`,
    attemptResults: { waiting: 'waiting', acknowledged: 'acknowledged', failed: 'failed again', removed: 'removed before an answer', unknown: 'not confirmed as sent' },
    results: ({ failedAgain, waiting, acknowledged, removed, unknown }) => `So far: ${count(failedAgain)} failed again, ${count(waiting)} waiting, ${count(acknowledged)} acknowledged${removed ? `, ${count(removed)} removed before an answer` : ''}${unknown ? `, ${count(unknown)} unknown` : ''}.`,
    duplicateTitle: 'Send duplicates?',
    duplicateText: (number, all) => `Already resent and not acknowledged yet: ${count(number)} of ${some(all, 'dead letter', 'dead letters')}. A resend to a station adds duplicates; a group gets no second copy while the first one waits.`,
    skipResent: number => `Resend only the other ${count(number)}`,
    duplicateAct: 'Resend',
    againTo: (groups, station) => (groups.length === 0 ? `They will be produced to ${station} as new messages.` : `They will be delivered only to ${list(groups)}, out of their original order.`),
    dropTitle: number => `Drop ${some(number, 'dead letter', 'dead letters')}?`,
    dropText: 'You can undo this right afterward.',
    drop: number => `Drop ${count(number)}`,
    dropped: number => `Dropped ${some(number, 'dead letter', 'dead letters')}.`,
    sending: (done, all) => `Resent ${count(done)} of ${count(all)}.`,
    sent: number => `Resent ${some(number, 'dead letter', 'dead letters')}.`,
    stayed: (number, why) => `${count(number)} not resent: ${why || 'the group no longer exists'}.`,
  },

  cluster: {
    title: (up, all) => (up === all ? (all === 1 ? 'The node is running.' : `All ${all} nodes are running.`) : `${up} of ${all} nodes are running.`),
    next: {
      all: 'All replicas are in sync. The cluster tolerates the failure of one node.',
      alone: 'There is only one node. If it fails, all stations are unavailable until it is back.',
      some: stations => `If a node fails, these stations may become unavailable: ${stations}.`,
      nothing: 'There are no stations yet.',
    },
    start: node => `Start node ${node}`,
    started: node => `Starting node ${node}.`,
    services: { gateway: 'gateway', database: 'database' },
    states: {
      healthy: 'healthy', starting: 'starting', degraded: 'degraded', unknown: 'unknown', unreachable: 'unreachable', stopped: 'stopped',
      killed: 'killed', crashed: 'crashed', restarting: 'restarting', down: 'down',
    },
    node: number => `node ${number}`,
    snapshot: (received, total) => `snapshot: ${received} of ${total}`,
    core: value => `${value} cores`,
    events: 'Events',
    noEvents: 'No node or leader events yet.',
    leads: (leads, holds) => `${leads} of ${holds}`,
    header: (up, all) => (up === all ? (all === 1 ? '1 node' : `all ${all} nodes`) : `${up} of ${all} nodes`),
  },
};
