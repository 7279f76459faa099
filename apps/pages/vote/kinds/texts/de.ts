/** The texts of rankings, grades, points and lists in German. */
import type { Texts } from './en.ts'

export const TEXTS: Texts = {
  rank: 'Wählen Sie die Antworten in Ihrer Reihenfolge, die beste zuerst. Sie müssen nicht alle einordnen.',
  order: 'Ihre Reihenfolge bisher',
  orderHow:
    'Sie können sie mit den Pfeilen ändern oder eine Antwort an ihrer Nummer verschieben. Um eine Antwort herauszunehmen, drücken Sie oben noch einmal darauf.',
  up: 'Nach oben',
  down: 'Nach unten',
  ranked: (place, all) => `jetzt Nummer ${place} von ${all}`,
  takenOut: 'nicht mehr in Ihrer Reihenfolge',
  unranked: (count) => `Nicht eingeordnete Antworten: ${count}`,
  rankingsPublic:
    'Nach der Abstimmung werden alle Reihenfolgen ohne Namen veröffentlicht. Wer von Ihnen eine ungewöhnliche verlangt hat, könnte sie wiedererkennen.',

  grade: 'Geben Sie jeder Antwort eine Note. Die erste Note zählt als die beste.',
  noGrades: 'Geben Sie jeder Antwort eine Note, bevor Sie weitergehen.',
  noGrade: 'Diese Antwort hat noch keine Note.',
  points: (most) => `Geben Sie jeder Antwort 0 bis ${most} Punkte. Mehr Punkte sind besser.`,
  noPoints: 'Geben Sie mindestens einer Antwort Punkte, bevor Sie weitergehen.',
  approve: 'Wählen Sie alle Antworten, mit denen Sie einverstanden sind.',
  answersPublic:
    'Nach der Abstimmung wird ohne Namen veröffentlicht, was auf jedem Stimmzettel zu dieser Frage steht. Wer von Ihnen etwas Ungewöhnliches verlangt hat, könnte es wiedererkennen.',
  secrecy:
    'Dieses Gerät verschlüsselt Ihre Auswahl, bevor es sie sendet. ' +
    'Nach der Abstimmung werden die Reihenfolgen, Noten und Punkte jedes Stimmzettels veröffentlicht, ohne Namen.',

  list: 'Wählen Sie eine Liste, dann mindestens eine Person auf dieser Liste.',
  candidates: 'Personen auf dieser Liste',
  chooseAll: 'Alle Personen wählen',
  allChosen: 'Alle Personen auf dieser Liste sind gewählt.',
  otherList:
    'Sie haben eine andere Liste gewählt, deshalb wurden die Personen auf der ersten Liste zurückgenommen.',
  noList: 'Wählen Sie eine Liste, bevor Sie weitergehen.',
  noCandidate: 'Wählen Sie mindestens eine Person auf Ihrer Liste, bevor Sie weitergehen.',
}
