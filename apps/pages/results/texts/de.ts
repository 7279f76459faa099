/** The texts of the observers' pages in German. */
import { type ActTexts, actText } from './acts.ts'
import type { Texts } from './en.ts'

const ACTS: ActTexts = {
  voters: 'Wähler:',
  draft: 'hat die Abstimmung entworfen und damit alles an ihr festgelegt',
  rollChunk: 'hat das Wählerverzeichnis oder einen Teil davon veröffentlicht',
  rollSignature: 'hat das Wählerverzeichnis unterschrieben',
  rollStrike: 'hat Wähler gestrichen, die auf Papier abgestimmt haben',
  ticketStrike: 'hat Wähler genannt, die auf Papier abgestimmt haben, damit die Treuhänder sie streichen',
  ticketShuffle: 'hat die verschlüsselten Einträge von Wählern gemischt, die auf Papier abgestimmt haben',
  ticketDecryption: 'hat seinen Teil dieser Einträge entschlüsselt, damit die Wähler gestrichen werden',
  paperTotals: 'hat die Auszählung der Stimmzettel auf Papier angegeben',
  partialDecryption: 'hat seinen Teil der Summe aller Stimmzettel entschlüsselt',
  mixingPart: 'hat eine Mischung oder Entschlüsselung veröffentlicht, die nicht oder noch nicht zählt',
  shuffled: 'hat die Stimmzettel gemischt',
  decrypted: 'hat seinen Teil der gemischten Stimmzettel entschlüsselt',
  passedOver: 'Ein Treuhänder wurde beim Mischen und Entschlüsseln übergangen',
  ceremonyCertificate: 'hat seine Schlüssel für die Erzeugung des Wahlschlüssels angemeldet',
  ceremonyCommitment: 'hat sich auf seinen Teil des Wahlschlüssels festgelegt',
  ceremonyDealing:
    'hat seinen Teil des Wahlschlüssels offengelegt und jedem Treuhänder einen verschlüsselten Anteil gegeben',
  ceremonyKey: 'hat seine Anteile für gut befunden und seinen öffentlichen Schlüssel veröffentlicht',
  trusteeKey: 'hat seinen öffentlichen Schlüssel offengelegt',
  ceremonyComplaint: 'hat sich über einen falschen Anteil beschwert',
  evidence: 'hat sich selbst widersprochen; der Beweis steht im Protokoll',
  leftOut: 'Ein Treuhänder wurde bei der Erzeugung des Schlüssels ausgelassen',
  keyMade: 'Der Wahlschlüssel wurde aus den Teilen der Treuhänder gebildet',
  rollAccepted: 'Das Wählerverzeichnis hat genug Unterschriften und gilt',
  frozen: 'Schlüssel und Verzeichnis lagen vor: Von da an konnte sich an der Abstimmung nichts mehr ändern',
  opened: 'Die Stimmabgabe begann',
  closed: 'Die Stimmabgabe endete, und die verschlüsselte Summe der Stimmzettel stand fest',
  tallied: 'Genug Treuhänder hatten entschlüsselt: Das Ergebnis lag vor',
  abandoned: 'Die Abstimmung wurde abgebrochen',
}

