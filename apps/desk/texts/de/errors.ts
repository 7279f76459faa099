/** What went wrong, then what to do, in German. */
import type { Texts } from '../en.ts'

export const ERRORS: Texts['errors'] = {
  unknown:
    'Es ist etwas Unerwartetes geschehen. Nichts ist verloren. Versuchen Sie es noch einmal; wenn es wieder geschieht, rufen Sie die Person an, die Ihnen hilft.',

  'id-taken':
    'Eine andere Wahlleitung hat unter der Kennung Ihres Entwurfs eine Wahl veröffentlicht. ' +
    'Diese Wahl ist nicht Ihre. Informieren Sie die Betreiber des Netzes, und beginnen Sie eine neue Wahl.',
  'passphrase-wrong':
    'Das ist nicht das Passwort des Schlüssels. Tippen Sie es noch einmal ein; Groß- und Kleinbuchstaben sind verschieden.',
  'passphrase-missing': 'Tippen Sie das Passwort Ihres Schlüssels ein.',
  'key-exposed':
    'Andere Benutzer dieses Computers können die Datei Ihres Schlüssels lesen. Die Person, die Ihnen hilft, muss die Zugriffsrechte berichtigen.',
  'key-invalid':
    'Die Datei Ihres Schlüssels ist beschädigt. Nehmen Sie die Kopie, die Sie eingeschlossen haben.',
  'key-missing': 'Die Datei Ihres Schlüssels fehlt. Nehmen Sie die Kopie, die Sie eingeschlossen haben.',

  'no-peer':
    'Das Netz antwortet nicht. Es wurde nichts geändert. Prüfen Sie, ob dieser Computer mit dem Internet verbunden ist, und versuchen Sie es dann erneut.',
  'untrusted-answer':
    'Das Netz antwortet, aber seine Antworten lassen sich nicht überprüfen. Es wurde nichts geändert. Versuchen Sie es in einigen Minuten erneut.',
  busy: 'Das Netz ist überlastet. Es wurde nichts geändert. Versuchen Sie es in einigen Minuten erneut.',
  fork: 'Die Einrichtungen, die das Protokoll führen, haben zwei Fassungen unterschrieben, die sich widersprechen. Arbeiten Sie nicht weiter mit diesem Netz, und rufen Sie alle Einrichtungen an.',
  'upgrade-needed':
    'Dieses Programm ist zu alt für das Netz. Installieren Sie die neueste Fassung von psephos.',
  'not-final-in-time':
    'Es steht noch nicht fest, ob das Netz das angenommen hat. Sehen Sie in einer Minute noch einmal nach. Sie können es ohne Gefahr noch einmal versuchen.',
  interrupted: 'Das Programm wurde geschlossen, bevor das fertig war. Versuchen Sie es noch einmal.',

  'evidence-invalid':
    'Diese Datei ist beschädigt oder gehört zu einer anderen Abstimmung. Bitten Sie diesen Anmeldedienst um eine neue.',
  'evidence-older':
    'Sie haben schon eine neuere Datei dieses Anmeldedienstes übernommen. Die neuere Datei gilt weiter.',
  'count-failed':
    'Die Dateien ließen sich nicht zusammen zählen. Die Einzelheiten nennen sie. ' +
    'Klären Sie mit den anderen, welche Datei falsch ist. ' +
    'Entfernen Sie diese und versuchen Sie es noch einmal.',
  'count-changed':
    'Die Liste der angemeldeten Personen oder die Hinweise dazu haben sich geändert. ' +
    'Es wurde nichts unterschrieben. Prüfen Sie diese Seite noch einmal.',
  'terms-differ':
    'Die Anmeldedienste haben verschiedene Einstellungen, zum Beispiel andere Termine, deshalb passen ihre Dateien nicht zusammen. Sagen Sie es den Betreibern.',
  'column-missing':
    'In Ihrem Wählerverzeichnis fehlt eine Spalte, an der Personen erkannt werden, zum Beispiel die E-Mail-Adresse. Übernehmen Sie ein Verzeichnis, das sie hat.',
  'roll-differs':
    'Das veröffentlichte Verzeichnis stimmt nicht mit Ihrem überein: Die Zahl der Wähler oder ihrer Stimmen ist eine andere. Es wurde nichts unterschrieben. Rufen Sie die Registerstelle an, die es veröffentlicht hat.',
  'people-differ':
    'Das veröffentlichte Verzeichnis stimmt nicht mit Ihrem überein: ' +
    'Es enthält andere Personen oder andere Stimmenzahlen. Es wurde nichts unterschrieben. ' +
    'Rufen Sie die Registerstelle an, die es veröffentlicht hat.',
  'register-unproven':
    'Dieses Register hat kein gültiges Siegel. Jede Registerstelle könnte es erfunden haben. ' +
    'Nichts wurde unterschrieben oder aufbewahrt. ' +
    'Fragen Sie jede andere Registerstelle, wer die Zugangscodes erzeugt hat. ' +
    'Lassen Sie sich das Register von dort geben, und wählen Sie beide Dateien noch einmal.',
  'register-secret':
    'Diese Datei enthält die geheimen Zugangscodes der Wahlberechtigten. ' +
    'Wer sie hat, kann an ihrer Stelle wählen. Es wurde nichts unterschrieben. ' +
    'Löschen Sie die Datei, informieren Sie die andere Registerstelle und bitten Sie um register.csv.',
  'register-unfit':
    'Dieses Register gehört nicht zu diesem Verzeichnis von Zugangscodes. ' +
    'Es wurde nichts unterschrieben. Bitten Sie die andere Registerstelle noch einmal um beide Dateien.',
  'roll-unknown':
    'Diese Datei ist nicht das Verzeichnis, das veröffentlicht wurde. Es wurde nichts unterschrieben. Bitten Sie die andere Registerstelle noch einmal um die Datei.',
  'roll-invalid':
    'Diese Datei ist kein Verzeichnis von Zugangscodes. Bitten Sie die andere Registerstelle noch einmal um die Datei.',
  'credentials-invalid':
    'Diese Datei ist kein Verzeichnis von Zugangscodes. Bitten Sie die andere Registerstelle noch einmal um die Datei.',
  'roll-exists':
    'Die Registerstellen haben inzwischen ein anderes Verzeichnis angenommen. Sehen Sie bei den Aufgaben dieser Abstimmung nach.',
  refused: 'Das Netz nimmt das nicht mehr an. Sehen Sie bei den Aufgaben dieser Abstimmung nach.',
  'wrong-phase': 'Das Netz nimmt das nicht mehr an. Sehen Sie bei den Aufgaben dieser Abstimmung nach.',

  'file-unwritable':
    'Eine Datei konnte nicht gespeichert werden, deshalb wurde nichts geändert. Sorgen Sie dafür, dass auf der Festplatte Platz ist und dass Sie in den Ordner schreiben dürfen, und versuchen Sie es dann noch einmal.',
  'file-not-found':
    'Im Ordner dieses Programms fehlt eine Datei. Nach einer Abstimmung werden die Dateien über die Wähler gelöscht. Wenn Sie diese nicht gelöscht haben, holen Sie sie aus einer Sicherung.',
  'file-exists': 'Das ist schon erledigt, vielleicht in einem anderen Fenster.',
  'file-too-large': 'Diese Datei ist zu groß. Prüfen Sie, ob es die richtige ist.',
  'desk-damaged':
    'Eine Datei des Programms ist beschädigt, oder eine neuere Fassung von psephos hat sie geschrieben. Nehmen Sie die letzte Sicherung des Ordners, oder installieren Sie die neuere Fassung.',
}
