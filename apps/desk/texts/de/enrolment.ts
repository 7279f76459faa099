/** The texts of elections whose voters log in, in German. */
import type { Texts } from '../en.ts'

export const ENROLMENT: Texts['enrolment'] = {
  howToEnter: 'Wie kommen die Wähler zur Abstimmung?',
  access: {
    letters: {
      text: 'Mit einem Zugangscode, den sie von Ihnen bekommen',
      hint: 'Jeder Wähler bekommt einen Brief oder eine E-Mail.',
    },
    'log-in': {
      text: 'Sie melden sich mit einem Konto an, das sie schon haben',
      hint: 'Die Registerstellen können sehen, wer abstimmt, aber nicht wie. Jede Registerstelle braucht dafür einen Anmeldedienst auf einem Server.',
    },
    hidden: {
      text: 'Sie melden sich an, und niemand erfährt, wer abstimmt',
      hint: 'Die Wähler melden sich einige Tage vorher an, und danach werden alle Codes gemischt. Jede Registerstelle braucht dafür einen Anmeldedienst auf einem Server. Wenn manche Personen mehrere Stimmen haben, übernehmen Sie das Wählerverzeichnis, bevor Sie die Abstimmung veröffentlichen.',
    },
  },
  oneVoteEach: 'Bei mehreren Gruppen geht das nur, wenn jede Person eine Stimme hat.',
  fewAlike: (sizes) =>
    `Wähler verbergen sich nur unter denen mit gleich vielen Stimmen. In so kleinen Gruppen können andere erraten, wer abgestimmt hat. So groß sind solche Gruppen auf Ihrer Liste: ${sizes}.`,
  earlyExchange: (time) =>
    `Verschieben Sie in der Entwurfsdatei auch den Beginn des Austauschs auf: ${time}.`,
  shortSigning:
    'Wenn ein Treuhänder langsam ist, bleiben vor Beginn der Stimmabgabe vielleicht weniger als ' +
    '10 Minuten, um die Liste der Wählenden zu unterschreiben.',
  tightExchange: (time) =>
    'Wenn ein Treuhänder nicht antwortet, kann die Stimmabgabe vielleicht nicht beginnen. ' +
    `Damit genug Zeit bleibt, verschieben Sie den Beginn auf: ${time}.`,
  noExchange: (votes) =>
    `Personen mit dieser Stimmenzahl können sich nicht anmelden: ${votes}. Bei der Veröffentlichung war sie nicht vorgesehen. Berichtigen Sie das Verzeichnis, oder schreiben Sie eine neue Abstimmung und übernehmen Sie das Verzeichnis, bevor Sie sie veröffentlichen.`,
  schedule: 'Vor der Stimmabgabe',
  enrolBefore: (time) =>
    `Die Wähler melden sich an, und die Registerstellen unterschreiben, wer das getan hat. Spätestens: ${time}.`,
  exchangeAt: (from, to) => `Die Codes werden ausgetauscht: ${from} bis ${to}. Niemand muss etwas tun.`,
  reserveAt: (time) => `Wenn das misslingt, wird es wiederholt: ${time}.`,
  listBefore: (time) =>
    `Die Registerstellen unterschreiben das neue Verzeichnis, und die Wähler sehen nach, ob sie darin stehen. Spätestens: ${time}.`,

  title: 'Wer sich angemeldet hat',
  counted: (enrolled, eligible) => `${enrolled} von ${eligible} Wählern haben sich angemeldet.`,
  asOf: (desks, time) =>
    desks === '' ? `Stand der Dateien: ${time}.` : `Nach den Diensten von ${desks}, Stand: ${time}.`,
  until: (time) => `Die Anmeldung endet: ${time}.`,
  over: (time) => `Die Anmeldung endete: ${time}.`,
  saveMissing: 'Liste derer speichern, die fehlen',
  remind: 'Text, um sie zu erinnern',
  reminder: (election, until) =>
    `Guten Tag,\n\num über „${election}“ abzustimmen, melden Sie sich bitte einmal auf unserer Abstimmungsseite an. Das dauert eine Minute. Die Frist endet: ${until}. Danach können Sie nicht mehr in das Wählerverzeichnis kommen.\n\nMit freundlichen Grüßen`,
  faults: 'Sehen Sie sich das an, bevor Sie unterschreiben',
  ifLogIn: 'Wenn sich die Wähler für diese Abstimmung anmelden, beginnen Sie stattdessen hier:',
  bringTitle: 'Übernehmen, was ein Anmeldedienst hat',
  story:
    'Bitten Sie die Betreiber der Dienste aller Registerstellen um die Datei, die „psephos enrolment export“ schreibt. Übernehmen Sie eine Datei nach der anderen. Eine neuere Datei desselben Dienstes ersetzt die ältere.',
  file: 'Datei eines Anmeldedienstes',
  fileHint:
    'Darin steht, wer sich angemeldet hat. Behandeln Sie sie so vertraulich wie das Wählerverzeichnis.',
  bring: 'Diese Datei übernehmen',
  noFile: 'Wählen Sie eine Datei aus.',
  bringAgain: (minutes) =>
    'Die Anmeldung ist zu Ende, aber in diesen Dateien können die letzten Anmeldungen fehlen. ' +
    `Übernehmen Sie von allen Diensten neue, die mehr als ${minutes} Minuten nach dem Ende erstellt wurden.`,
  undated: (names) =>
    `In den Dateien dieser Registerstellen steht nicht, wann sie erstellt wurden: ${names}. Sie zählen. ` +
    'Holen Sie jede Datei direkt bei ihrer Registerstelle, und fragen Sie, ob es die letzte ist.',
  nobody: 'Niemand hat sich angemeldet, deshalb gibt es kein Verzeichnis zu unterschreiben.',
  few: 'Sie können unterschreiben, wenn die Dateien von mehr als der Hälfte der Anmeldedienste übereinstimmen.',
  awaited: (names) => `Eine aktuelle Datei fehlt von: ${names}.`,
  complete: 'Haben Sie alle Dateien übernommen, die Sie bekommen können?',
  completeHint:
    'Ein Dienst allein könnte Personen hinzufügen oder weglassen. ' +
    'Fragen Sie die anderen Registerstellen, ob sie einen Dienst betreiben.',
  completeYes: 'Ja, die anderen haben keinen Dienst oder können keine Datei liefern',
  completeNo: 'Nein, oder ich weiß es nicht',
  incomplete: 'Übernehmen Sie die fehlenden Dateien, oder bestätigen Sie, dass es keine weiteren gibt.',
  signTitle: 'Das Verzeichnis unterschreiben',
  signStory: (count) =>
    `Wähler im Verzeichnis: ${count}. Alle Registerstellen bekommen aus denselben Dateien dasselbe Verzeichnis. Wenn genug von ihnen es unterschrieben haben, kann niemand es mehr ändern.`,
  sign: 'Verzeichnis unterschreiben und veröffentlichen',
  signed: 'Sie haben dieses Verzeichnis unterschrieben.',
  filesTitle: 'Ihre Dateien',
  filesStory:
    'Rufen Sie vor dem Unterschreiben die anderen Registerstellen an und vergleichen Sie diese ' +
    'Fingerabdrücke. ' +
    'Wenn sie abweichen, speichern Sie Ihre Dateien, senden Sie sie einander verschlüsselt und ' +
    'übernehmen Sie die erhaltenen.',
  saveFile: 'Diese Datei speichern',
  remove: 'Dateien eines Anmeldedienstes entfernen',
  removeWhose: 'Wessen Dateien möchten Sie entfernen?',
  removeHint:
    'Tun Sie das nur, wenn diese Dateien die Zählung verhindern. Speichern Sie sie vorher. ' +
    'Sagen Sie es den anderen, die unterschreiben, denn alle brauchen dieselben Dateien.',
  noRegistrar: 'Wählen Sie einen Anmeldedienst.',
  unused: 'nicht verwendet',
  otherSigned: (names) =>
    `Diese Registerstellen haben ein anderes Verzeichnis unterschrieben: ${names}. ` +
    'Vergleichen Sie miteinander Ihre Dateien und Wählerlisten. ' +
    'Wenn sich Ihr Verzeichnis dann ändert, unterschreiben Sie erneut.',
  leftOut: (names) =>
    'Diese Anmeldedienste haben nach dem Ende verschiedene Dateien ausgegeben ' +
    `und zählen deshalb nicht: ${names}. ` +
    'Senden Sie beide Dateien an die anderen Registerstellen.',
  twice: (names) =>
    'Diese Personen stehen auch im angenommenen oder von Ihnen unterschriebenen Verzeichnis einer anderen ' +
    `Gruppe: ${names}. ` +
    'Diese Personen könnten eine zweite Stimme erhalten. Vergleichen Sie Ihre ' +
    'Dateien mit den anderen Registerstellen.',
  signTwice: 'Unterschreiben, auch wenn diese Personen eine zweite Stimme erhalten',
  groupUnknown:
    'Das Programm weiß nicht, wer im Verzeichnis einer anderen Gruppe steht. Eine Person könnte in beiden ' +
    'stehen. ' +
    'Vergleichen Sie Ihre Dateien zuerst mit einer Registerstelle, die es unterschrieben hat.',
  otherAccepted:
    'Die Registerstellen haben ein Verzeichnis angenommen, das sich nicht aus Ihren Dateien ergibt. ' +
    'Das Programm kann die Namen darin nicht prüfen. ' +
    'Übernehmen Sie die Dateien einer Registerstelle, die es unterschrieben hat. ' +
    'Bis dahin können Sie deren Papierwähler ungeprüft übernehmen.',

  exchangedTitle: 'Das Verzeichnis nach dem Austausch',
  exchangedStory:
    'Das Programm prüft jeden Schritt des Austauschs und berechnet das Wählerverzeichnis, in dem keine Namen stehen. Alle Registerstellen bekommen dasselbe.',
  exchangeSizes: (weight, tickets, ballots) =>
    `Stimmen je Person: ${weight}. Codes im Verzeichnis: ${tickets}. Ausgetauschte Codes: ${ballots}.`,
  shortExchange: (from, to) =>
    `Dieser Austausch war weniger als einen Tag offen: von ${from} bis ${to}. ` +
    'Unterschreiben Sie nur, wenn diese Personen genug Zeit hatten.',
  notAllExchanged:
    'Einige Codes wurden nicht ausgetauscht. Diese Personen können nicht online wählen. ' +
    'Klären Sie den Grund, bevor Sie unterschreiben.',
  exchangeLost: (weight) =>
    'Ein Austausch wurde abgebrochen. Seine Wählenden können nicht online wählen. Klären Sie vor dem Unterschreiben, warum. ' +
    `Stimmen je Person: ${weight}.`,
  withoutExchange: (votes) =>
    'Für einige Wählende gibt es keinen Austausch. Sie können nicht online wählen. ' +
    'Bitten Sie vor dem Unterschreiben die Verwaltung um eine neue Wahl. ' +
    `Stimmen je Person: ${votes}.`,
  smallGroups: (sizes) =>
    'Wählende verbergen sich nur in ihrer Gruppe des Austauschs. ' +
    'In kleinen Gruppen können andere erraten, wer abgestimmt hat. ' +
    'Fragen Sie vor dem Unterschreiben die Verwaltung, ob größere Gruppen möglich sind. ' +
    `Größe der kleinen Gruppen: ${sizes}.`,
  hadEnrolled: (enrolled) => `Angemeldete Personen: ${enrolled}.`,
  signWithout: 'Ohne diese Personen unterschreiben',
  exchangeUntil: (time) => `Ende des Austauschs: ${time}.`,
}
