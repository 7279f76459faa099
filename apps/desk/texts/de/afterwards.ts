/** The texts about the time after the vote in German. */
import type { Texts } from '../en.ts'

const PLACES: Texts['afterwards']['places'] = {
  codes: {
    name: 'Zugangscodes und Briefe',
    loss: 'Danach lässt sich kein Brief mehr drucken, und niemand kann mehr nachsehen, welchen Zugangscode ein Wähler hatte.',
    destroy: 'Alle Zugangscodes löschen',
  },
  register: {
    name: 'Das Register, das sagt, wem welcher Code gehört',
    loss: 'Danach kann niemand mehr herausfinden, ob eine bestimmte Person abgestimmt hat.',
    destroy: 'Register löschen',
  },
  lists: {
    name: 'Ihre Listen der Wähler mit Namen und Adressen',
    loss: 'Danach weiß das Programm nicht mehr, wer abstimmen konnte. Das Original in Ihrem eigenen Register bleibt, wie es ist.',
    destroy: 'Listen der Wähler löschen',
  },
  mails: {
    name: 'Die Liste der E-Mails an die Wähler',
    loss: 'Danach weiß das Programm nicht mehr, wer eine E-Mail bekommen hat und wessen Adresse falsch war.',
    destroy: 'Liste der E-Mails löschen',
  },
  paper: {
    name: 'Die Namen der Wähler auf Papier',
    loss: 'Danach kann niemand mehr herausfinden, wer versehentlich gestrichen wurde.',
    destroy: 'Namen der Wähler auf Papier löschen',
  },
  attendance: {
    name: 'Die Liste der Teilnehmer',
    loss: 'Danach kann niemand mehr zeigen, wer abgestimmt hat.',
    destroy: 'Liste der Teilnehmer löschen',
  },
}

