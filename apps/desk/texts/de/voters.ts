/** The texts about the list of voters, their codes and the signatures, in German. */
import type { Texts } from '../en.ts'

export const VOTERS: Texts['voters'] = {
  title: 'Wählerverzeichnis',
  story:
    'Nehmen Sie die Liste so, wie Sie sie haben. Das Programm zeigt Ihnen zuerst, was es verstanden hat.',
  file: 'Die Datei mit der Liste',
  fileHint: 'Eine Tabelle von Excel oder einem anderen Programm: .xlsx, .ods, .csv.',
  pasted: 'Oder fügen Sie die Liste hier ein',
  pastedHint: 'Markieren Sie die Zellen in Ihrer Tabelle, kopieren Sie sie, und fügen Sie sie hier ein.',
  nothing: 'Wählen Sie eine Datei, oder fügen Sie die Liste ein.',

  isRight: 'Ist das richtig?',
  count: 'Wähler',
  votes: 'Stimmen',
  sheet: 'Blatt',
  leftOut: 'Zeilen ohne Wähler',
  line: (number) => `Zeile ${number}:`,
  added: 'Neu seit der letzten Liste',
  removed: 'Nicht mehr auf der Liste',
  changed: 'Mit einer anderen Zahl von Stimmen',
  name: 'Name',
  id: 'Nummer',
  email: 'E-Mail',
  spelling: (names) => `Sind diese Namen richtig geschrieben? ${names}`,
  take: (count) => (count === 1 ? '1 Wähler übernehmen' : `${count} Wähler übernehmen`),
  other: 'Lieber eine andere Datei nehmen',
  questions: {
    encoding:
      'Es steht nicht fest, wie die Namen in dieser Datei geschrieben sind. Wählen Sie die richtige Schreibweise:',
    sheet: 'Diese Mappe hat mehrere Blätter. Welches ist das Wählerverzeichnis?',
    nameColumn: 'In welcher Spalte stehen die Namen?',
    weightColumn:
      'Eine Spalte enthält Zahlen. Wenn es Zahlen von Stimmen sind, wählen Sie diese Spalte; wenn nicht, wählen Sie die Spalte mit den Namen.',
    hiddenRows:
      'In dieser Datei sind einige Zeilen ausgeblendet, vielleicht durch einen Filter. Sind diese Leute auch Wähler?',
  },
  wrong:
    'In dieser Datei muss zuerst etwas berichtigt werden. Berichtigen Sie es in Ihrer Tabelle, speichern Sie sie, und wählen Sie sie noch einmal.',
  faults: {
    'name-missing': (line) => `Zeile ${line}: Der Name fehlt.`,
    'votes-unclear': (line, name) =>
      `Zeile ${line}: Die Zahl der Stimmen von „${name}“ fehlt oder ist keine ganze Zahl.`,
    'cell-unclear': (line, name) =>
      `Zeile ${line}: Bei „${name}“ kann eine Zelle nicht stimmen. Vielleicht sind Buchstaben oder Ziffern verloren gegangen.`,
    twice: (lines, name) =>
      `„${name}“ kommt zweimal vor, in den Zeilen ${lines}. Löschen Sie eine Zeile, oder geben Sie beiden Zeilen verschiedene Nummern oder E-Mail-Adressen.`,
  },

  isWrong: 'Das Programm hat etwas falsch verstanden',
  guess: 'Das Programm entscheidet',
  nameColumn: 'Spalte mit den Namen',
  weightColumn: 'Spalte mit den Zahlen der Stimmen',
  spelled: 'Welche Schreibweise ist richtig?',
  hiddenRows: 'Ausgeblendete Zeilen',
  keep: 'Sie sind Wähler',
  skip: 'Sie weglassen',
  read: 'Liste neu lesen',

  taken: (count) =>
    count === 1 ? '1 Wähler steht im Verzeichnis.' : `${count} Wähler stehen im Verzeichnis.`,
  replace: 'Eine neuere Liste nehmen',
  isFixed: 'Diese Wähler haben ihre Zugangscodes, deshalb lässt sich das Verzeichnis nicht mehr ändern.',
}

