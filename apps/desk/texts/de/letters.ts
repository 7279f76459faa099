/** The texts about the letters to voters in German. */
import type { Texts } from '../en.ts'

export const LETTERS: Texts['letters'] = {
  title: 'Briefe an die Wähler',
  ofOthers: 'Die Briefe kommen von der Registerstelle, die die Zugangscodes erzeugt hat.',
  settings:
    'Die Briefe bringen jedem Wähler seinen Zugangscode. Sagen Sie zuerst, was in allen Briefen stehen soll.',
  language: 'Sprache der Briefe',
  languageHint: 'In dieser Sprache beginnen auch E-Mails und Texte für Ihre Website.',
  page: 'Wo abgestimmt wird',
  pageHint: 'Die Adresse Ihrer Abstimmungsseite. Das quadratische Bild in jedem Brief öffnet sie.',
  contact: 'Die Stelle, die den Wählern hilft',
  contactHint: 'Zum Beispiel „Rathaus, 030 23125 100, Montag bis Freitag von 8 bis 16 Uhr“.',
  make: 'Briefe erstellen',
  noPage: 'Tippen Sie die Adresse Ihrer Abstimmungsseite ein.',

  story:
    'Öffnen Sie jeden Stapel, und drucken Sie ihn mit dem Druckbefehl Ihres Browsers, ohne Kopf- und Fußzeilen, auf einem Drucker in Ihrem Büro. Schließen Sie danach das Fenster. Wer einen Brief liest, kann damit abstimmen.',
  private: 'VERTRAULICH: Drucken Sie diese Briefe, und schließen Sie dann das Fenster',
  privateStory:
    'Wer sie liest, kann an Stelle dieser Wähler abstimmen. Jeder Brief hat seine eigene Seite. Dieser Hinweis wird nicht gedruckt.',
  batch: (from, upTo) => (from === upTo ? `Brief ${from}` : `Briefe ${from} bis ${upTo}`),
  notPrinted: 'Noch nicht gedruckt.',
  isPrinted: 'Gedruckt.',
  printed: 'Ich habe sie gedruckt',
  undo: 'Doch nicht gedruckt',

  again: 'Ein Brief noch einmal',
  againStory:
    'Wenn ein Brief verloren ging, drucken Sie ihn noch einmal. Er hat denselben Zugangscode. Vergewissern Sie sich vorher, dass wirklich diese Person danach fragt.',
  name: 'Name des Wählers',
  find: 'Suchen',
  noName: 'Tippen Sie einen Teil des Namens ein.',
  found: (count) => (count === 1 ? 'Ein Brief wurde gefunden.' : `${count} Briefe wurden gefunden.`),
  foundMany: (count, shown) =>
    `${count} Briefe wurden gefunden. Hier sind die ersten ${shown}; tippen Sie mehr vom Namen ein, um die anderen zu sehen.`,
  change: 'Ändern, was in allen Briefen steht',
}
