/** The texts of the list of elections and of the tasks of one election, in German. */
import type { Texts } from '../en.ts'

export const ELECTIONS: Texts['elections'] = {
  title: 'Abstimmungen',
  new: 'Neue Abstimmung',
  none: 'Es gibt noch keine Abstimmung.',
  outdatedList:
    'Ein früheres Wählerverzeichnis wurde angenommen, nicht Ihr neuestes. ' +
    'Versenden Sie keine Codes, bevor Sie gesehen haben, wen das betrifft.',
  outdatedLink: 'Betroffene und nächste Schritte ansehen',
  withoutCode: 'Haben keinen Code',
  stillWithCode: 'Gestrichen, haben aber noch einen Code',
  outdatedHelp:
    'Das angenommene Verzeichnis bleibt. Zur Berichtigung braucht es eine neue Abstimmung. ' +
    'Sonst: Senden Sie Gestrichenen keinen Code, und lassen Sie die anderen auf Papier wählen. ' +
    'Bei geändertem oder gleichem Namen gilt die alte Adresse; prüfen Sie diese Briefe. ' +
    'Geben Sie Wahllokalen und anderen Registerstellen das frühere Verzeichnis.',
  id: 'Kennung der Abstimmung',
  compareTerms:
    'Vergleichen Sie alles mit der Bekanntmachung, auch Verwaltung und Kennung. ' +
    'Eine andere Verwaltung kann eine Kopie mit demselben Namen veröffentlichen.',
  readTranslations:
    'Diese Abstimmung hat Übersetzungen, die hier fehlen und irreführen können. ' +
    'Lesen Sie sie auf der Ergebnisseite. Unterschreiben Sie nicht, solange sie dort fehlen.',
  ownFiles: 'Sie sehen, was auf diesem Computer ist.',
  asOf: (time) => `Sie sehen den Stand von: ${time}.`,
  groupsOf: (count) => `${count} Wählergruppen`,
  pollStory: (count) =>
    `${count} Gruppen beantworten dieselben Fragen. Jede hat ihr eigenes Wählerverzeichnis, ihre eigenen Briefe und ihr eigenes Ergebnis, und deshalb auch ihre eigenen Aufgaben.`,
  unnamed: 'Abstimmung ohne Namen',
  isDraft: 'Wird auf diesem Computer entworfen',
  groups: { coming: 'In Vorbereitung', open: 'Jetzt wird abgestimmt', over: 'Beendet' },
  from: (time) => `Beginn der Stimmabgabe: ${time}.`,
  until: (time) => `Ende der Stimmabgabe: ${time}.`,
  ended: (time) => `Die Stimmabgabe ist beendet seit: ${time}.`,
  abandoned: 'Abgebrochen',

  template: 'Was möchten Sie fragen?',
  templateHint: 'Sie können danach alles ändern und Fragen hinzufügen.',
  templates: {
    'yes-no': { name: 'Ja oder Nein', example: 'Soll die Brücke gebaut werden?' },
    one: { name: 'Eine von mehreren Antworten', example: 'Wer soll den Rat leiten?' },
    several: {
      name: 'Mehrere Antworten, bis zu einer Höchstzahl',
      example: 'Welche drei Vorhaben kommen zuerst?',
    },
    ranking: { name: 'Antworten in eine Reihenfolge bringen', example: 'Wer soll im Vorstand sitzen?' },
    grades: { name: 'Jede Antwort benoten', example: 'Wie gut ist jeder Plan?' },
  },
  begin: 'Beginnen',

  next: 'Als Nächstes',
  nothing: 'Für Sie gibt es jetzt nichts zu tun.',
  parts: { before: 'Vor der Stimmabgabe', during: 'Während der Stimmabgabe', after: 'Nach der Stimmabgabe' },
  tasks: {
    draft: 'Fragen schreiben und Termine festlegen',
    trial: 'Die Abstimmung als Wähler ausprobieren',
    publish: 'Die Abstimmung veröffentlichen',
    voters: 'Das Wählerverzeichnis übernehmen',
    codes: 'Jedem Wähler einen Zugangscode geben',
    compare: 'Das Wählerverzeichnis vergleichen und unterschreiben',
    signatures: 'Andere Registerstellen unterschreiben das Wählerverzeichnis',
    key: 'Die Treuhänder erzeugen den Schlüssel, der die Stimmzettel verschließt',
    enrolment: 'Nachsehen, wer sich angemeldet hat, und das Verzeichnis unterschreiben',
    exchange: 'Die Codes werden ausgetauscht, damit niemand erfährt, wer abstimmt',
    exchanged: 'Das Verzeichnis nach dem Austausch unterschreiben',
    letters: 'Die Briefe drucken',
    mail: 'E-Mails an die Wähler senden',
    remind: 'Die Wähler per E-Mail erinnern',
    unreached: 'Wähler anrufen oder anschreiben, die keine E-Mail erreicht',
    voting: 'Die Wähler stimmen ab',
    paper: 'Wähler streichen, die auf Papier abstimmen',
    attendance: 'Die Liste der Teilnehmer vernichten',
    totals: 'Die Stimmzettel auf Papier auszählen',
    result: 'Das Ergebnis ansehen und bekannt geben',
    'put-away': 'Die Abstimmung abschließen',
  },
  states: { todo: 'Zu tun', done: 'Erledigt', blocked: 'Noch nicht möglich', awaited: 'Steht noch aus' },
  optional: 'Freiwillig',
  obstacles: {
    'draft-incomplete': 'Es fehlen noch Fragen oder Termine.',
    'not-administrator':
      'Dafür braucht man den Schlüssel einer Verwaltung, und der ist nicht auf diesem Computer.',
    'not-published': 'Zuerst muss die Abstimmung veröffentlicht werden.',
    'no-voters': 'Das Wählerverzeichnis fehlt.',
    'no-codes': 'Die Wähler haben noch keine Zugangscodes.',
    'not-enrolled': 'Zuerst müssen die Registerstellen unterschreiben, wer sich angemeldet hat.',
    'not-exchanged': 'Zuerst müssen die Codes ausgetauscht werden.',
    'exchange-abandoned':
      'Der Austausch wurde abgebrochen, und es gibt keinen weiteren in Reserve. Mit den eingereichten Codes kann niemand abstimmen. Schreiben Sie eine neue Abstimmung.',
    'roll-not-accepted':
      'Zuerst müssen die anderen Registerstellen das Wählerverzeichnis unterschreiben. Bis dahin gilt kein Zugangscode.',
    'other-roll':
      'Die Registerstellen haben das Verzeichnis einer anderen Registerstelle angenommen, deshalb gelten die Zugangscodes von hier nicht. Die Briefe kommen von der anderen Stelle.',
    'other-desk':
      'Sie haben die Zugangscodes mit demselben Schlüssel an einem anderen Computer erstellt. Machen Sie dort weiter, denn nur dort sind die Codes.',
    'not-ready': 'Zuerst müssen der Schlüssel und das unterschriebene Wählerverzeichnis da sein.',
    'not-closed': 'Zuerst muss die Stimmabgabe zu Ende sein.',
    'no-result': 'Zuerst muss es ein Ergebnis geben.',
  },
  awaits: (names, needed, count, until) => {
    const whom = needed < count ? `${needed} von: ${names}` : names
    return until === '' ? `Es fehlen noch: ${whom}.` : `Es fehlen noch (bis ${until}): ${whom}.`
  },
  askThem: 'Text zum Verschicken',
  codesText: (election, until) =>
    `Guten Tag,\n\ndie Abstimmung „${election}“ ist veröffentlicht. Bitte öffnen Sie das Abstimmungsprogramm, wählen Sie die Abstimmung, übernehmen Sie das Wählerverzeichnis und geben Sie jedem Wähler einen Zugangscode. Die Briefe müssen ankommen, bevor die Stimmabgabe beginnt (${until}). Fangen Sie deshalb bitte bald an.\n\nMit freundlichen Grüßen`,
  signText: (election, until) =>
    `Guten Tag,\n\ndas Wählerverzeichnis für „${election}“ wartet auf Ihre Unterschrift. Bitte öffnen Sie das Abstimmungsprogramm, wählen Sie die Abstimmung, vergleichen Sie das Verzeichnis und unterschreiben Sie es bis ${until}. Das Programm fragt Sie nach der Datei im Anhang. Ohne genug Unterschriften kann die Abstimmung nicht stattfinden.\n\nMit freundlichen Grüßen`,
  keyText: (election, until) =>
    `Guten Tag,\n\nfür „${election}“ wird Ihre Einrichtung als Treuhänder gebraucht. Bitte sorgen Sie dafür, dass Ihr Server für die Abstimmungen bis ${until} läuft und verbunden ist. Den Rest tut er von selbst.\n\nMit freundlichen Grüßen`,
  resultText: (election) =>
    `Guten Tag,\n\ndie Stimmabgabe für „${election}“ ist beendet. Für das Ergebnis muss Ihre Einrichtung als Treuhänder mitwirken. Bitte sorgen Sie dafür, dass Ihr Server für die Abstimmungen läuft und verbunden ist. Den Rest tut er von selbst.\n\nMit freundlichen Grüßen`,
  wasAbandoned: 'Diese Abstimmung wurde abgebrochen und kann nicht mehr stattfinden.',
  reason: (reason) => `Das Netz nennt diesen Grund: ${reason}`,
  again: 'Mit denselben Fragen neu beginnen',
  unknown: 'Diese Abstimmung gibt es nicht',
  unknownStory: 'Weder dieser Computer noch das Netz kennt sie. Wählen Sie eine aus der Liste.',
}
