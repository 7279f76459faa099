/** The texts about the time while people vote, in German. */
import type { Texts } from '../en.ts'

export const VOTING: Texts['voting'] = {
  title: 'Während der Stimmabgabe',
  voted: 'Haben abgestimmt',
  share: (part, whole, percent) =>
    percent === '' ? `${part} von ${whole} Wählern` : `${part} von ${whole} Wählern (${percent})`,
  electronic: 'Mit einem Zugangscode',
  paper: 'Auf Papier',
  begins: 'Beginn der Stimmabgabe',
  ends: 'Ende der Stimmabgabe',
  ended: 'Ende der Stimmabgabe',
  newsLabel: 'Text für Ihre Website oder eine Zeitung',
  newsBefore: (election, from, until, page) =>
    `Abstimmung „${election}“\n\nBeginn der Stimmabgabe: ${from}\nEnde der Stimmabgabe: ${until}${page === '' ? '' : `\n\nStimmen Sie hier mit dem Zugangscode aus Ihrem Brief ab: ${page}`}`,
  news: (election, share, time, until, page) =>
    `Abstimmung „${election}“\n\nStand: ${time}\nBisher haben abgestimmt: ${share}\nEnde der Stimmabgabe: ${until}${page === '' ? '' : `\n\nStimmen Sie hier mit dem Zugangscode aus Ihrem Brief ab: ${page}`}`,
  newsAfter: (election, share) =>
    `Die Stimmabgabe für „${election}“ ist beendet. Teilgenommen haben ${share}.`,

  help: '„Mein Code funktioniert nicht“',
  helpStory:
    'Wenn jemand anruft, tippen Sie den Namen ein. Tippen Sie hier nie einen Zugangscode ein, und lassen Sie sich keinen vorlesen: Wer ihn hört, kann damit abstimmen.',
  reveals:
    'Sie werden sehen, ob diese Person abgestimmt hat. Das ist ihr Geheimnis. Sehen Sie nur nach, wenn sie Sie darum bittet, und sagen Sie es niemandem sonst. Das Netz erfährt, dass jemand fragt, aber nicht, nach wem.',
  noRegister:
    'Auf diesem Computer steht nicht, welcher Zugangscode wem gehört. Deshalb können Sie hier niemandem helfen, dessen Code nicht funktioniert.',
  name: 'Name des Wählers',
  nameHint: 'Ein Teil des Namens genügt. Sie können eine Nummer oder eine Adresse hinzufügen.',
  find: 'Suchen',
  noName: 'Tippen Sie einen Teil des Namens ein.',
  isCode:
    'Das sieht aus wie ein Zugangscode. Niemand außer dem Wähler darf ihn sehen. Tippen Sie stattdessen den Namen ein, und sagen Sie dem Anrufer, dass er den Code niemandem vorlesen soll.',
  found: (count) =>
    count === 1
      ? 'Eine Person wurde gefunden. Wählen Sie den Namen:'
      : `${count} Personen wurden gefunden. Wählen Sie eine davon:`,
  foundMany: (count, shown) =>
    `${count} Personen wurden gefunden. Hier sind die ersten ${shown}; tippen Sie mehr vom Namen ein, um die anderen zu sehen.`,
  nobody: 'Niemand mit diesem Namen steht im Wählerverzeichnis',
  whatToSay: 'Was Sie sagen können:',
  sayNobody: [
    'Wie schreibt man Ihren Namen? Hatten Sie früher einen anderen?',
    'Wenn Sie wirklich nicht im Verzeichnis stehen, können Sie dieses Mal nicht abstimmen: Während einer Abstimmung kann niemand das Verzeichnis ändern. Ich kann Ihnen sagen, wo Sie sich beschweren können.',
  ],
  cases: {
    'not-voted': 'Diese Person kann abstimmen. Es ist noch kein Stimmzettel von ihr angekommen.',
    voted: 'Ein Stimmzettel dieser Person ist angekommen und zählt.',
    ticked: 'Das Wahllokal hat diese Person abgehakt, weil sie auf Papier abgestimmt hat.',
    'on-paper':
      'Diese Person hat auf Papier abgestimmt, deshalb zählt kein elektronischer Stimmzettel mehr von ihr.',
    'not-on-roll': 'Der Code dieser Person steht nicht im unterschriebenen Wählerverzeichnis.',
  },
  say: {
    'not-voted': [
      'Bitte nehmen Sie Ihren Brief, und vergleichen Sie den Code Gruppe für Gruppe mit dem, was Sie eingetippt haben. Groß- und Kleinbuchstaben sind verschieden.',
      'In einem Code gibt es nie eine Null, ein großes I, ein großes O oder ein kleines L.',
      'Bitte prüfen Sie, ob der Brief zu dieser Abstimmung gehört. Codes früherer Abstimmungen gelten nicht mehr.',
      'Wenn Sie Ihren Brief verloren haben, drucken wir ihn noch einmal. Vorher muss ich sicher sein, dass Sie es wirklich sind.',
      'Sie können auch auf Papier abstimmen.',
    ],
    voted: [
      'Wenn Sie abgestimmt haben, ist alles in Ordnung. Sie können mit demselben Code noch einmal abstimmen: Es zählt nur Ihr letzter Stimmzettel.',
      'Wenn Sie nicht abgestimmt haben, hat jemand anders Ihren Code benutzt. Bitte stimmen Sie auf Papier ab: Dann zählt kein elektronischer Stimmzettel von Ihnen.',
      'Wenn Sie nicht kommen können, stimmen Sie mit Ihrem Code noch einmal ab, so spät wie möglich.',
    ],
    ticked: [
      'Wenn Sie auf Papier abgestimmt haben, ist alles in Ordnung. Sie brauchen Ihren Code nicht.',
      'Wenn nicht, wurde versehentlich jemand abgehakt. Ich rufe jetzt gleich im Wahllokal an, denn das lässt sich noch kurze Zeit berichtigen.',
    ],
    'on-paper': [
      'Wenn Sie auf Papier abgestimmt haben, ist alles in Ordnung. Sie brauchen Ihren Code nicht.',
      'Wenn nicht, wurden Sie versehentlich gestrichen. Sie können noch abstimmen, aber nur auf Papier.',
    ],
    'not-on-roll': [
      'Ich muss herausfinden, woran das liegt, und rufe Sie zurück. Inzwischen können Sie auf Papier abstimmen.',
    ],
  },
  printAgain: 'Den Brief noch einmal drucken',
}