const TOTALS: Texts['afterwards']['totals'] = {
  title: 'Die Stimmzettel auf Papier auszählen',
  secondTitle: 'Die Stimmzettel auf Papier auszählen: die zweite Person',
  ofOthers: 'Die Registerstellen zählen die Stimmzettel auf Papier aus. Hier ist nichts einzutippen.',
  firstStory:
    'Zwei Personen tippen nacheinander die Zahlen von der Zählliste ein. Keine sieht, was die andere eingetippt hat; so bleibt kein Tippfehler unbemerkt. Jetzt tippt die erste Person.',
  secondStory:
    'Die erste Person ist fertig. Lassen Sie jetzt eine andere Person hier Platz nehmen und die Zahlen von derselben Liste eintippen.',
  ballots: 'Stimmzettel auf Papier in der Urne, auch leere und ungültige',
  blank: 'Enthaltung',
  firstDone: 'Die erste Person ist fertig',
  secondDone: 'Die zweite Person ist fertig',
  noNumber: 'Tippen Sie eine ganze Zahl ein, und 0, wenn es keine gibt.',
  restart: 'Alle Zahlen noch einmal eintippen',
  differ:
    'Hier haben die beiden Personen verschiedene Zahlen eingetippt. Zählen Sie diese Stimmzettel noch einmal. Dann tippen beide Personen diese Zahlen noch einmal ein.',

  same: 'Beide Personen haben dieselben Zahlen eingetippt:',
  revealing:
    'Diese Summen werden öffentlich und zeigen, wie auf Papier gewählt wurde: ' +
    'Es gibt nur einen Stimmzettel, oder alle haben dieselbe Antwort. ' +
    'Fragen Sie die Wahlleitung, bevor Sie unterschreiben.',
  doubtful:
    'Hier stimmt vielleicht etwas nicht. Vergleichen Sie es mit der Zählliste, bevor Sie unterschreiben:',
  otherNumber: (ballots, struck) =>
    `Stimmzettel auf Papier: ${ballots}. Wähler, die gestrichen sind, weil sie auf Papier abgestimmt haben: ${struck}. Beide Zahlen sollten gleich sein.`,
  doubts: {
    impossible: 'Das sind mehr Stimmen, als die Stimmzettel auf Papier ergeben können.',
    'too-many': 'Das sind mehr Antworten, als auf den Stimmzetteln stehen können, die keine Enthaltung sind.',
    'too-few':
      'Das sind weniger Antworten als erwartet. Es stimmt nur, wenn einige Stimmzettel leer oder ungültig waren.',
  },
  replaces: 'Diese Zahlen ersetzen die, die Sie vorher unterschrieben haben.',
  sign: (ballots) =>
    ballots === 1
      ? 'Auszählung von 1 Stimmzettel auf Papier unterschreiben'
      : `Auszählung von ${ballots} Stimmzetteln auf Papier unterschreiben`,

  stated:
    'Sie haben diese Zahlen unterschrieben. Sie gelten, sobald genug Registerstellen dieselben unterschrieben haben.',
  agreed:
    'Die Registerstellen sind sich über die Stimmzettel auf Papier einig. Sie sind ein Teil des Ergebnisses.',
  overRoll:
    'Das sind mehr Stimmzettel oder Stimmen, als das Wählerverzeichnis hat. ' +
    'Solche Zahlen können nicht gelten. Zählen Sie noch einmal, und geben Sie alle Zahlen neu ein.',
  challenging:
    'Sie haben diese Zahlen unterschrieben, aber sie gelten nicht: ' +
    'Die Registerstellen haben sich auf andere geeinigt. ' +
    'Ihre Zahlen ersetzen diese nur, wenn genug Registerstellen sie unterschreiben. ' +
    'Wer sie vor dieser Einigung unterschrieben hat, muss noch einmal unterschreiben.',
  overruled:
    'Sie haben diese Zahlen unterschrieben, aber sie gelten nicht: ' +
    'Die Registerstellen haben sich danach auf andere geeinigt. ' +
    'Wenn Sie Ihre für richtig halten, zählen Sie noch einmal, ' +
    'geben Sie alle Zahlen neu ein und unterschreiben Sie erneut. Ihre frühere Unterschrift genügt nicht.',
  othersAgreed: 'Die Registerstellen haben sich auf diese Zahlen geeinigt, die jetzt gelten:',
  disagree:
    'Andere Registerstellen haben andere Zahlen unterschrieben. Rufen Sie dort an, und zählen Sie Folgendes gemeinsam noch einmal:',
  otherTotals: (registrar) => `${registrar} hat hier andere Zahlen:`,
  message: (election) =>
    `Guten Tag,\n\ndie Stimmzettel auf Papier der Abstimmung „${election}“ werden gerade ausgezählt, und Ihre Unterschrift wird gebraucht. Bitte öffnen Sie das Abstimmungsprogramm, wählen Sie die Abstimmung, und tippen Sie die Zahlen von der Zählliste ein. Die Zahlen gelten erst, wenn genug Registerstellen dieselben unterschrieben haben.\n\nMit freundlichen Grüßen`,
}

