/** The texts of drafting and publishing in German. */
import type { Texts } from '../en.ts'

export const DRAFT: Texts['draft'] = {
  title: 'Fragen und Termine',
  toTasks: 'Alle Aufgaben dieser Abstimmung',
  yesNo: ['Ja', 'Nein'],
  name: 'Name der Abstimmung',
  nameHint:
    'Er steht in den Briefen und oben auf der Abstimmungsseite, zum Beispiel „Bürgerentscheid im Mai 2027“.',
  description: 'Was die Wähler wissen sollten',
  descriptionHint: 'Einige Sätze, oder nichts.',
  question: 'Die Frage',
  questionOf: (number) => `Frage ${number}`,
  questionText: 'Frage',
  answer: (number) => `Antwort ${number}`,
  addAnswer: 'Antwort hinzufügen',
  addQuestion: 'Frage hinzufügen',
  remove: 'Entfernen',
  removeAnswerOf: (answer, question) => `Antwort ${answer} von Frage ${question} entfernen`,
  removeQuestion: (number) => `Frage ${number} entfernen`,
  max: 'Wie viele Antworten darf ein Wähler wählen?',
  maxHint: 'Höchstens so viele.',
  blank: 'Die Wähler dürfen sich bei dieser Frage enthalten',
  counted: {
    seats: 'Wie viele von ihnen werden gewählt?',
    seatsHint:
      'Die Wähler bringen die Antworten in eine Reihenfolge. Ein Sitz wird durch Stichwahl-Auszählung (Instant Runoff) vergeben, mehrere durch übertragbare Einzelstimmen (STV).',
    grades: 'Noten, die beste zuerst',
    gradesHint: 'Jede auf einer eigenen Zeile. Es gewinnt die Antwort mit der besten mittleren Note.',
    usualGrades: ['Ausgezeichnet', 'Gut', 'Mäßig', 'Schlecht'],
    rankRule: 'Bringen Sie die Antworten in eine Reihenfolge, so viele Sie möchten.',
    noBlank: 'Die Wähler dürfen sich bei dieser Frage nicht enthalten.',
    bestGrade: 'Die erste Note zählt als die beste.',
    gradeRule: (grades) => `Geben Sie jeder Antwort eine Note: ${grades}.`,
    listsRule: 'Wählen Sie eine Liste und mindestens einen Kandidaten davon.',
    published:
      'Nach der Abstimmung kann jeder diese Stimmzettel einzeln sehen, ohne Namen. Jemand könnte also einen ungewöhnlichen als Beweis verlangen. Wenn Menschen unter Druck geraten könnten, stellen Sie lieber eine Frage mit einfacher Auswahl.',
    fewGrades: (number) => `Frage ${number} braucht mindestens zwei Noten.`,
  },
  dates: 'Termine',
  ownClocks: (zone) => `Alle Zeiten gelten nach der Uhr dieses Computers (${zone}).`,
  otherClocks: (town, zone) => `Alle Zeiten gelten nach den Uhren in ${town} (${zone}).`,
  changeZone: 'Die Uhren eines anderen Ortes nehmen',
  zone: 'Ort, genannt nach der größten Stadt seiner Zeitzone',
  whoVotes: 'Wer stimmt ab?',
  oneList: 'Alle Wähler stehen in einem Verzeichnis und haben ein gemeinsames Ergebnis',
  severalGroups: 'Mehrere Gruppen, jede mit eigenem Verzeichnis und eigenem Ergebnis',
  severalGroupsHint:
    'Zum Beispiel die Gemeinden eines Kreises oder die Fakultäten einer Universität. Alle beantworten dieselben Fragen.',
  groupNames: 'Namen der Gruppen',
  groupNamesHint: 'Jeder auf einer eigenen Zeile.',
  opens: 'Beginn der Stimmabgabe',
  closes: 'Ende der Stimmabgabe',
  date: 'Datum',
  time: 'Uhrzeit',
  check: 'Weiter',
  saved: 'Alles ist gespeichert.',
  unsaved:
    'Ihre letzte Änderung ist noch nicht gespeichert. Drücken Sie auf „Speichern“. Wenn diese Seite dann nicht antwortet, starten Sie das Programm neu.',
  savedByItself:
    'Was Sie eintippen, wird auf diesem Computer gespeichert. Niemand sonst sieht es, bevor Sie es veröffentlichen.',
  warningsHeading: 'Ist das so gewollt?',
  warnings: {
    weekend:
      'Die Stimmabgabe beginnt oder endet an einem Samstag oder Sonntag. Ist dann jemand im Amt, um zu helfen?',
    night:
      'Die Stimmabgabe beginnt oder endet in der Nacht. „Mitternacht“ versteht nicht jeder gleich; nehmen Sie besser eine Zeit am Tag.',
    'clock-change':
      'Zwischen Beginn und Ende werden die Uhren umgestellt. Die Zeiten in den Briefen stimmen, aber sagen Sie es Ihren Helfern.',
    short: 'Die Wähler haben weniger als einen Tag Zeit.',
    soon: 'Die Stimmabgabe beginnt in weniger als zehn Tagen. Vorher müssen die Registerstellen das Wählerverzeichnis unterschreiben und die Briefe ankommen.',
    'letters-late':
      'Die Stimmabgabe beginnt in weniger als vier Tagen. Briefe mit der Post kommen bis dahin nicht an.',
  },
  isPublished: 'Diese Abstimmung ist veröffentlicht. Niemand kann sie mehr ändern.',
  wasProofRead: 'Gegengelesen von',
  isSending:
    'Dieser Entwurf wurde an das Netz gesendet, und es steht noch nicht fest, ob er angekommen ist. Deshalb lässt er sich jetzt nicht ändern.',
  publishAgain: 'Noch einmal senden',
  rule: (min, max, isBlankAllowed) => {
    const answers = max === 1 ? 'Eine Antwort' : `${max} Antworten`
    const choice =
      min === max ? answers : min === 0 ? `Bis zu ${max} Antworten` : `${min} bis ${max} Antworten`
    return isBlankAllowed ? `${choice}, oder Enthaltung.` : `${choice}.`
  },
  mistakes: {
    name: 'Geben Sie der Abstimmung einen Namen.',
    questions: 'Fügen Sie eine Frage hinzu.',
    question: (number) => `Frage ${number} hat keinen Text.`,
    answers: (number) => `Frage ${number} braucht mindestens zwei Antworten.`,
    answer: (question, answer) =>
      `Antwort ${answer} von Frage ${question} ist leer. Schreiben Sie sie, oder entfernen Sie sie.`,
    sameAnswer: (question, first, second) =>
      `Die Antworten ${first} und ${second} von Frage ${question} sind gleich. Die Wähler könnten sie nicht unterscheiden.`,
    date: {
      opens: 'Wählen Sie den Tag, an dem die Stimmabgabe beginnt.',
      closes: 'Wählen Sie den Tag, an dem die Stimmabgabe endet.',
    },
    time: {
      opens: 'Wählen Sie die Uhrzeit, zu der die Stimmabgabe beginnt.',
      closes: 'Wählen Sie die Uhrzeit, zu der die Stimmabgabe endet.',
    },
    groups: 'Nennen Sie mindestens zwei Gruppen, jede auf einer eigenen Zeile.',
    manyGroups: (count, max) => `Das sind ${count} Gruppen. Mehr als ${max} sind nicht möglich.`,
    sameGroup: (name) => `Zwei Gruppen heißen „${name}“. Geben Sie einer davon einen anderen Namen.`,
    colonInGroup: (name) => `Lassen Sie im Namen „${name}“ den Doppelpunkt weg.`,
    past: 'Die Stimmabgabe muss in der Zukunft beginnen.',
    order: 'Die Stimmabgabe muss nach ihrem Beginn enden.',
    clockChange:
      'In dieser Stunde werden die Uhren umgestellt, deshalb gibt es diese Uhrzeit nicht, oder es gibt sie zweimal. Nehmen Sie eine, die einige Stunden früher oder später ist.',
  },
}