/** What went wrong, then what to do, by the codes of errors. */
export const POLLING_ERRORS: Readonly<Record<string, string>> = {
  'unknown-credential':
    'Eine dieser Personen steht nicht im Verzeichnis, das die Registerstellen unterschrieben haben. Unten steht, welche: Nehmen Sie den Haken bei ihr zurück, und versuchen Sie es dann noch einmal.',
  'register-differs':
    'Das Register auf diesem Computer passt nicht zum Verzeichnis, das die Registerstellen unterschrieben haben. Es wurde nichts gespeichert. Rufen Sie die Registerstelle an, die die Zugangscodes erzeugt hat.',
  'records-incomplete':
    'Das Netz hat einen Teil seines Protokolls weggelassen. Es wurde nichts geändert. Versuchen Sie es in einigen Minuten erneut.',
}

export const PAPER: Texts['paper'] = {
  title: 'Wähler auf Papier',
  story:
    'Haken Sie alle ab, die einen Stimmzettel auf Papier in die Urne werfen. Später streichen Sie alle zusammen: Dann zählt kein elektronischer Stimmzettel mehr von ihnen, und niemand stimmt zweimal ab.',
  noRegister:
    'Auf diesem Computer steht nicht, welcher Zugangscode wem gehört. Übernehmen Sie die Datei der Registerstelle, die die Wähler abhakt.',

  notRegistrar: 'Nur eine Registerstelle kann Wähler streichen.',
  youAreAwaited: (count) =>
    count === 1
      ? 'Auch Sie müssen noch 1 Wähler streichen, der auf Papier abgestimmt hat.'
      : `Auch Sie müssen noch ${count} Wähler streichen, die auf Papier abgestimmt haben.`,

  until: 'Streichen bis',
  left: 'Verbleibende Zeit (Stunden:Minuten)',
  margin: (minutes) =>
    `Beenden Sie die Abstimmung auf Papier mindestens ${minutes} Minuten früher. Wenn eine Streichung zu spät ankommt, zählt der elektronische Stimmzettel.`,

  tick: 'Einen Wähler abhaken',
  find: 'Suchen',
  found: (count) =>
    count === 1
      ? 'Eine Person wurde gefunden. Wählen Sie den Namen, um sie abzuhaken:'
      : `${count} Personen wurden gefunden. Wählen Sie die richtige, um sie abzuhaken:`,
  isTicked: 'Schon abgehakt',
  nobody: 'Niemand mit diesem Namen steht im Wählerverzeichnis. Es wurde niemand abgehakt.',

  byList: 'Eine ganze Liste abhaken',
  listStory:
    'Nehmen Sie die Liste des Wahllokals: einen Namen auf jeder Zeile, und dazu eine Nummer oder Adresse, wo zwei Personen gleich heißen.',
  listTitle: 'Ist das die Liste der Wähler auf Papier?',
  matched: 'Unter den Wählern gefunden',
  alreadyTicked: 'Schon abgehakt',
  unclear: 'Nicht eindeutig',
  severalPeople: (name) => `${name}: mehrere Personen`,
  noPerson: (name) => `${name}: niemand`,
  otherDetails: (name) =>
    `${name}: Im Wählerverzeichnis steht bei diesem Namen eine andere Nummer oder Adresse`,
  absentPerson: (name) => `${name}: keine Anmeldung gefunden`,
  likeHeading: (name) =>
    `${name}: sieht aus wie ein Titel, eine Überschrift oder eine Summe, ist aber auch ein Wähler`,
  absentStory:
    'Diese Personen stehen im Wählerverzeichnis, aber hier liegt keine Anmeldung von ihnen vor. ' +
    'Wählen Sie keine andere Person mit demselben Namen aus.',
  unclearStory:
    'Namen, die nicht eindeutig sind, werden nicht abgehakt. Sie finden sie auf der nächsten Seite und haken sie dort einzeln ab.',
  take: (count) => (count === 1 ? '1 Wähler abhaken' : `${count} Wähler abhaken`),

  stillUnclear: 'Noch zu finden',
  stillUnclearStory: 'Diese Namen standen auf einer Liste und passen zu niemandem oder zu mehreren Personen.',
  lookFor: (name) => `${name} suchen`,
  drop: (name) => `${name} entfernen`,
  dropShort: 'Entfernen',

  waiting: (count) => (count === 1 ? '1 Wähler ist abgehakt' : `${count} Wähler sind abgehakt`),
  nobodyWaiting: 'Zurzeit ist niemand abgehakt.',
  notStruck: 'Noch sind diese Wähler nicht gestrichen. Bis dahin können Sie einen Haken wieder zurücknehmen.',
  latest: (count) => `Die letzten ${count}:`,
  untick: 'Zurücknehmen',
  untickName: (name) => `${name} zurücknehmen`,
  takenFiles: 'Dateien anderer Registerstellen, die älteste zuerst',
  takenFile: (number) => `Datei ${number}`,
  untickFile: 'Alle Haken aus dieser Datei zurücknehmen',
  goOn: (count) => (count === 1 ? '1 Wähler noch einmal ansehen' : `${count} Wähler noch einmal ansehen`),
  struck: (count) =>
    count === 1 ? 'Sie haben 1 Wähler gestrichen.' : `Sie haben ${count} Wähler gestrichen.`,

  strikeTitle: 'Wähler auf Papier streichen',
  strikeStory:
    'Vergleichen Sie diese Namen mit der Liste des Wahllokals. Wer gestrichen ist, kann nur noch auf Papier abstimmen. Ein elektronischer Stimmzettel von ihm zählt nicht, auch wenn er schon angekommen ist.',
  unclearLeft: (count) =>
    count === 1
      ? '1 Name von Ihren Listen muss noch gefunden werden. Das können Sie danach tun, und den Wähler dann streichen.'
      : `${count} Namen von Ihren Listen müssen noch gefunden werden. Das können Sie danach tun, und diese Wähler dann streichen.`,
  rankings:
    'Rangfolgen und Noten auf Papier werden nicht mitgezählt. ' +
    'Das Ergebnis enthält nur die elektronischen und kann deshalb nicht sagen, wer gewonnen hat. ' +
    'Wenn Sie Wähler streichen, ' +
    'müssen Sie die elektronischen Stimmzettel und die auf Papier selbst zusammen auszählen.',
  station: 'Wahllokal:',
  unchecked: '(nicht geprüft)',
  uncheckedStory:
    'Das Programm kann die markierten Namen nicht prüfen. Sie stammen aus der Datei einer anderen Registerstelle, ' +
    'und die Codes daneben könnten anderen Personen gehören. Deren Stimmzettel würden dann nicht zählen.',
  trustQuestion: 'Wollen Sie Wähler streichen, die nicht geprüft sind?',
  trust: 'Ja, ich verlasse mich auf die andere Registerstelle',
  noTrust: 'Nein, ihre Haken zurücknehmen',
  noAnswer: 'Wählen Sie Ja oder Nein.',
  forGood: 'Niemand kann das rückgängig machen.',
  strike: (count) => (count === 1 ? '1 Wähler streichen' : `${count} Wähler streichen`),
  changed:
    'Die Liste hat sich inzwischen geändert, vielleicht in einem anderen Fenster. Sehen Sie sie noch einmal an.',

  others: 'Andere Registerstellen',
  othersStory: (count, needed, names) =>
    `${count === 1 ? 'Bei 1 Wähler' : `Bei ${count} Wählern`} gilt das noch nicht: ${needed === 1 ? 'Eine weitere Registerstelle muss' : `${needed} weitere Registerstellen müssen`} dasselbe tun. Fragen Sie: ${names}.`,
  saveFile: 'Datei für die anderen Registerstellen speichern',
  fileStory:
    'In der Datei stehen die Namen von Leuten, die auf Papier abgestimmt haben. Geben Sie sie nur den anderen Registerstellen, und nicht mit gewöhnlicher E-Mail.',
  askThem: 'Text zum Verschicken',
  askText: (election, until) =>
    `Guten Tag,\n\nbei der Abstimmung „${election}“ haben Wähler auf Papier abgestimmt. Damit niemand zweimal abstimmt, müssen auch Sie diese Wähler streichen, und zwar bis ${until}. Bitte öffnen Sie das Abstimmungsprogramm, wählen Sie die Abstimmung und „Wähler streichen, die auf Papier abstimmen“, und übernehmen Sie die Datei, die Sie von mir bekommen. Vergleichen Sie die Namen vorher mit der Liste des Wahllokals.\n\nMit freundlichen Grüßen`,
  takeOver: 'Die Datei einer anderen Registerstelle übernehmen',
  takeOverFile: 'Die Datei von der anderen Registerstelle',
  takeOverHint: 'Ihr Name beginnt mit „voters-on-paper“.',
  takeOverButton: 'Übernehmen',
  noFile: 'Wählen Sie die Datei, die Ihnen die andere Registerstelle gegeben hat.',
  badFile:
    'Das ist keine Datei mit Wählern auf Papier. Bitten Sie die andere Registerstelle noch einmal darum.',
  contradicts: (names) =>
    `Diese Datei stimmt nicht mit dem Register auf diesem Computer überein, zum Beispiel hier: ${names}. ` +
    'Sie könnte die Stimmzettel anderer Personen aus der Zählung nehmen. ' +
    'Es wurde niemand abgehakt. Rufen Sie die anderen Registerstellen an.',
  otherElection:
    'Diese Datei enthält Wähler, die nicht im Verzeichnis dieser Abstimmung stehen. ' +
    'Es wurde niemand abgehakt. Bitten Sie um die richtige Datei.',

  lateTitle: 'Die Stimmabgabe ist beendet',
  allDone: 'Alle abgehakten Wähler wurden rechtzeitig gestrichen. Niemand hat zweimal abgestimmt.',
  noneTicked: 'Auf diesem Computer wurde niemand abgehakt.',
  late: (count) =>
    count === 1
      ? '1 Wähler wurde abgehakt, aber nicht rechtzeitig gestrichen. Wenn er auch elektronisch abgestimmt hat, zählen beide Stimmzettel.'
      : `${count} Wähler wurden abgehakt, aber nicht rechtzeitig gestrichen. Wenn sie auch elektronisch abgestimmt haben, zählen beide Stimmzettel.`,
  lookTwice: 'Herausfinden, wer zweimal abgestimmt hat',
  noneTwice:
    'Keiner von ihnen hat elektronisch abgestimmt. Mehr ist nicht zu tun: Zählen Sie die Stimmzettel auf Papier aus wie gewohnt.',
  twice: (count) =>
    count === 1
      ? '1 Person hat elektronisch und auf Papier abgestimmt:'
      : `${count} Personen haben elektronisch und auf Papier abgestimmt:`,
  twiceSteps: [
    'Sagen Sie es denen, die die Auszählung leiten, bevor die Urne geöffnet wird.',
    'Wenn die Stimmzettel noch in Umschlägen mit Namen sind, legen Sie die Umschläge dieser Personen ungeöffnet beiseite.',
    'Wenn nicht, schreiben Sie in die Niederschrift, wie viele Personen zweimal abgestimmt haben. Dann kann jeder beurteilen, ob das am Ergebnis etwas ändern könnte.',
  ],
}