export const TEXTS: Texts = {
  asking: 'Das Netz wird gefragt …',

  elections: 'Abstimmungen',
  about:
    'Hier sehen Sie, wie es um jede Abstimmung dieses Netzes steht und was herauskam. Sie können auch selbst nachzählen.',
  noElection: 'Es gibt noch keine Abstimmung.',
  search: 'Eine Abstimmung suchen',
  noMatch: 'Keine Abstimmung hat das in ihrem Namen.',
  groups: {
    open: 'Jetzt wird abgestimmt',
    counting: 'Wird ausgezählt',
    tallied: 'Ergebnisse',
    coming: 'Später',
    abandoned: 'Abgebrochen',
  },
  electorates: (count) => `${count} Wählergruppen`,
  votingFrom: (time) => `Beginn der Stimmabgabe: ${time}.`,
  votingUntil: (time) => `Ende der Stimmabgabe: ${time}.`,
  votingEnded: (time) => `Die Stimmabgabe ist beendet seit: ${time}.`,
  exchange: 'Tausch der Zugangscodes',
  toElection: 'Zur eigentlichen Abstimmung',

  standing: {
    draft: 'Diese Abstimmung wird vorbereitet.',
    frozen: 'Diese Abstimmung ist bereit. Niemand kann sie mehr ändern.',
    open: 'Die Stimmabgabe läuft. Vor ihrem Ende gibt es kein Ergebnis.',
    sorting:
      'Die Stimmabgabe ist beendet. Elektronische Stimmzettel von Leuten, die auf Papier abgestimmt haben, werden herausgenommen. Das dauert etwa eine Minute.',
    decrypting:
      'Die Stimmabgabe ist beendet. Das Ergebnis ist da, sobald genug Treuhänder die Summe aller Stimmzettel entschlüsselt haben.',
    tallied: 'Die Stimmabgabe ist beendet, und das Ergebnis steht fest.',
    abandoned: 'Diese Abstimmung wurde abgebrochen.',
  },
  reason: (reason) => `Der Grund: ${reason}`,
  withoutPaper: 'Die Stimmabgabe ist beendet, aber in diesem Ergebnis fehlen Stimmen auf Papier.',
  withoutPaperRankings:
    'Die Stimmabgabe ist beendet, aber in diesem Ergebnis fehlen die Rangfolgen und Noten auf Papier.',

  mixing: 'Die Stimmabgabe ist beendet. Die Treuhänder mischen die Stimmzettel und entschlüsseln sie dann.',
  awaited: 'Worauf gewartet wird',
  awaitsKey: (names, until) =>
    `Für den Wahlschlüssel müssen den nächsten Schritt tun: ${names}, bis ${until}.`,
  awaitsRoll: (needed, names) =>
    `Das Wählerverzeichnis muss veröffentlicht und unterschrieben werden. Nötige Unterschriften: ${needed}, und zwar von: ${names}.`,
  awaitsMandatory: (names) => `Ohne sie gibt es kein Ergebnis; sie müssen entschlüsseln: ${names}.`,
  awaitsMembers: (needed, names) =>
    `So viele Treuhänder müssen noch entschlüsseln: ${needed}, von: ${names}.`,
  awaitsShuffle: (name, until) =>
    `Bis ${until} muss die Stimmzettel mischen: ${name}. Sonst ist der nächste Treuhänder an der Reihe.`,
  awaitsTickets: {
    shuffle:
      'Die Treuhänder müssen einen Stapel verschlüsselter Einträge von Wählern mischen, ' +
      'die auf Papier abgestimmt haben.',
    decrypt:
      'Die Treuhänder müssen einen Stapel gemischter Einträge von Wählern entschlüsseln, ' +
      'die auf Papier abgestimmt haben.',
  },
  needsAll: (names) => `Dieser Schritt geht nicht ohne: ${names}.`,
  needsSome: (needed, names) =>
    `So viele Treuhänder fehlen für diesen Schritt noch: ${needed}, von: ${names}.`,
  awaitsPaper: (needed) =>
    `Die Stimmzettel auf Papier sind noch nicht ausgezählt, oder es sind sich noch nicht ${needed} Registerstellen über die Zahlen einig.`,

  turnout: 'Beteiligung',
  voters: 'Wähler im Verzeichnis',
  voted: 'Wähler, die abgestimmt haben',
  votedElectronically: 'Wähler, die elektronisch abgestimmt haben',
  nobody: 'keine',
  votedOnPaper: 'Wähler, die auf Papier abgestimmt haben',
  paperBallots: 'Stimmzettel auf Papier',
  ballots: 'Elektronische Stimmzettel, auch die später ersetzten',
  numberAndShare: (number, share) => `${number} (${share})`,
  numberOf: (number, all) => `${number} von ${all}`,

  result: 'Ergebnis',
  counting: 'Wird ausgezählt…',
  answer: 'Antwort',
  votes: 'Stimmen',
  weightedVotes: 'Stimmen nach Gewicht',
  electronic: 'Elektronisch',
  onPaper: 'Auf Papier',
  sum: 'Summe',
  share: 'Anteil',
  shares: 'Die Anteile beziehen sich auf alle, die abgestimmt haben.',
  sharesOfElectronic: 'Die Anteile beziehen sich auf alle, die elektronisch abgestimmt haben.',
  sharesOfSeveral:
    'Die Anteile beziehen sich auf alle, die abgestimmt haben. Wo mehrere Antworten möglich waren, können sie zusammen mehr als 100 % ergeben.',

  pollStory: (count) =>
    `${count} Wählergruppen beantworten dieselben Fragen. Jede Gruppe hat ihr eigenes Wählerverzeichnis und ihr eigenes Ergebnis.`,
  noSumYet: 'Noch hat keine Gruppe ein Ergebnis.',
  pollResult: 'Ergebnis aller Gruppen zusammen',
  partialResult: 'Summe der bisherigen Ergebnisse',
  otherDescriptions: (names) =>
    'Dieselbe Antwort bedeutet vielleicht nicht in jeder Gruppe dasselbe. ' +
    `Diese Gruppen haben eine andere Beschreibung oder Übersetzung als die erste Gruppe: ${names}.`,
  withoutSome: (names) => `Es fehlen noch die Stimmen von: ${names}.`,
  electoratesHeading: 'Wählergruppen',
  electorate: 'Gruppe',
  phase: 'Stand',
  phases: {
    draft: 'wird vorbereitet',
    frozen: 'ist bereit',
    open: 'Stimmabgabe läuft',
    sorting: 'wird ausgezählt',
    decrypting: 'wird ausgezählt',
    tallied: 'hat ein Ergebnis',
    abandoned: 'wurde abgebrochen',
  },

  translations: 'Übersetzungen',
  translationsMissing:
    'Die Abstimmung hat Übersetzungen, aber ihre Datei fehlt hier. Registerstellen sollten warten.',
  questions: 'Fragen',
  blank: 'Enthaltung',
  rule: (min, max, isBlankAllowed) => {
    const choice =
      min === max ? `${max} zu wählen` : min === 0 ? `Bis zu ${max} zu wählen` : `${min} bis ${max} zu wählen`
    return isBlankAllowed ? `${choice}, oder Enthaltung.` : `${choice}.`
  },

  dates: 'Termine',
  begins: 'Beginn der Stimmabgabe',
  ends: 'Ende der Stimmabgabe',

  key: 'Wer den Schlüssel hat',
  keyStory:
    'Die Stimmzettel sind verschlüsselt. Nach den Regeln entschlüsseln die Treuhänder nur die Summe aller Stimmzettel.',
  keyStoryMixed:
    'Die Stimmzettel sind verschlüsselt. Die Treuhänder mischen die Stimmzettel, bevor sie sie entschlüsseln. ' +
    'Dann kann jeder die Rangfolgen und Noten sehen, ohne Namen.',
  trustee: 'Treuhänder',
  part: 'Teil',
  parts: {
    mandatory: 'wird immer gebraucht',
    member: 'hat einen Teil des Schlüssels',
    'left-out': 'hat keinen Teil, weil er bei der Erzeugung des Schlüssels ausgelassen wurde',
  },
  wholeKey: 'hat den ganzen Schlüssel',
  hasShuffled: 'hat gemischt',
  hasDecrypted: 'hat entschlüsselt',
  isAwaited: 'wird erwartet',

  committee: 'Wer das Wählerverzeichnis führt',
  committeeRule: (needed, all) =>
    needed === all
      ? 'Alle diese Registerstellen müssen das Verzeichnis unterschreiben.'
      : `Das Verzeichnis müssen unterschreiben: ${needed} von ${all} Registerstellen.`,
  registrar: 'Registerstelle',
  signature: 'Unterschrift',
  hasSigned: 'hat unterschrieben',
  hasNotSigned: 'hat nicht unterschrieben',

  certified: (height, time) =>
    `Eine ausreichende Mehrheit der Einrichtungen, die dieses Protokoll führen, hat es unterschrieben: Block ${height}, ${time}. Ihr Browser hat die Unterschriften überprüft.`,

  recount: {
    title: 'Nachzählen',
    titleOf: (election) => `Nachzählen: ${election}`,
    here: 'Hier nachzählen',
    soFar: 'Die bisherigen Stimmzettel prüfen',
    story:
      'Ihr Gerät kann alle elektronischen Stimmzettel noch einmal zählen und jeden Beweis prüfen. ' +
      'Dafür wird kein Stimmzettel entschlüsselt.',
    size: (ballots, _count, size) =>
      `Anzahl der Stimmzettel im Protokoll: ${ballots}. Ihr Gerät lädt etwa ${size} von den Servern.`,
    fileHeading: 'Eine Datei nachzählen',
    fileStory:
      'Wenn Ihnen jemand anders das Protokoll als Datei gegeben hat, zählen Sie dieses nach: Dann sind Sie von diesen Servern unabhängig. Der Name der Datei endet auf .bel. Die Datei bleibt auf Ihrem Gerät, und Sie brauchen kein Netz.',
    proofsStory:
      'Wenn Sie auch eine Datei bekommen haben, die auf .proofs endet, wählen Sie beide Dateien zusammen.',
    file: 'Datei wählen oder hier ablegen',
    stop: 'Anhalten',
    stopped: 'Sie haben das Nachzählen angehalten.',

    loading: 'Das Protokoll wird von den Servern geladen',
    loaded: (entries, all, size) => `${entries} von ${all} Einträgen sind angekommen (${size}).`,
    busy: 'Alle Server sind beschäftigt. Diese Seite fragt sie gleich noch einmal.',
    stages: {
      reading: 'Das Protokoll wird gelesen',
      ballots: 'Jeder Stimmzettel wird geprüft',
      result: 'Das Ergebnis wird geprüft',
    },
    counted: (ballots, all) => `${ballots} von ${all} Stimmzetteln sind geprüft.`,
    checksNow: 'Was Ihr Gerät jetzt prüft',

    agrees: 'Das Nachzählen ergibt das beglaubigte Ergebnis.',
    agreesSoFar: 'Alle bisherigen Stimmzettel sind in Ordnung. Es gibt noch kein Ergebnis.',
    sound: 'Die Datei ist in Ordnung, und ihr Ergebnis folgt aus ihren Stimmzetteln.',
    soundUnproven: 'Die Datei hat jede Prüfung bestanden, aber ihr Ergebnis ist nicht vollständig bewiesen.',
    unproven:
      'Es fehlen Beweise dafür, dass die Treuhänder richtig entschlüsselt haben. ' +
      'Ohne sie könnte ein einzelner Treuhänder Rangfolgen oder Noten verändert haben, ' +
      'aber keine Summe von Stimmen. Die Beweise stehen in einer Datei, die auf .proofs endet. ' +
      'Ältere Abstimmungen haben diese Datei nicht.',
    irregular: (count) => `Rangfolgen oder Noten, die kein ehrliches Gerät geschrieben hätte: ${count}.`,
    soundSoFar: 'Die Datei ist in Ordnung. Sie hat noch kein Ergebnis.',
    alone:
      'Nur das Netz kann bestätigen, dass dies das vollständige Protokoll der Abstimmung ist. Es antwortet gerade nicht, oder es kennt diese Abstimmung nicht.',
    different:
      'Die Datei ist für sich in Ordnung, aber sie ist nicht das Protokoll, das die Einrichtungen unterschrieben haben.',
    earlier: 'Solange abgestimmt wird, ist das bei einer früher gespeicherten Datei normal.',
    unsound: 'Dieses Protokoll beweist sein Ergebnis nicht.',
    unsoundAdvice:
      'Bewahren Sie die Datei als Beweis auf, und sagen Sie es der Stelle, die die Abstimmung durchführt.',
    notARecord: 'Diese Datei ist kein Protokoll einer Abstimmung, oder sie ist beschädigt.',
    notARecordAdvice:
      'Wählen Sie eine Datei, deren Name auf .bel endet, oder holen Sie die Datei noch einmal.',
    recounted: 'Nachgezählt',
    certified: 'Beglaubigt',
    checked: 'Geprüfte Stimmzettel',
    counting: 'Stimmzettel, die zählen: einer je Wähler',
    duration: 'Dauer',
    seconds: (seconds) => `${seconds} s`,
    leftOut: (ballots, count) =>
      count === 1
        ? 'Im Protokoll fehlt 1 elektronischer Stimmzettel von jemandem, der auch auf Papier abgestimmt hat. Er zählt nicht.'
        : `Im Protokoll fehlen ${ballots} elektronische Stimmzettel von Leuten, die auch auf Papier abgestimmt haben. Sie zählen nicht.`,
    noOther: 'Ihr Gerät hat geprüft, dass kein anderer Stimmzettel fehlt.',

    checks: 'Alle Prüfungen',
    what: 'Was geprüft wurde',
    outcome: 'Ausgang',
    passed: 'bestanden',
    notYet: 'noch nicht',
    failed: 'NICHT BESTANDEN',
    words: {
      A01: 'Die Datei mit dem öffentlichen Protokoll ist vollständig und lesbar.',
      A02: 'Kein Teil des Protokolls wurde verändert: Jeder hat noch den Fingerabdruck, unter dem er abgelegt ist.',
      A03: 'Jeder Eintrag ist vollständig und von bekannter Art.',
      A04: 'Jeder Eintrag nennt den vorigen: Keiner wurde herausgenommen, eingefügt oder verschoben.',
      A05: 'Die Einträge kommen in der Reihenfolge einer Abstimmung: Eröffnung, Stimmzettel, Ende, Auszählung.',
      A06: 'Alles, worauf sich ein Eintrag bezieht, ist da, und sonst nichts.',
      A07: 'Fragen und Antworten sind vollständig und eindeutig.',
      A08: 'Das Wählerverzeichnis ist in Ordnung: Jeder Wähler hat einen gültigen Eintrag.',
      A09: 'Die Schlüssel der Treuhänder sind echt: Jeder hat bewiesen, dass er den geheimen Teil des seinen hat.',
      A10: 'Die Stimmzettel wurden mit dem Schlüssel verschlüsselt, den alle Treuhänder gemeinsam gebildet haben.',
      A11: 'Jeder Stimmzettel ist vollständig und für diese Abstimmung gemacht.',
      A12: 'Niemand hat abgestimmt, der nicht im Wählerverzeichnis steht.',
      A13: 'Kein Stimmzettel wurde zweimal eingetragen.',
      A14: 'Jeder Stimmzettel ist von seinem Wähler unterschrieben und beweist, dass er eine erlaubte Auswahl enthält.',
      A15: 'Die verschlüsselte Summe ist die der Stimmzettel, die zählen, also des letzten jedes Wählers, und keiner anderen.',
      A16:
        'Jeder Treuhänder, der seinen Teil dieser Summe entschlüsselt hat, ' +
        'tat das nur einmal, und die vorliegenden Beweise sind gültig.',
      A17: 'Beim Entschlüsseln haben so viele Treuhänder mitgewirkt, wie die Abstimmung verlangt.',
      A18: 'Das Ergebnis ist das, was die entschlüsselte Summe sagt.',
      A19: 'Jeder Treuhänder, der die Stimmzettel gemischt hat, hat dieselben Stimmen weitergegeben, nur in anderer Reihenfolge.',
      A20:
        'Die Stimmzettel wurden vor dem Entschlüsseln in eine geheime Reihenfolge gebracht, ' +
        'sodass das öffentliche Protokoll nicht sagt, von wem sie sind.',
    },

    save: 'Das Protokoll als Datei speichern',
    saveProofs: 'Die Beweise speichern, die zum Protokoll gehören',
    tool: 'Das offizielle Werkzeug von Belenios kann dieselbe Datei prüfen',
    again: 'Eine Datei nachzählen',
    back: 'Zurück zur Abstimmung',
  },

  records: {
    title: 'Wer was getan hat',
    titleOf: (election) => `Wer was getan hat: ${election}`,
    see: 'Ansehen, wer wann was getan hat',
    story:
      'Das sind alle Handlungen der Abstimmung in ihrer Reihenfolge. Die Einrichtungen, die das Protokoll führen, haben sie unterschrieben, und Ihr Browser hat die Unterschriften überprüft.',
    act: (act) => actText(act, ACTS),
    offices: {
      administrator: 'Verwaltung',
      registrar: 'Registerstelle',
      trustee: 'Treuhänder',
      validator: 'Einrichtung, die das Protokoll führt',
    },
    at: (time) => time,
    atLatest: (time) => `${time} oder davor`,
    atEarliest: (time) => `${time} oder danach`,
    days: 'Stimmzettel nach Tagen',
    daysStory:
      'Tage mit wenigen Stimmzetteln sind mit anderen zusammengefasst. Ein Tag beginnt um 00:00 Uhr UTC.',
    day: 'Tage',
    ballots: 'Stimmzettel',
    proofs: 'Unterschriften, für Fachleute',
    block: 'Block',
    signers: 'Unterschrieben von',
  },

  ways: 'Weitere Seiten',
  toAll: 'Alle Abstimmungen',
  toVoting: 'Abstimmen oder den eigenen Stimmzettel prüfen',
}