export const PUBLISH: Texts['publish'] = {
  title: 'Alles noch einmal prüfen',
  story: 'Lesen Sie jedes Wort so, wie ein Wähler es lesen würde.',
  groups: 'Wählergruppen',
  groupsStory: (count) =>
    `Es werden ${count} Abstimmungen veröffentlicht, eine für jede Gruppe. Jede bekommt ihr eigenes Wählerverzeichnis, ihre eigenen Briefe und ihr eigenes Ergebnis.`,
  proofreader: 'Gegengelesen von einer zweiten Person',
  proofreaderHint:
    'Der Name von jemand anderem, der oben jedes Wort gelesen hat. Zwei finden mehr Fehler als einer.',
  opens: 'Beginn der Stimmabgabe',
  closes: 'Ende der Stimmabgabe',
  registrars: 'Wählerverzeichnis',
  registrarRule: (needed, all) =>
    all === 1
      ? 'Die Registerstelle muss es unterschreiben.'
      : `${needed} von ${all} Registerstellen müssen es unterschreiben.`,
  change: 'Etwas ändern',
  forGood: 'Endgültig veröffentlichen',
  forGoodStory: 'Danach kann niemand mehr etwas ändern: kein Wort, keine Antwort, keinen Termin.',
  typeName: 'Tippen Sie den Namen der Abstimmung ein',
  typeNameHint: (name) => `Er lautet: ${name}`,
  publish: 'Diese Abstimmung veröffentlichen',
  publishGroups: (count) => `Diese ${count} Abstimmungen veröffentlichen`,
  notTried: 'Noch niemand hat die Abstimmungsseite mit diesem Entwurf ausprobiert.',
  otherName: 'Das ist nicht der Name der Abstimmung.',
  refused: 'Das Netz würde diesen Entwurf ablehnen:',
}