export const ATTENDANCE: Texts['attendance'] = {
  title: 'Liste der Teilnehmer',
  notYet: 'Diese Liste kann erst erstellt werden, wenn die Stimmabgabe beendet ist.',
  noRegister:
    'Nur die Registerstelle, die die Zugangscodes erzeugt hat, kann diese Liste erstellen, und zwar auf dem Computer mit den Codes.',
  story:
    'Manche Gesetze verlangen eine Liste der Personen, die abgestimmt haben. Darin stehen ihre Namen, und ob sie auf Papier abgestimmt haben. Es steht nicht darin, wann jemand abgestimmt hat, und wie, kann niemand herausfinden.',
  danger:
    'Bei den meisten Abstimmungen darf es keine solche Liste geben, denn damit kann man Leute unter Druck setzen, die nicht abgestimmt haben. Erstellen Sie sie nur, wenn ein Gesetz oder Ihre Satzung es verlangt.',
  reasonField: 'Welches Gesetz oder welche Vorschrift verlangt die Liste?',
  reasonHint: 'Das steht dann auf der Liste.',
  noReason: 'Nennen Sie das Gesetz oder die Vorschrift. Ohne sie dürfen Sie diese Liste nicht erstellen.',
  untilField: 'Wann muss die Liste vernichtet werden?',
  untilHint: 'Das sagt Ihr Gesetz. Das Programm erinnert Sie an diesem Tag.',
  noDay: 'Wählen Sie einen Tag in der Zukunft.',
  make: 'Liste erstellen',

  reason: 'Grund',
  until: 'Zu vernichten am',
  deleteOn: (day) => `Vernichten Sie diese Liste am ${day}.`,
  reminder: (election) =>
    `Die Liste der Teilnehmer an der Abstimmung „${election}“ muss jetzt vernichtet werden.`,
  isDue: 'Der Tag ist gekommen: Vernichten Sie diese Liste jetzt, auch alle Kopien auf Papier.',
  print: 'Liste öffnen, um sie zu drucken',
  save: 'Als Tabelle speichern',
  copies:
    'Schreiben Sie auf, wo Sie Kopien ablegen. Das Programm kann nur die Liste auf diesem Computer löschen.',
  destroy: 'Liste der Teilnehmer löschen',
  deletedOn: (time) => `Die Liste wurde gelöscht: ${time}.`,
  table: {
    name: 'Name',
    number: 'Nummer',
    email: 'E-Mail',
    way: 'Abgestimmt',
    ways: { electronic: 'Mit einem Zugangscode', paper: 'Auf Papier' },
  },
}
