/** The texts of the preview and of the trial run in German. */
import type { Texts } from '../en.ts'

export const TRIAL: Texts['trial'] = {
  mark: 'Probe. Hier zählt nichts.',
  preview: 'Was die Wähler sehen werden',
  previewStory:
    'Diese Seite zeigt immer, was Sie gerade schreiben. Probieren Sie sie aus: Nichts verlässt diesen Computer.',
  needsScript: 'Die Abstimmungsseite braucht JavaScript, und das ist in diesem Browser ausgeschaltet.',
  noResults: 'Eine Probe hat kein Ergebnis',
  noResultsStory: 'Hier finden die Wähler später die Beteiligung und das Ergebnis.',

  title: 'Ausprobieren',
  story: 'Lesen Sie den Brief unten, und stimmen Sie damit ab, so wie Ihre Wähler es tun werden.',
  storyOfKeys:
    'Stimmen Sie ab, so wie Ihre Wähler es tun werden. Sie melden sich einige Tage vorher an, deshalb beginnt dieser Versuch mit einem Schlüssel auf dem Gerät.',
  voteWithKey: 'Mit diesem Schlüssel abstimmen',
  storyOfOthers:
    'Lassen Sie es auch jemanden aus Ihrem Haus versuchen, ohne dabei zu helfen. Der Zugangscode ist falsch: Nichts verlässt diesen Computer, und es entsteht kein Stimmzettel.',
  letterStory:
    'Sie können auch auf das quadratische Bild im Brief klicken. Ein Telefon kann es nicht öffnen, weil die Seite nur auf Ihrem Computer ist.',
  vote: 'Mit diesem Brief abstimmen',
  print: 'Den Brief öffnen, um ihn zu drucken',
  letter: 'Der Brief an einen Wähler',
  voter: 'Erika Mustermann',
  after: 'Ist alles gut gegangen?',
  done: 'Ja, die Probe ist fertig',
  change: 'Nein, den Entwurf ändern',
}