const RESULT: Texts['afterwards']['result'] = {
  title: 'Das Ergebnis',
  notYet: 'Es gibt noch kein Ergebnis. Es ist da, sobald genug Treuhänder mitgewirkt haben.',
  paperNotAgreed:
    'Eine Registerstelle hat Zahlen für Stimmzettel auf Papier unterschrieben, ' +
    'aber zu wenige andere haben dieselben unterschrieben. Sie gehören nicht zu diesem Ergebnis:',
  paperMissing: 'In diesem Ergebnis fehlen noch die Stimmen auf Papier:',

  ofAll: 'Das Ergebnis aller Gruppen',
  otherDescriptions: (names) =>
    'Dieselbe Antwort bedeutet vielleicht nicht in jeder Gruppe dasselbe. ' +
    `Diese Gruppen haben eine andere Beschreibung oder Übersetzung als die erste Gruppe: ${names}.`,
  withoutGroups: (groups) => `Diese Gruppen haben noch kein Ergebnis und sind nicht enthalten: ${groups}.`,

  question: 'Frage',
  answer: 'Antwort',
  electronic: 'Elektronisch',
  paper: 'Auf Papier',
  sum: 'Summe',
  votes: 'Stimmen',
  share: 'Anteil',
  people: 'Stimmzettel und Wähler',
  ballots: 'Stimmzettel',
  voted: 'Wähler, die abgestimmt haben',
  voters: 'Wähler im Verzeichnis',
  turnout: 'Beteiligung',
  saveTable: 'Als Tabelle speichern',

  announce: 'Das Ergebnis bekannt geben',
  notice: 'Text für den Aushang und die Zeitungen',
  noticeBegin: (election, ended) => `Ergebnis der Abstimmung „${election}“\nEnde der Stimmabgabe: ${ended}`,
  noticeWithoutPaper: 'Die Stimmen auf Papier werden noch ausgezählt und sind nicht enthalten.',
  noticeTurnout: (voted, voters, share) => `Beteiligung: ${voted} von ${voters} Wählern (${share})`,
  noticeEnd: 'Jeder kann die elektronischen Stimmzettel nachzählen.',
  noticeRecount: (address) => `Hier können Sie nachzählen: ${address}`,

  recount: 'Selbst nachzählen',
  recountStory:
    'Das Programm holt das öffentliche Protokoll aus dem Netz, prüft jeden Stimmzettel und zählt alle zusammen. Es schreibt auch den Bericht. Tun Sie das, bevor Sie das Ergebnis bekannt geben.',
  recountAgain:
    'Seit dem letzten Nachzählen hat sich etwas geändert, deshalb müssen Protokoll und Bericht neu erstellt werden.',
  recountNow: (ballots) => `Alle elektronischen Stimmzettel nachzählen (${ballots})`,
  isSound: (ballots) =>
    `Das Programm hat alle elektronischen Stimmzettel nachgezählt (${ballots}). Ihr Ergebnis ist richtig.`,
  isUnproven: (ballots) =>
    `Das Programm hat alle elektronischen Stimmzettel nachgezählt (${ballots}) und keinen Fehler gefunden. ` +
    'Für diese Abstimmung ist aber nicht vollständig bewiesen, ' +
    'dass die Treuhänder die Rangfolgen oder Noten richtig entschlüsselt haben.',
  isNotSound: 'Das öffentliche Protokoll beweist dieses Ergebnis nicht',
  isNotSoundStory:
    'Geben Sie das Ergebnis nicht bekannt. Speichern Sie das Protokoll als Beweis, und rufen Sie die Einrichtungen an, die das Netz betreiben.',
  openReport: 'Bericht öffnen, zum Lesen und Drucken',
  saveRecord: 'Öffentliches Protokoll speichern, für alle, die nachzählen wollen',
  saveProofs: 'Die Beweise der Entschlüsselung speichern',
}

