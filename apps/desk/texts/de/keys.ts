/** The texts about keys and their copies in German. */
import type { Texts } from '../en.ts'

export const KEYS: Texts['keys'] = {
  title: 'Meine Schlüssel',
  story:
    'Mit einem Schlüssel unterschreiben Sie, was Sie in einem Amt tun. Er ist eine Datei auf diesem Computer und mit einem Passwort verschlossen.',
  offices: { administrator: 'Verwaltung', registrar: 'Registerstelle' },
  duties: {
    administrator: 'Die Verwaltung legt die Fragen und Termine einer Abstimmung fest und veröffentlicht sie.',
    registrar:
      'Eine Registerstelle führt das Wählerverzeichnis, erzeugt die Zugangscodes und unterschreibt das Verzeichnis zusammen mit anderen Registerstellen.',
  },
  none: 'Für dieses Amt haben Sie keinen Schlüssel.',
  get: 'Schlüssel einrichten',
  getFor: {
    administrator: 'Schlüssel für die Verwaltung einrichten',
    registrar: 'Schlüssel für die Registerstelle einrichten',
  },
  inOffice: (name) => `Sie haben dieses Amt als „${name}“.`,
  notInOffice: (name) =>
    `Der Schlüssel von „${name}“ ist hier, aber das Netz kennt ihn noch nicht. Schicken Sie seine Karte an eine Einrichtung, die das Netz betreibt:`,
  unknownOffice: (name) =>
    `Der Schlüssel von „${name}“ ist hier. Das Netz antwortet gerade nicht, deshalb steht nicht fest, ob es ihn kennt.`,
  card: 'Karte speichern',
  cardStory: 'Die Karte ist öffentlich. Sie sagt, welcher Schlüssel Ihrer ist.',
  message: 'Text, den Sie mit der Karte schicken',
  messageText: (network, office, name) =>
    `Guten Tag,\n\nbitte tragen Sie mich im Abstimmungsnetz „${network}“ ein:\n\n  Amt: ${office}\n  Name: ${name}\n\nMeine Karte ist angehängt. Der Befehl dafür ist „psephos governance propose join“.\n\nMit freundlichen Grüßen`,

  new: 'Ein neuer Schlüssel',
  name: 'Ihr Name oder der Ihrer Stelle, so wie ihn alle sehen werden',
  newPassphrase: 'Ein neues Passwort',
  newPassphraseHint:
    'Mindestens 8 Zeichen; besser sind vier oder fünf Wörter. Schreiben Sie es auf, und schließen Sie es ein: Niemand kann es ersetzen.',
  again: 'Dasselbe Passwort noch einmal',
  create: 'Schlüssel erzeugen',
  bring: 'Ich habe schon einen Schlüssel',
  file: 'Die Datei des Schlüssels',
  fileHint: 'Ihr Name endet meist auf .key.',
  filePassphrase: 'Passwort der Datei',
  filePassphraseHint: 'Wenn die Datei noch keines hat, denken Sie sich jetzt eines aus.',
  take: 'Diesen Schlüssel nehmen',

  noName: 'Tippen Sie einen Namen mit 1 bis 64 Zeichen ein.',
  shortPassphrase: 'Ein Passwort hat mindestens 8 Zeichen.',
  differ: 'Die beiden Passwörter sind verschieden. Tippen Sie beide noch einmal ein.',
  noFile: 'Wählen Sie die Datei des Schlüssels.',
  wrongPassphrase:
    'Dieses Passwort öffnet den Schlüssel nicht, oder der Schlüssel gehört zu einem anderen Amt.',
  badFile: 'Diese Datei ist kein Schlüssel.',
  strangeKey:
    'Mit diesem Schlüssel hat niemand dieses Amt. Wählen Sie die Datei eines anderen Schlüssels, oder erzeugen Sie hier einen neuen. Wenn der Schlüssel erst heute eingetragen wurde, versuchen Sie es später noch einmal.',

  nag: 'Ein Schlüssel von Ihnen ist nur auf diesem Computer. Wenn der Computer ausfällt, verlieren Sie Ihr Amt.',
  nagLink: 'Jetzt eine Kopie machen',
  backupTitle: 'Kopien Ihrer Schlüssel',
  backupStory:
    'Speichern Sie jeden Schlüssel auf einem USB-Stick, den Sie einschließen, und nicht auf diesem Computer. Zeigen Sie die Kopie dann dem Programm; es prüft, ob sie vollständig ist.',
  saveKey: {
    administrator: 'Schlüssel der Verwaltung speichern',
    registrar: 'Schlüssel der Registerstelle speichern',
  },
  isCopied: 'Es gibt eine Kopie.',
  notCopied: 'Noch keine Kopie.',
  copyFile: 'Die Kopie auf dem USB-Stick',
  check: 'Diese Kopie prüfen',
  badCopy:
    'Diese Datei ist nicht dieselbe wie ein Schlüssel auf diesem Computer. Speichern Sie den Schlüssel noch einmal, und wählen Sie dann die gespeicherte Datei.',
  noCopy: 'Wählen Sie die Datei auf dem USB-Stick.',
  allCopied:
    'Von allen Ihren Schlüsseln gibt es eine Kopie. Bewahren Sie sie eingeschlossen auf, getrennt vom Passwort.',
}