export const CODES: Texts['codes'] = {
  title: 'Zugangscodes',
  story: (count) =>
    `Das Programm erzeugt für jeden der ${count} Wähler einen geheimen Zugangscode. Dann veröffentlicht es ein Verzeichnis ohne Namen und unterschreibt es mit Ihrem Schlüssel.`,
  secret:
    'Wer einen Zugangscode hat, kann damit abstimmen. Die Codes bleiben auf diesem Computer, bis Sie sie löschen. Sperren Sie den Bildschirm, wenn Sie weggehen.',
  make: (count) => `${count} Zugangscodes erzeugen und das Verzeichnis veröffentlichen`,
  goOn: 'Das Verzeichnis weiter veröffentlichen',
  done: 'Die Zugangscodes sind erzeugt, und das Verzeichnis ist veröffentlicht und unterschrieben.',
  ofOthers: 'Eine andere Registerstelle erzeugt die Zugangscodes.',
  forOthers:
    'Die anderen Registerstellen brauchen diese Datei, um das Verzeichnis zu vergleichen. Sie ist öffentlich und enthält keine Namen.',
  saveRoll: 'Datei für die anderen Registerstellen speichern',
  registerStory:
    'Sie brauchen auch das Register, um die Personen zu vergleichen. ' +
    'Es enthält Namen, aber keine Zugangscodes, und es zeigt, wer abgestimmt hat. ' +
    'Geben Sie es nur den anderen Registerstellen, und nicht per gewöhnlicher E-Mail.',
  saveRegister: 'Register speichern',
  replaces:
    'Diese Liste ersetzt Ihre frühere. Das Programm erzeugt neue Zugangscodes. Die alten bleiben, bis eine Liste angenommen ist. ' +
    'Die anderen Registerstellen brauchen die neuen Dateien und müssen noch einmal unterschreiben.',
}

export const COMPARE: Texts['compare'] = {
  title: 'Das Wählerverzeichnis vergleichen und unterschreiben',
  story: (publisher, count) =>
    `${publisher} hat ein Verzeichnis von Zugangscodes veröffentlicht. ` +
    `Das Programm vergleicht dessen Register mit Ihrem eigenen Verzeichnis (Wähler: ${count}): ` +
    'jede Person und die Zahl ihrer Stimmen. Es unterschreibt nur, wenn beides übereinstimmt. ' +
    'Es bewahrt das Register auf, um später Wähler auf Papier zu prüfen.',
  keepStory:
    'Die Registerstellen haben das Verzeichnis angenommen. ' +
    'Bis die Abstimmung beginnt, können Sie sein Register noch mit Ihrer eigenen Liste vergleichen. ' +
    'Das Programm bewahrt das Register dann auf, um Wähler auf Papier zu prüfen.',
  limits: 'Was dieser Vergleich nicht zeigen kann',
  limitsStory: 'Die Registerstelle, die die Zugangscodes erzeugt hat, kann weiterhin:',
  limitsList: [
    'für Personen abstimmen, die selbst nicht abstimmen. ' +
      'Das fällt auf, wenn eine solche Person fragt, ob in ihrem Namen ein Stimmzettel angekommen ist.',
    'Personen einen falschen Code schicken oder keinen. ' +
      'Das fällt auf, wenn sie nicht abstimmen können. Nehmen Sie ihre Beschwerden deshalb ernst.',
    'im Register Codes neben die falschen Namen setzen. ' +
      'Das fällt auf, wenn jemand erfährt, er habe auf Papier abgestimmt, obwohl das nicht stimmt.',
  ],
  withdraws:
    'Sie haben schon eine andere Liste unterschrieben. Wenn Sie diese unterschreiben, tritt sie an deren Stelle.',
  twoLists: (publisher) =>
    `Auch Sie haben ein Verzeichnis von Zugangscodes veröffentlicht, und nur eines kann gelten. Rufen Sie ${publisher} an, und einigen Sie sich auf eines. Wenn es das andere ist, unterschreiben Sie es hier; Ihre eigenen Zugangscodes sind dann wertlos.`,
  listFirst: 'Zum Vergleichen brauchen Sie eine eigene Liste der Wähler aus demselben Register.',
  file: 'Die Datei von der anderen Registerstelle',
  fileHint: 'Sie heißt roll.json. Bitten Sie darum, wenn Sie sie nicht haben.',
  noFile: 'Wählen Sie die Datei, die Ihnen die andere Registerstelle geschickt hat.',
  register: 'Das Register',
  registerHint: 'Es heißt register.csv. Es sagt, wem welcher Code gehört. Halten Sie es deshalb geheim.',
  noRegister: 'Wählen Sie das Register. Ohne Register kann das Programm die Personen nicht vergleichen.',
  trustQuestion:
    'Falls das Register kein Siegel hat: ' +
    'Bestätigen alle anderen Registerstellen, dass sein Absender die Codes erzeugt hat?',
  trust: 'Ja, ich habe jede gefragt',
  noTrust: 'Nein, nur ein Register mit Siegel annehmen',
  strangers: 'Nicht auf Ihrer Liste, oder doppelt',
  missing: 'Auf Ihrer Liste, aber ohne Code',
  ownCodes: 'Wenn dieses Verzeichnis falsch ist, erzeugen Sie die Zugangscodes selbst',
  notNeeded: 'Hier gibt es für Sie nichts zu unterschreiben.',
  keep: 'Register vergleichen und aufbewahren',
  sign: 'Vergleichen und unterschreiben',
  done: 'Sie haben das Verzeichnis unterschrieben.',
}