const PUT_AWAY: Texts['afterwards']['putAway'] = {
  title: 'Die Abstimmung abschließen',
  stillNeeded: (until) =>
    `Die Stimmabgabe läuft noch bis ${until}. So lange können Briefe und Zugangscodes gebraucht werden, deshalb lässt sich noch nichts löschen.`,

  keep: 'Aufbewahren',
  recountFirst: 'Zuerst muss das Programm holen, was das Ergebnis beweist.',
  keepStory:
    'Diese Dateien beweisen das Ergebnis, auch noch in vielen Jahren. Sie sind öffentlich. Geben Sie sie ins Archiv Ihrer Gemeinde.',
  kept: {
    record: {
      name: 'Das öffentliche Protokoll',
      story: 'Alle Stimmzettel, verschlüsselt. Damit kann jeder das Ergebnis nachzählen.',
    },
    proofs: {
      name: 'Die Beweise der Entschlüsselung',
      story:
        'Sie zeigen, dass die Treuhänder richtig entschlüsselt haben. ' +
        'Bewahren Sie sie mit dem öffentlichen Protokoll auf.',
    },
    report: {
      name: 'Der Bericht',
      story:
        'Das Ergebnis, wer wann was getan hat, und wie man alles überprüft, auf Englisch. Drucken Sie ihn auch aus.',
    },
    table: { name: 'Das Ergebnis als Tabelle', story: 'Für Ihre eigenen Berechnungen.' },
    roll: {
      name: 'Das unterschriebene Verzeichnis der Zugangscodes',
      story: 'Es enthält keine Namen und keine Geheimnisse.',
    },
    network: {
      name: 'Die Gründungsdatei des Netzes',
      story: 'Nur mit ihr lässt sich der Bericht überprüfen.',
    },
  },
  keys: 'Ihre Schlüssel',
  keysStory:
    'Sie brauchen sie für die nächste Abstimmung. Sie sind geheim: Schließen Sie die Kopien ein, und geben Sie sie nicht ins Archiv.',
  tooLarge:
    'Das öffentliche Protokoll ist zu groß für eine Zip-Datei. Speichern Sie es einzeln, neben der Zip-Datei.',
  saveAll: 'Alles speichern, was aufzubewahren ist',
  archivedStory: 'Wenn die Dateien im Archiv sind, sagen Sie es hier:',
  archived: 'Sie sind im Archiv der Gemeinde',
  archivedOn: (time) => `Im Archiv der Gemeinde seit: ${time}.`,
  notArchived: 'Doch nicht im Archiv',
  readMe: (election, ended) =>
    [
      `Abstimmung „${election}“`,
      `Ende der Stimmabgabe: ${ended}`,
      '',
      'Diese Dateien beweisen das Ergebnis. Alle sind öffentlich.',
      '',
      'report.html      der Bericht, auf Englisch. ' +
        'Jeder Browser öffnet ihn; er sagt auch, wie man alles noch einmal überprüft.',
      'result.xlsx      das Ergebnis als Tabelle',
      'election.bel     das öffentliche Protokoll mit allen Stimmzetteln, die verschlüsselt sind',
      'election.proofs  die Beweise der Entschlüsselung, falls die Abstimmung welche hat; ' +
        'sie gehören neben election.bel',
      'roll.json        das unterschriebene Verzeichnis der Zugangscodes, ohne Namen, falls es auf diesem Computer ist',
      'genesis.json     die Gründungsdatei des Netzes',
      '',
      'Um das Ergebnis ohne Netz nachzuzählen, installieren Sie psephos und geben diesen Befehl ein:',
      '',
      '  psephos audit election.bel',
      '',
    ].join('\r\n'),

  destroy: 'Vernichten',
  destroyStory: 'In diesen Dateien geht es um Personen. Bei jeder steht, ab wann sie niemand mehr braucht.',
  nothingLeft: 'Auf diesem Computer sind keine Dateien mehr über die Wähler dieser Abstimmung.',
  from: (day) => `Ab ${day}.`,
  deletedOn: (time) => `Gelöscht: ${time}.`,
  contest: 'Bis wann kann die Abstimmung angefochten werden?',
  contestHint: 'Das steht in Ihren Vorschriften.',
  noDay: 'Wählen Sie einen Tag.',
  forGood: 'Was Sie hier löschen, ist endgültig verloren.',
  early: (day) => `Vielleicht brauchen Sie das noch bis ${day}, falls jemand die Abstimmung anficht.`,
  elsewhere: 'Was das Programm nicht löschen kann',
  elsewhereList: [
    'Briefe, die zurückkamen oder nie verschickt wurden: Geben Sie sie in den Aktenvernichter.',
    'Listen und Briefe, die Sie anderswo gespeichert haben, zum Beispiel unter den Downloads oder auf einem USB-Stick.',
    'Sicherungen des Ordners, in dem das Programm arbeitet.',
    'Was andere Registerstellen auf ihren Computern haben.',
  ],
}

export const AFTERWARDS: Texts['afterwards'] = {
  places: PLACES,
  totals: TOTALS,
  result: RESULT,
  putAway: PUT_AWAY,
}
