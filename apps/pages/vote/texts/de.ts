/** The texts of the voters' page in German. */
import type { Texts } from './en.ts'

const LIKELY: Readonly<Record<string, string>> = {
  '0': 'Vielleicht ist es ein kleines o, ein D oder ein Q.',
  I: 'Vielleicht ist es eine 1 oder ein kleines i.',
  l: 'Vielleicht ist es eine 1, ein kleines i oder ein großes L.',
}

export const TEXTS: Texts = {
  title: 'Abstimmen',
  opening: 'Das Netz wird gefragt, welche Abstimmung läuft.',
  next: 'Weiter',
  back: 'Zurück',
  toStart: 'Zur ersten Seite',
  failed: 'Das hat nicht geklappt',

  chooseVote: 'An welcher Abstimmung nehmen Sie teil?',
  noVote: 'Zurzeit läuft keine Abstimmung',
  noVoteHelp: 'Wann die Abstimmung beginnt, steht in Ihrem Brief.',
  until: (time) => `Sie können abstimmen bis ${time}.`,
  needLetter: 'Sie brauchen den Brief mit Ihrem Zugangscode.',
  againUntilEnd: 'Bis zum Ende können Sie Ihre Stimme ändern. Es zählt nur Ihr letzter Stimmzettel.',
  start: 'Beginnen',
  votedHere: 'Sie haben auf diesem Gerät abgestimmt, und Ihr Stimmzettel ist angekommen.',
  somebodyVoted:
    'Auf diesem Gerät hat jemand abgestimmt. Wenn Sie das nicht waren, beginnen Sie mit Ihrem eigenen Zugangscode.',
  thatWasMe: 'Das war ich: meine Quittung zeigen',
  otherCode: 'Mit einem anderen Zugangscode abstimmen',
  interrupted:
    'Diese Seite wurde neu geladen. Sie speichert keine Auswahl, deshalb ist weg, was Sie noch nicht abgegeben hatten.',
  showReceipt: 'Meine Quittung zeigen',
  change: 'Meine Stimme ändern',
  check: 'Meinen Stimmzettel prüfen',
  results: 'Alle Abstimmungen und ihre Ergebnisse',
  notOpenYet: 'Diese Abstimmung hat noch nicht begonnen.',
  opensAt: (time) => `Sie können abstimmen ab ${time}.`,
  keepLetter: 'Bewahren Sie den Brief mit Ihrem Zugangscode bis dahin auf.',
  ended: 'Diese Abstimmung ist beendet.',
  endedAt: (time) => `Ende der Abstimmung: ${time}. Es können keine Stimmzettel mehr abgegeben werden.`,
  resultLater: 'Es gibt noch kein Ergebnis. Sie werden es auf dieser Seite finden.',
  toResult: 'Ergebnis ansehen',
  toTurnout: 'Beteiligung ansehen',
  abandoned: 'Diese Abstimmung findet nicht statt.',
  abandonedHelp:
    'Sie wurde abgebrochen, und kein Stimmzettel zählt. Fragen Sie die zuständige Stelle, ob es eine neue Abstimmung gibt.',
  reason: 'Der Grund:',

  code: 'Ihr Zugangscode',
  codeHint:
    'Er steht in Ihrem Brief und sieht aus wie XXXXX-XXXXXX-XXXXX-XXXXXX. Groß- und Kleinbuchstaben sind verschieden.',
  codeFromLink:
    'Der Link hat diesen Code eingetragen. ' +
    'Prüfen Sie, ob es der aus Ihrem eigenen Brief oder Ihres gespeicherten Schlüssels ist. ' +
    'Mit einem anderen Code ist es nicht Ihre Stimme.',
  otherLink:
    'Dieses Gerät hat einen Schlüssel für diese Abstimmung, aber der Link hat einen anderen Zugangscode. ' +
    'Jeder kann Ihnen einen Link schicken. Wenn der Schlüssel Ihnen gehört, stimmen Sie damit ab.',
  useKey: 'Den Schlüssel auf diesem Gerät verwenden',
  notExchangeable: 'Dieser Code lässt sich jetzt nicht eintauschen. Vergleichen Sie ihn mit Ihrem Brief.',
  ifSameCall: 'Wenn er gleich ist, rufen Sie die zuständige Stelle an.',
  ifSameLater: (time) => `Wenn er gleich ist, tauschen Sie ihn hier ein ab ${time}.`,
  checkingCode: 'Ihr Zugangscode wird geprüft.',
  mistakes: 'Bitte berichtigen Sie das',
  slip: (slip, expected) => {
    switch (slip.kind) {
      case 'empty':
        return 'Tippen Sie den Zugangscode aus Ihrem Brief ein.'
      case 'length':
        return `Ein Zugangscode hat ${expected} Buchstaben und Ziffern, und Sie haben ${slip.typed} eingetippt. Vergleichen Sie ihn Gruppe für Gruppe mit Ihrem Brief.`
      case 'character':
        return `In Gruppe ${slip.group} steht das Zeichen „${slip.character}“, das in keinem Zugangscode vorkommt. ${LIKELY[slip.character] ?? 'Vergleichen Sie sie mit Ihrem Brief.'}`
    }
  },
  notOnRoll:
    'Dieser Zugangscode steht nicht im Wählerverzeichnis. Vergleichen Sie ihn Gruppe für Gruppe mit Ihrem Brief: Groß- und Kleinbuchstaben sind verschieden. Wenn er gleich ist, gehört der Brief zu einer anderen Abstimmung.',
  struckOff: 'Sie haben schon auf Papier abgestimmt',
  struckOffHelp: 'Ihr Stimmzettel auf Papier zählt, deshalb können Sie hier nicht abstimmen.',
  struckOffWrong: 'Wenn Sie nicht auf Papier abgestimmt haben, rufen Sie sofort die zuständige Stelle an.',
  alreadyVoted: 'Sie haben schon abgestimmt',
  alreadyVotedHelp:
    'Ein Stimmzettel mit Ihrem Zugangscode ist angekommen und zählt. Sie brauchen nichts mehr zu tun.',
  alreadyVotedChange:
    'Wenn Sie Ihre Stimme ändern wollen, stimmen Sie erneut ab. Der neue Stimmzettel ersetzt den alten.',
  alreadyVotedOther:
    'Wenn Sie noch nicht abgestimmt haben, hat jemand anders Ihren Zugangscode benutzt. Stimmen Sie jetzt ab, damit Ihr eigener Stimmzettel zählt, und rufen Sie dann die zuständige Stelle an.',

  place: (place, all) => `Frage ${place} von ${all}`,
  range: (min, max) => {
    if (max === 1) return min === 1 ? 'Wählen Sie eine Antwort.' : 'Wählen Sie eine Antwort oder keine.'
    if (min === max) return `Wählen Sie ${max} Antworten.`
    return min === 0
      ? `Wählen Sie bis zu ${max} Antworten oder keine.`
      : `Wählen Sie ${min} bis ${max} Antworten.`
  },
  chosen: (count, max) => `${count} von ${max} gewählt`,
  allChosen: (max) => `${max} von ${max} gewählt, mehr können Sie nicht wählen`,
  or: 'oder',
  blank: 'Enthaltung: Ich wähle keine dieser Antworten',
  blankChosen: 'Sie haben sich enthalten, deshalb wurde Ihre übrige Auswahl zurückgenommen.',
  blankTakenBack: 'Sie haben eine Antwort gewählt, deshalb wurde Ihre Enthaltung zurückgenommen.',
  clear: 'Meine Auswahl löschen',
  cleared: 'Ihre Auswahl wurde gelöscht.',
  tooFew: (min) =>
    min === 1
      ? 'Wählen Sie eine Antwort, bevor Sie weitergehen.'
      : `Wählen Sie mindestens ${min} Antworten, bevor Sie weitergehen.`,
  tooMany: (max, chosen) =>
    `Sie haben ${chosen} Antworten gewählt, aber nur ${max} sind erlaubt. Nehmen Sie welche zurück, bevor Sie weitergehen.`,
  endsSoon: (time) => `Die Abstimmung endet bald: ${time}.`,

  checkChoices: 'Auswahl prüfen, dann Stimmzettel abgeben',
  skipped: (count) =>
    count === 1 ? 'Sie haben eine Frage offen gelassen.' : `Sie haben ${count} Fragen offen gelassen.`,
  nothingChosen: 'Sie haben keine Antwort gewählt.',
  blankVote: 'Enthaltung',
  changeChoice: 'Ändern',
  notYet: 'Sie haben noch nicht abgestimmt.',
  cast: 'Meinen Stimmzettel abgeben',
  replaces: 'Dieser Stimmzettel ersetzt den, den Sie zuvor abgegeben haben.',
  secret: 'Dieses Gerät verschlüsselt Ihre Auswahl, bevor es sie sendet.',
  custodyUnknown: 'Diese Seite konnte nicht feststellen, wer die Stimmzettel entschlüsseln kann.',

  test: 'Dieses Gerät testen',
  testWhy:
    'Sie können testen, ob dieses Gerät verschlüsselt, was Sie gewählt haben. Zuerst muss es sich festlegen: Schreiben Sie diese Nummer auf, oder fotografieren Sie sie.',
  testPreparing: 'Die Nummer wird berechnet.',
  testHow:
    'Lassen Sie dann den Stimmzettel öffnen. Sie erhalten eine Datei, die ein anderes Gerät prüfen kann. Ein geöffneter Stimmzettel wird nie abgegeben. Die Datei zeigt Ihre Auswahl, deshalb testen Sie mit einer anderen als Ihrer eigenen.',
  openBallot: 'Diesen Stimmzettel als Test öffnen',
  tested: 'Das war ein Test. Sie haben noch nicht abgestimmt.',
  testedHelp:
    'Speichern Sie die Datei, und bringen Sie sie auf ein anderes Gerät, möglichst eines anderen Besitzers. Dort vergleicht das Programm psephos sie mit der Nummer, die Sie aufgeschrieben haben:',
  testedChoices: 'Das Programm muss auch Ihre Auswahl zeigen:',
  saveTest: 'Datei des Tests speichern',
  backToChoices: 'Zurück zu meiner Auswahl',

  casting: 'Ihr Stimmzettel wird abgegeben',
  stay: 'Schließen Sie diese Seite noch nicht. Sie sagt Ihnen, wenn Sie abgestimmt haben.',
  steps: {
    encrypting: 'Ihre Auswahl wird verschlüsselt.',
    sent: 'Ihr Stimmzettel ist unterwegs.',
    accepted: 'Ihr Stimmzettel hat das Netz erreicht und wird eingetragen.',
    earlier:
      'Ein früherer Stimmzettel von Ihnen ist noch nicht eingetragen. Er kommt zuerst, damit der neue zählt.',
    waiting: 'Es dauert länger als gewöhnlich. Ihr Stimmzettel ist noch unterwegs.',
    offline:
      'Dieses Gerät ist nicht mit dem Internet verbunden. Ihr Stimmzettel wird gesendet, sobald es wieder verbunden ist.',
  },
  refused: 'Ihr Stimmzettel wurde nicht abgegeben',
  refusedClosed: 'Die Abstimmung endete, bevor Ihr Stimmzettel ankam.',
  refusedPaper:
    'Rufen Sie die zuständige Stelle an, und fragen Sie, ob Sie noch auf Papier abstimmen können.',
  castAgain: 'Erneut versuchen',
  unknown: 'Wir wissen noch nicht, ob Sie abgestimmt haben',
  unknownWhy:
    'Ihr Stimmzettel wurde gesendet, aber es kam keine Antwort. Er ist nicht verloren: Dieses Gerät bewahrt ihn auf.',
  unknownHow:
    'Sehen Sie noch einmal nach. Wenn Ihr Stimmzettel nicht angekommen ist, wird er noch einmal gesendet, und er zählt nur einmal.',
  lookAgain: 'Noch einmal nachsehen',
  unknownHelp:
    'Wenn das nicht hilft, versuchen Sie es mit einer anderen Verbindung zum Internet, oder rufen Sie vor dem Ende der Abstimmung die zuständige Stelle an.',
  looking: 'Wir sehen nach, ob Ihr letzter Stimmzettel angekommen ist',
  notArrived: 'Ihr letzter Stimmzettel ist nicht angekommen',
  notArrivedHelp:
    'Diese Seite wurde geschlossen, bevor Ihr Stimmzettel ankam. Stimmen Sie mit dem Code aus Ihrem Brief erneut ab. Es zählt nur ein Stimmzettel von Ihnen.',
  notArrivedHere:
    'Der letzte Stimmzettel von diesem Gerät ist nicht angekommen. Wenn es Ihrer war, stimmen Sie noch einmal ab.',
  voteAgain: 'Erneut abstimmen',

  done: 'Sie haben abgestimmt',
  doneHelp: 'Ihr Stimmzettel ist angekommen und zählt.',
  receipt: 'Ihre Quittung',
  receiptWhy:
    'Mit der Quittung können Sie jederzeit prüfen, ob Ihr Stimmzettel noch zählt. ' +
    'Sie zeigt nicht, was Sie gewählt haben. Ihre Stimme zählt auch ohne sie.',
  saveReceipt: 'Quittung speichern',
  print: 'Drucken',
  receiptFile: 'Quittung',
  tracker: 'Sendungsnummer',
  election: 'Abstimmung',
  arrived: 'Angekommen',
  later: 'Wie es weitergeht',
  changeUntil: (time) =>
    `Sie können Ihre Stimme ändern bis ${time}. Dazu brauchen Sie wieder Ihren Zugangscode.`,
  againIsSeen:
    'Wer Ihren Zugangscode oder Ihre Quittung gesehen hat, kann herausfinden, ' +
    'ob Sie noch einmal abstimmen, hier oder auf Papier. Was Sie wählen, zeigt das nicht.',
  resultAfter: 'Das Ergebnis kommt nach dem Ende der Abstimmung, auf dieser Seite.',
  shared: 'Benutzen auch andere dieses Gerät?',
  sharedHelp:
    'Dieser Browser bewahrt die Quittung auf, damit Sie zu ihr zurückkommen können. Sie zeigt, dass hier jemand abgestimmt hat, aber nicht wie.',
  linkStays:
    'Ein Link mit Ihrem Zugangscode bleibt im Verlauf des Browsers, ' +
    'und wer ihn öffnet, kann an Ihrer Stelle abstimmen. ' +
    'Wenn auch andere dieses Gerät benutzen, löschen Sie nach der Stimmabgabe den Verlauf. ' +
    'Tippen Sie den Code nächstes Mal in einem privaten Fenster ein.',
  remove: 'Quittung von diesem Gerät löschen',
  removed: 'Die Quittung wurde von diesem Gerät gelöscht.',

  checkBallot: 'Meinen Stimmzettel prüfen',
  checkBallotHelp: 'Sehen Sie nach, ob Ihr Stimmzettel angekommen ist und zählt.',
  onThisDevice: 'Den Stimmzettel prüfen, der auf diesem Gerät abgegeben wurde',
  byReceipt: 'Mit Ihrer Quittung',
  receiptField: 'Die Datei, die Sie beim Abstimmen gespeichert haben',
  receiptText: 'Oder der Text der Quittung, oder ihre Sendungsnummer',
  byCode: 'Ohne Quittung',
  checkNow: 'Prüfen',
  checking: 'Ihr Stimmzettel wird geprüft.',
  giveReceipt: 'Wählen Sie die Datei Ihrer Quittung, oder kopieren Sie ihren Text in das Feld.',
  counts: 'Ihr Stimmzettel zählt',
  countsHelp:
    'Er ist angekommen und steht in der öffentlichen Liste der Stimmzettel. Sie brauchen nichts mehr zu tun.',
  replaced: 'Statt dieses Stimmzettels zählt ein späterer',
  replacedHelp: 'Wenn Sie seither erneut abgestimmt haben, ist das richtig, und Sie brauchen nichts zu tun.',
  replacedWrong:
    'Wenn nicht, hat jemand anders Ihren Zugangscode benutzt. Stimmen Sie erneut ab, solange die Abstimmung läuft, damit Ihr eigener Stimmzettel zählt, und rufen Sie die zuständige Stelle an.',
  struckOffBallot: 'Dieser Stimmzettel zählt nicht, weil Sie auf Papier abgestimmt haben',
  struckOffBallotHelp:
    'Ihr Stimmzettel auf Papier zählt. Wenn Sie nicht auf Papier abgestimmt haben, rufen Sie sofort die zuständige Stelle an.',
  missing: 'Dieser Stimmzettel ist nicht angekommen',
  missingHelp:
    'Wenn Sie ihn gerade erst abgegeben haben, prüfen Sie in einer Minute noch einmal. Sonst stimmen Sie erneut ab, solange die Abstimmung läuft. Wenn Sie eine Quittung haben, bewahren Sie sie auf, und rufen Sie die zuständige Stelle an: Sie beweist, dass der Stimmzettel da war.',
  noBallot: 'Mit diesem Zugangscode ist kein Stimmzettel angekommen',
  noBallotHelp:
    'Wenn Sie abgestimmt haben, rufen Sie die zuständige Stelle an. Solange die Abstimmung läuft, können Sie erneut abstimmen.',
  codeCounts: 'Mit diesem Zugangscode zählt ein Stimmzettel',
  codeCountsHelp: 'Wenn Sie abgestimmt haben, ist es Ihrer, und Sie brauchen nichts mehr zu tun.',
  checkAnother: 'Einen anderen Stimmzettel prüfen',
}
