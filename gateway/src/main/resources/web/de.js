// German texts.
import { count, lostTotal, minute, span } from './figures.js';

/** A pause that ends this far away has no end. */
const FOREVER_MILLIS = 365 * 24 * 3_600_000;
const some = (number, one, many) => (number === 1 ? `1 ${one}` : `${count(number)} ${many}`);
const list = names => (names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} und ${names.at(-1)}`);
const nodes = numbers => list(numbers.map(number => `Knoten ${number}`));
const stations = trouble => trouble.stations.join(', ') + (trouble.more ? ` und ${trouble.more} weitere` : '');

function newLeader({ node, raftGroup }, durationMillis, partitions) {
  const names = partitions.filter(one => one.group === raftGroup).map(one => `${one.station}/${one.partition}`);
  const led = raftGroup === 'meta' ? 'der Metadaten' : `von ${names.length > 2 ? `${names[0]} und ${names.length - 1} weiteren Partitionen` : list(names) || raftGroup}`;
  return `Knoten ${node} wurde zum Leader ${led} gewählt${durationMillis ? ` (${span(durationMillis)} ohne Leader)` : ''}.`;
}

function diskCause(allNodes) {
  const reporting = kind => allNodes.filter(node => node.health?.problems.some(problem => problem.kind === kind)).map(node => node.id);
  const atLimit = reporting('disk-limit');
  return atLimit.length > 0 && reporting('disk-full').length === 0 ? `Das Plattenlimit ist auf ${nodes(atLimit)} erreicht` : 'Eine Platte ist voll';
}

export const de = {
  skip: 'Zum Inhalt',
  places: { overview: 'Übersicht', stations: 'Stationen', groups: 'Gruppen', letters: 'Dead Letters', cluster: 'Cluster' },
  navigation: 'Hauptnavigation',
  account: user => `Angemeldet als ${user}`,
  signOut: 'Abmelden',
  rest: 'Nachrichtensuche, Reihenfolge, Schemas und Benutzer gibt es in der Desktop-Konsole:',
  lost: at => `Das Gateway antwortet nicht. Dies sind die Zahlen von ${at}.`,
  lostNow: 'Das Gateway antwortet nicht. Neuer Versuch läuft…',
  unknownPage: 'Diese Seite gibt es nicht.',
  unknownPageText: 'Bitte die URL prüfen.',
  consoleOnly: 'Diese Seite gibt es nur in der Desktop-Konsole.',
  missing: names => `Keine Antwort von ${names}. Die Zahlen können unvollständig sein.`,
  outdated: why => `Dies sind die zuletzt bekannten Daten. ${why}`,
  toOverview: 'Zur Übersicht',
  loading: 'Wird geladen…',
  close: 'Schließen',
  cancel: 'Abbrechen',
  look: 'Ansehen',
  all: 'Alle zeigen',
  more: number => `${count(number)} weitere zeigen`,
  undo: 'Rückgängig',
  undone: 'Rückgängig gemacht.',
  failed: why => `Anfrage fehlgeschlagen: ${why}`,
  unknown: 'unbekannt',
  list,

  signIn: {
    title: 'Anmelden',
    nodes: (up, all) => (up === all ? (all === 1 ? 'Der Knoten läuft.' : `Alle ${all} Knoten laufen.`) : `${up} von ${all} Knoten antworten.`),
    none: 'Kein Broker antwortet.',
    user: 'Benutzername',
    password: 'Passwort',
    act: 'Anmelden',
    wrong: 'Benutzername oder Passwort ist falsch.',
    missing: 'Bitte Benutzername und Passwort eingeben.',
  },

  overview: {
    healthy: number => (number === 1 ? 'Der Knoten ist gesund.' : `Alle ${number} Knoten sind gesund.`),
    degraded: (up, all) => (up === all ? 'Der Cluster ist beeinträchtigt.' : `${up} von ${all} Knoten laufen.`),
    responding: (up, all) => `${up} von ${all} Knoten antworten.`,
    incomplete: 'Einige Zahlen sind nicht verfügbar.',
    down: () => 'Der Cluster läuft nicht.',
    unknown: () => 'Der Zustand des Clusters ist unbekannt.',
    nothing: 'Keine Probleme.',
    looks: number => (number === 1 ? '1 Problem erfordert Aufmerksamkeit.' : `${count(number)} Probleme erfordern Aufmerksamkeit.`),
    in: 'Nachrichten ein / s',
    out: 'Nachrichten aus / s',
    lag: 'Lag gesamt',
    dead: 'Dead Letters',
    line: (name, value) => `${name}: jetzt ${value}, über die letzte Viertelstunde`,
    empty: 'Noch keine Station.',
    emptyText: 'Producer senden Nachrichten an eine Station. Sie wird hier oder bei der ersten Verwendung durch einen Client angelegt.',
  },

  columns: {
    station: 'Station', group: 'Gruppe', in: 'ein / s', out: 'aus / s', waiting: 'Lag', dead: 'Dead Letters',
    recent: 'letzte 15 min', messages: 'Nachrichten', members: 'Mitglieder', state: 'Status', health: 'Zustand',
    behind: 'Verzögerung', node: 'Knoten', cpu: 'CPU', memory: 'Speicher', disk: 'Platte frei', connections: 'Clients', leads: 'Leader von',
    ports: 'Ports', time: 'Zeit', event: 'Ereignis', stored: 'gespeichert', sequence: 'Sequenz', value: 'Payload',
  },

  stations: {
    title: number => `${some(number, 'Station', 'Stationen')}.`,
    say: (messages, rateIn) => `${messages} Nachrichten, ${rateIn} kommen je Sekunde.`,
    filter: 'Stationen filtern',
    none: 'Keine Station hat das im Namen.',
    create: 'Neue Station',
    createTitle: 'Neue Station',
    name: 'Name',
    nameHint: 'Buchstaben, Ziffern, dazwischen . _ -',
    hours: 'Aufbewahrung (Stunden)',
    partitions: 'Partitionen',
    copies: 'Replikate',
    usual: 'Standard',
    act: 'Anlegen',
    made: name => `Station ${name} angelegt.`,
  },

  station: {
    queue: queue => ['AMQP-Queue', queue.durable ? 'dauerhaft' : 'nicht dauerhaft', queue.exclusive && 'exklusiv', queue.autoDelete && 'auto-delete',
      ...Object.entries(queue.arguments).map(([name, value]) => `${name}=${JSON.stringify(value)}`),
      `virtueller Host ${queue.vhost}`, `gespeichert in Station ${queue.station}`].filter(Boolean).join(' · '),
    keepsUp: name => `Die Consumer von ${name} halten Schritt.`,
    unread: name => `Mit ${name} ist kein Consumer verbunden.`,
    incomplete: name => `Der Zustand von ${name} ist nicht vollständig bekannt.`,
    messagesUnavailable: 'Nachrichten können gerade nicht gelesen werden.',
    behind: name => `${name} füllt sich schneller, als gelesen wird.`,
    empty: name => `${name} wartet auf die erste Nachricht.`,
    reads: (groups, millis) => `${list(groups)} ${groups.length === 1 ? 'liest' : 'lesen'} innerhalb von ${span(Math.max(100, millis))}.`,
    trouble: (group, what) => `${group}: ${what}.`,
    producers: 'Producer',
    idle: span_ => `inaktiv seit ${span_}`,
    perSecond: figure => `${figure} je Sekunde`,
    members: number => some(number, 'Mitglied', 'Mitglieder'),
    nobody: 'keine Mitglieder',
    behindBy: time => `${time} zurück`,
    noProducers: 'keine Producer',
    unnamed: 'ohne Namen',
    subscriber: 'Live-Subscriber',
    noGroups: 'noch keine Gruppe',
    moreOf: number => `und ${count(number)} weitere`,
    partitions: (partitions, copies) => `${some(partitions, 'Partition', 'Partitionen')}, ${some(copies, 'Replikat', 'Replikate')}`,
    partitionsOnly: number => some(number, 'Partition', 'Partitionen'),
    messages: number => some(number, 'Nachricht', 'Nachrichten'),
    noLeader: 'ohne Leader',
    happened: { leader: 'neuer Leader', 'quorum-lost': 'kein Quorum', 'quorum-back': 'Quorum wiederhergestellt' },
    waiting: 'Lag',
    newest: 'Neueste Nachrichten',
    noMessages: 'Noch keine Nachricht.',
    send: 'Nachricht senden',
    sendTitle: name => `Nachricht an ${name} senden`,
    body: 'Payload',
    act: 'Senden',
    sent: (partition, sequence) => `Gespeichert als Nachricht ${count(sequence)} von Partition ${partition}.`,
    deadLetters: number => some(number, 'Dead Letter', 'Dead Letters'),
    map: (name, producers, groups) => `${name}: ${producers}; ${groups}`,
    removed: name => `Eine Station ${name} gibt es nicht.`,
  },

  send: {
    headers: 'Header',
    headersHint: 'Name: Wert, einer je Zeile',
    invalidHeader: line => `Header-Zeile ${line} ist ungültig: erwartet wird „Name: Wert“, jeder Name nur einmal.`,
    key: 'Partitionsschlüssel',
    partition: 'Partition',
    automatic: 'automatisch',
    messageId: 'Nachrichten-ID',
    subject: 'Subject',
    duplicate: (partition, sequence) => `Nicht gespeichert: Partition ${partition} hat diese Nachrichten-ID bereits bei Sequenz ${count(sequence)}.`,
  },

  message: {
    title: (partition, sequence) => `Partition ${partition}, Sequenz ${count(sequence)}`,
    size: 'Größe',
    producer: 'Producer',
    topic: 'Topic',
    empty: 'Die Payload ist leer.',
    noHeaders: 'Keine Header.',
    states: {
      settled: 'abgeschlossen; wie, ist nicht erfasst', 'not-recorded': 'abgeschlossen; wie, ist nicht erfasst', acknowledged: 'bestätigt',
      inflight: 'unbestätigt', waiting: 'wartend', dead: 'Dead Letter', 'dead-lettered': 'zum Dead Letter geworden',
      resent: 'erneut gesendet und bestätigt', republished: 'erneut an eine Station gesendet', dropped: 'Dead Letter verworfen',
      'dead-letter-expired': 'Dead Letter abgelaufen', forwarded: 'an den Dead-Letter-Exchange weitergeleitet',
      discarded: 'abgelehnt und verworfen', saved: 'für die getrennte Sitzung gespeichert', skipped: 'beim Zurücksetzen übersprungen',
      removed: 'ungelesen entfernt', expired: 'ungelesen abgelaufen', 'before-start': 'vor dem Start der Gruppe',
    },
  },

  group: {
    settings: ({ ackWaitMillis, maxDeliver }) => `Ack-Wartezeit: ${span(ackWaitMillis)}. Maximale Zustellungen: ${maxDeliver > 0 ? count(maxDeliver) : 'unbegrenzt'}.`,
    filters: subjects => `Empfängt nur die Subjects ${subjects}`,
    acksPerSecond: 'Acks / s',
    catchUp: 'Zeit zum Aufholen',
    notAtThisRate: 'nicht bei dieser Rate',
    partition: 'Partition',
    unacknowledged: 'unbestätigt',
    ackFloor: 'bestätigt bis',
    lastSequence: 'letzte Sequenz',
    members: 'Mitglieder',
    member: 'Mitglied',
    unnamed: 'Client ohne Namen',
    disconnected: 'getrennt',
    ackTime: 'Ack-Dauer',
    lastPull: 'seit letztem Abruf',
    oldestUnacknowledged: 'Älteste unbestätigte Nachrichten',
    message: 'Nachricht',
    deliveries: 'Zustellungen',
    heldFor: 'seit Zustellung',
  },

  groups: {
    title: number => (number === 0 ? 'Noch liest keine Gruppe.' : `${some(number, 'Gruppe', 'Gruppen')}.`),
    allWell: 'Für keine Gruppe ist ein Problem gemeldet.',
    queue: 'Queue',
    trouble: number => (number === 1 ? 'Eine braucht Aufmerksamkeit.' : `${count(number)} brauchen Aufmerksamkeit.`),
    filter: 'Gruppen filtern',
    none: 'Keine Gruppe hat das im Namen.',
  },

  ledger: {
    title: 'Bilanz',
    outcome: 'Verbleib',
    messages: 'Nachrichten',
    offered: 'angeboten',
    acknowledged: 'bestätigt',
    waiting: 'wartend',
    inFlight: 'unbestätigt',
    deadLettered: 'Dead Letters',
    ends: { resent: 'erneut gesendet und bestätigt', republished: 'erneut an eine Station gesendet', dropped: 'verworfen', expired: 'abgelaufen' },
    others: { forwarded: 'an einen Exchange weitergeleitet', discarded: 'abgelehnt und verworfen', saved: 'für die Sitzung gespeichert' },
    removed: 'ungelesen entfernt',
    causes: {
      age: 'wegen Alters abgelaufen', size: 'am Größenlimit verworfen', ttl: 'TTL abgelaufen', purge: 'beim Leeren entfernt', delete: 'gelöscht',
      reset: 'beim Zurücksetzen übersprungen', lost: 'durch Plattenschaden verloren',
    },
    since: (millis, isSinceCreation) => (isSinceCreation ? 'Bilanz seit Erstellung der Gruppe' : `Bilanz der letzten ${span(millis)}`),
  },

  /** The warning about unread messages in a diagnosis, or `''`. */
  unread({ expiry, removals }, now) {
    if (!expiry) {
      return removals?.warning ? `${count(lostTotal(removals.counts))} ungelesen entfernt` : '';
    }
    if (expiry.startMillis === null) {
      return `${count(expiry.messages)} ungelesen am Größenlimit`;
    }
    const left = expiry.startMillis - now;
    return left < 2000 ? `${count(expiry.messages)} ungelesene werden entfernt` : `${count(expiry.messages)} ungelesene werden in ${span(left)} nach und nach entfernt`;
  },
  diagnosis: (found, now) => [de.unread(found, now), de.lagDiagnosis(found, now)].filter(Boolean).join('; '),
  lagDiagnosis(found, now) {
    const number = count(found.count);
    const since = found.millis === null ? '' : span(now - found.millis);
    const by = found.member;
    if (found.brokerCause === 'dead-letter-backlog') return 'wartet, bis Dead Letters gespeichert sind';
    switch (found.keyBlock?.cause) {
      case 'hot-key': return `${count(found.keyBlock.backlog)} warten hinter einem Schlüssel`;
      case 'dead-letter': return 'Schlüssel wartet auf einen Dead Letter';
      case 'look-ahead-full': return `Vorschau von Partition ${found.keyBlock.partition} ist voll`;
    }
    switch (found.kind) {
      case 'PAUSED': return since === '' || found.millis - now > FOREVER_MILLIS ? 'pausiert' : `pausiert bis ${minute(found.millis)}`;
      case 'NO_MEMBER': return since === '' ? 'keine Mitglieder' : `keine Mitglieder seit ${since}`;
      case 'NO_PULL': return since === '' ? 'Mitglieder rufen nichts ab' : `kein Abruf seit ${since}`;
      case 'ALL_IN_HAND': return `Limit von ${number} unbestätigten Nachrichten erreicht${by ? `, die meisten bei ${by}` : ''}`;
      case 'SLOW_ACKS': return `langsame Acks: ${span(found.millis)}${by ? ` (${by})` : ''}`;
      case 'HOT_PARTITION': return `${number} davon in Partition ${found.partition}`;
      case 'FALLING_BEHIND': return 'Lag wächst';
      case 'BEHIND': return found.millis === null ? 'im Rückstand' : `${span(found.millis)} im Rückstand`;
      case 'EXPIRING_UNREAD': case 'REMOVED_UNREAD': return '';
      case 'UNKNOWN': return 'Partition antwortet nicht';
      case 'CATCHING_UP': return `holt auf${found.millis === null ? '' : `, noch etwa ${span(found.millis)}`}`;
      case 'REDELIVERING': return `${number} erneut zugestellt`;
      case 'IDLE': return found.count !== null ? `MQTT-Client offline seit ${since}` : since === '' ? 'nichts zu lesen' : `nichts zu lesen seit ${since}`;
      default: return 'hält Schritt';
    }
  },

  attention: {
    item(item, now) {
      const { station, count: number, diagnosis } = item;
      const group = item.isQueue ? `Queue ${station}` : `Gruppe ${item.group} von ${station}`;
      const latest = `Zuletzt vor ${span(Math.max(1000, now - item.latestMillis))}`;
      const lag = () => `${some(number, 'Nachricht wartet', 'Nachrichten warten')}: ${de.diagnosis(diagnosis, now)}.`;
      switch (item.kind) {
        case 'expiring-backlog': return [`${group} verliert bald ungelesene Nachrichten.`, `${de.diagnosis(diagnosis, now)}.`];
        case 'removed-unread': return [`${group} hat ungelesene Nachrichten verloren.`, `${de.diagnosis(diagnosis, now)}.`];
        case 'stuck-group': return [`${group} kommt nicht voran.`, lag()];
        case 'lagging-group': return [`${group} ist im Rückstand.`, lag()];
        case 'schema-rejections': return [`Schema ${item.schema} hat ${some(number, 'Nachricht', 'Nachrichten')} für ${station} abgelehnt.`,
          `${latest}${item.client && `, von Producer ${item.client}`}.`];
        case 'dropped-messages': return [`Exchange ${item.exchange.name || 'amq.default'}${item.exchange.vhost === '/' ? '' : ` im virtuellen Host ${item.exchange.vhost}`} hat ${some(number, 'Nachricht', 'Nachrichten')} ohne passende Queue verworfen.`,
          `${latest}${item.exchange.routingKey ? `, mit Routing Key ${item.exchange.routingKey}` : ''}.`];
        case 'dead-letters': return [`${some(number, 'Dead Letter', 'Dead Letters')} in ${station}.`, latest + (item.reason ? `: ${item.reason}` : '.')];
        case 'single-replica': return [`Der Ausfall eines Knotens kann ${some(number, 'Station', 'Stationen')} anhalten.`,
          `Nur ein Replikat: ${stations({ stations: item.stations, more: number - item.stations.length })}.`];
        default: return item.fault ? [`${item.fault}.`, item.text] : null;
      }
    },
    /** In the gateway's English where it depends on the case. */
    remedy: ({ kind, details, diagnosis }) => ({
      'expiring-backlog': 'Nachrichten lesen oder die Aufbewahrung verlängern.',
      'stuck-group': 'Die Consumer der Gruppe prüfen.',
      'lagging-group': diagnosis?.brokerCause ? details.remedy : 'Die Consumer der Gruppe prüfen.',
      'schema-rejections': 'Den Producer oder das Schema korrigieren.',
    })[kind] ?? details.remedy,
    fault: (kind, service) => `${service} ${{
      'duplicate-work': 'bestätigt zu spät',
      'no-acks': 'bestätigt nicht',
      'retry-loop': 'wiederholt ständig eine Nachricht',
      'crash-loop': 'trennt bei einer Nachricht ständig die Verbindung',
      rejections: 'lehnt Nachrichten ab',
      hoarding: 'hält den Rückstand fest',
      'blocked-client': 'verpasst Heartbeats',
      'shared-client-id': 'wird von mehreren Clients als ID benutzt',
      'connection-waste': 'öffnet zu viele Verbindungen',
      'unknown-delivery-tag': 'bestätigt unbekannte Delivery Tags',
      'slow-subscriber': 'liest zu langsam',
      'near-name': 'sendet unter einem Namen, den niemand empfängt',
      'reused-id': 'benutzt Nachrichten-IDs mehrfach',
      'feedback-loop': 'sendet eigene Nachrichten erneut',
      'refused-clients': 'wird abgewiesen',
      'denied-publishes': 'sendet ohne Berechtigung',
    }[kind] ?? 'verursacht ein Problem'}`,
    more: number => `${count(number)} weitere dieser Art.`,
    checks: { groups: 'Gruppen', schemas: 'Ablehnungen durch Schemas', connections: 'abgelehnte Clients', 'dead-letters': 'Dead Letters', replicas: 'Replikate', exchanges: 'verworfene AMQP-Nachrichten',
      members: 'Gruppenmitglieder', clients: 'Verbindungen', publishers: 'Publisher' },
    unchecked: checks => `Nicht vollständig geprüft: ${checks.map(check => de.attention.checks[check] ?? check).join(', ')}.`,
    dismiss: 'Ausblenden',
    dismissed: 'Für alle Benutzer ausgeblendet, bis es wieder auftritt.',
    expect: 'Als erwartet markieren',
    marked: 'Für alle Benutzer als erwartet markiert. Es wird nicht mehr angezeigt oder gemeldet.',
    mark: ({ kind, subject }) => `Als erwartet markiert: ${kind === 'any' ? 'jedes Problem' : kind}${subject && ` von ${subject}`}.`,
    unmark: 'Markierung entfernen',
    unmarked: 'Markierung entfernt.',
  },

  letters: {
    title: number => (number === 0 ? 'Keine Dead Letters.' : `${some(number, 'Nachricht', 'Nachrichten')} konnte${number === 1 ? '' : 'n'} nicht verarbeitet werden.`),
    none: 'Hier erscheinen Nachrichten, die zu oft zugestellt oder von einem Schema abgelehnt wurden.',
    causes: (number, kept) => `${number === 1 ? 'Eine Ursache.' : `${count(number)} Ursachen.`} Aufgehoben für ${kept}.`,
    days: hours => (hours % 24 === 0 ? some(hours / 24, 'Tag', 'Tage') : some(hours, 'Stunde', 'Stunden')),
    past: deliveries => (deliveries === null ? 'nach der letzten Zustellung' : deliveries === 1 ? 'nach der einzigen Zustellung' : `nach ${deliveries} Zustellungen`),
    gaveUp: groups => `fehlgeschlagen in ${list(groups)}`,
    refused: 'vom Schema abgelehnt',
    queues: {
      title: 'AMQP-Dead-Letter-Queues',
      cause: (queue, reason) => `Aus Queue ${queue} (${reason})`,
      holder: queue => `jetzt in ${queue}`,
      forbidden: 'jetzt in einer Queue ohne Leserecht',
      moveBack: 'Erneutes Senden ist in der Konsole oder mit stationmaster dls move-back möglich.',
      unknown: 'Die Anzahl der Dead Letters ist unbekannt.',
      unreadable: queue => `Queue ${queue} kann gerade nicht gelesen werden.`,
      unlisted: 'Sie können gerade nicht gelesen werden.',
    },
    of: (place, all) => `${count(place)} von ${count(all)}`,
    next: 'Weiter',
    previous: 'Zurück',
    rest: 'und mehr',
    binary: size => `${size} Binärdaten`,
    expected: types => `muss ${types.map(type => ({ text: 'Text', number: 'Zahl', boolean: 'ja/nein', object: 'Objekt', list: 'Liste' })[type] ?? type).join(' oder ')} sein`,
    missing: 'fehlt',
    added: 'fehlt in gültigen Nachrichten',
    fixAsk: (fields, number) => `${list(fields)} korrigieren und ${number === 1 ? 'sie' : `die ${count(number)}`} erneut senden?`,
    fixText: 'Gültige Nachrichten dieser Station haben dort einen anderen Typ. Jede bleibt, bis sie gesendet ist.',
    fixAct: number => `Korrigieren und ${count(number)} senden`,
    again: number => `${count(number)} erneut senden`,
    unchanged: 'Unverändert senden',
    awaitingAck: at => `Um ${at} erneut gesendet und noch nicht bestätigt.`,
    attempt: (at, { user, edits, result, reason }) => `Um ${at} von ${user} ${edits.length === 0 ? 'unverändert' : `mit ${edits.join('; ')}`} erneut gesendet: ${de.letters.attemptResults[result] ?? result}${reason ? ` (${reason})` : ''}.`,
    attemptResults: { waiting: 'wartet', acknowledged: 'bestätigt', failed: 'erneut fehlgeschlagen', removed: 'vor einer Antwort entfernt', unknown: 'Versand nicht bestätigt' },
    results: ({ failedAgain, waiting, acknowledged, removed, unknown }) => `Bisher: ${count(failedAgain)} erneut fehlgeschlagen, ${count(waiting)} wartend, ${count(acknowledged)} bestätigt${removed ? `, ${count(removed)} vor einer Antwort entfernt` : ''}${unknown ? `, ${count(unknown)} unbekannt` : ''}.`,
    duplicateTitle: 'Duplikate senden?',
    duplicateText: (number, all) => `Schon erneut gesendet und noch nicht bestätigt: ${count(number)} von ${count(all)}. Senden an eine Station erzeugt Duplikate; eine Gruppe erhält keine zweite Kopie, solange die erste wartet.`,
    skipResent: number => `Nur die übrigen senden (${count(number)})`,
    duplicateAct: 'Erneut senden',
    againTo: (groups, station) => (groups.length === 0 ? `Sie gehen als neue Nachrichten an ${station}.` : `Sie gehen nur an ${list(groups)}, nach neueren Nachrichten.`),
    dropTitle: number => `${count(number)} Dead Letters verwerfen?`,
    dropText: 'Das lässt sich direkt danach rückgängig machen.',
    drop: number => `${count(number)} verwerfen`,
    dropped: number => (number === 1 ? 'Eine Nachricht ist verworfen.' : `${count(number)} Nachrichten sind verworfen.`),
    sending: (done, all) => `${count(done)} von ${count(all)} gesendet.`,
    sent: number => `${number === 1 ? 'Eine Nachricht wurde' : `${count(number)} Nachrichten wurden`} erneut gesendet.`,
    stayed: (number, why) => `${number === 1 ? 'Eine bleibt' : `${count(number)} bleiben`}: ${why || 'die Gruppe existiert nicht mehr'}.`,
  },

  cluster: {
    title: (up, all) => (up === all ? (all === 1 ? 'Der Knoten läuft.' : `Alle ${all} Knoten laufen.`) : `${up} von ${all} Knoten laufen.`),
    next: {
      all: 'Alle Replikate sind synchron. Der Cluster verkraftet den Ausfall eines Knotens.',
      alone: 'Es gibt einen Knoten: fällt er aus, wartet alles, bis er zurück ist.',
      some: names => `Fällt ein Knoten aus, können diese anhalten: ${names}.`,
      nothing: 'Noch keine Station, die anhalten könnte.',
    },
    start: node => `Knoten ${node} starten`,
    started: node => `Knoten ${node} startet.`,
    services: { gateway: 'Gateway', database: 'Datenbank' },
    states: {
      healthy: 'gesund', starting: 'startet', degraded: 'beeinträchtigt', unknown: 'unbekannt', unreachable: 'nicht erreichbar', stopped: 'angehalten',
      killed: 'beendet', crashed: 'abgestürzt', restarting: 'startet neu', down: 'ausgefallen',
    },
    node: number => `Knoten ${number}`,
    snapshot: (received, total) => `Snapshot: ${received} von ${total}`,
    core: value => `${value} Kern`,
    events: 'Ereignisse',
    noEvents: 'Knoten und Leader: noch keine Ereignisse.',
    leads: (leads, holds) => `${leads} von ${holds}`,
    header: (up, all) => (up === all ? (all === 1 ? 'ein Knoten' : `alle ${all} Knoten`) : `${up} von ${all} Knoten`),
  },

  /** What the gateway says of the cluster, from the parts that it tells beside its English sentence. */
  trouble(trouble, allNodes) {
    switch (trouble.kind) {
      case 'SILENCE': return 'Kein Broker antwortet.';
      case 'HALTED': return `Partitionen dieser Stationen haben kein Quorum: ${stations(trouble)}. Ausgefallen oder nicht synchron: ${nodes(trouble.nodes)}.`;
      case 'NO_CHANGES': return `Ohne Quorum kann keine Station angelegt, geändert oder gelöscht werden. Ausgefallen oder nicht synchron: ${nodes(trouble.nodes)}.`;
      case 'NO_LEADER': return `Ein neuer Leader wird gewählt. Nachrichten von ${stations(trouble)} warten einen Moment.`;
      case 'DISK_FULL': return `${diskCause(allNodes)}. In ${stations(trouble)} wird nichts gespeichert, bis Platz ist. Gelesen wird weiter.`;
      case 'AWAY':
      case 'REPLICAS': return `Alle Stationen sind verfügbar, mit weniger Redundanz. ${trouble.kind === 'AWAY' ? 'Ausgefallen' : 'Ausgefallen, im Rückstand oder beschädigt'}: ${nodes(trouble.nodes)}.${
        trouble.stations.length === 0 ? '' : ` Fällt ein weiterer Knoten aus, können diese Stationen anhalten: ${stations(trouble)}.`}`;
      default: return `${nodes(trouble.nodes)} ist beeinträchtigt.`;
    }
  },
  /** An event in German; null for those whose English text says more than its parts. */
  event({ kind, about, durationMillis }, partitions) {
    const lasted = durationMillis ? ` nach ${span(durationMillis)}` : '';
    switch (kind) {
      case 'leader': return about.node ? newLeader(about, durationMillis, partitions) : null;
      case 'node-down': return about.node ? `Knoten ${about.node} ist nicht erreichbar` : null;
      case 'node-up': return about.node ? `Knoten ${about.node} läuft` : null;
      case 'node-removed': return `Knoten ${about.node} wurde entfernt`;
      case 'node-recovered': return `Knoten ${about.node} ist wieder gesund${lasted}`;
      case 'station-created': return `Station ${about.station} angelegt`;
      case 'station-changed': return `Station ${about.station} geändert`;
      case 'station-removed': return `Station ${about.station} entfernt`;
      case 'group-created': return `Gruppe ${about.group} von ${about.station} angelegt`;
      case 'group-removed': return `Gruppe ${about.group} von ${about.station} gelöscht`;
      case 'quorum-back': return `Quorum wiederhergestellt${lasted}`;
      default: return null;
    }
  },
};
