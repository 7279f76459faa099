/** The texts that all pages share, in German. */
import type { CommonTexts } from './en.ts'

export const TEXTS: CommonTexts = {
  language: 'Sprache',
  help: 'Hilfe',
  errorTitle: (title) => `Fehler: ${title}`,
  tryAgain: 'Erneut versuchen',
  details: 'Genaueres für die Stelle, die Ihnen hilft',
  unknownError:
    'Auf dieser Seite ist etwas schiefgegangen. Laden Sie sie neu. Wenn das nicht hilft, nehmen Sie einen anderen Browser oder ein anderes Gerät.',
  errors: {
    'genesis-invalid':
      'Diese Seite ist nicht richtig eingerichtet: Ihre Beschreibung des Netzes ist beschädigt. Sagen Sie es der Stelle, die diese Seite betreibt.',
    'wrong-network':
      'Das gehört zu einem anderen Abstimmungsnetz als diese Seite. Vergleichen Sie die Adresse dieser Seite Buchstabe für Buchstabe mit Ihrem Brief. Wenn sie stimmt, rufen Sie die zuständige Stelle an.',
    'no-peer':
      'Kein Server antwortet. Prüfen Sie, ob dieses Gerät mit dem Internet verbunden ist, und versuchen Sie es dann erneut.',
    'untrusted-answer':
      'Die Server antworten, aber ihre Antworten lassen sich nicht überprüfen. Versuchen Sie es in einigen Minuten erneut. Wenn es wieder geschieht, rufen Sie die zuständige Stelle an.',
    fork: 'Die Einrichtungen, die diese Abstimmung führen, haben zwei Fassungen unterschrieben, die sich widersprechen. Verlassen Sie sich auf nichts, was diese Seite zeigt, und rufen Sie die zuständige Stelle an.',
    expired:
      'Dieses Gerät hat das Netz lange nicht gesehen. Öffnen Sie diese Seite in einem anderen Browser oder auf einem anderen Gerät.',
    'upgrade-needed':
      'Diese Seite ist zu alt für das Netz. Laden Sie sie neu. Wenn das nicht hilft, rufen Sie die zuständige Stelle an.',
    rewritten:
      'In der veröffentlichten Liste fehlen Stimmzettel, die schon endgültig waren. Verlassen Sie sich nicht auf das Ergebnis, und rufen Sie die zuständige Stelle an.',
    'result-wrong':
      'Das veröffentlichte Ergebnis folgt nicht aus den Stimmzetteln. Verlassen Sie sich nicht darauf, und rufen Sie die zuständige Stelle an.',
    'urn-wrong':
      'Die gezählten Stimmzettel sind nicht die abgegebenen. Verlassen Sie sich nicht auf das Ergebnis, und rufen Sie die zuständige Stelle an.',
    'not-tallied': 'Es gibt noch kein Ergebnis. Kommen Sie nach dem Ende der Abstimmung wieder.',
    'unknown-election':
      'Diese Abstimmung gibt es hier nicht. Prüfen Sie, ob die Adresse vollständig ist, oder wählen Sie die Abstimmung aus der Liste.',
    'not-open':
      'Diese Abstimmung nimmt jetzt keine Stimmzettel an. Sehen Sie nach, wann sie beginnt und endet.',
    'not-enrolling':
      'Für diese Abstimmung kann man sich jetzt nicht eintragen. Sehen Sie nach, wann die Eintragung beginnt und endet.',
    'exchange-invalid':
      'Tragen Sie sich nicht ein: Diese Abstimmung ist falsch eingerichtet, und andere könnten sehen, wer abstimmt. Rufen Sie die zuständige Stelle an.',
    'desk-failed':
      'Der Server, bei dem man sich einträgt, antwortet nicht. Versuchen Sie es in ein paar Minuten noch einmal.',
    'unknown-credential':
      'Dieser Zugangscode steht nicht im Wählerverzeichnis. Vergleichen Sie ihn Gruppe für Gruppe mit Ihrem Brief: Groß- und Kleinbuchstaben sind verschieden.',
    'struck-off':
      'Sie haben auf Papier abgestimmt, deshalb zählt kein elektronischer Stimmzettel von Ihnen. Wenn das nicht stimmt, rufen Sie sofort die zuständige Stelle an.',
    'answers-invalid':
      'Ihre Auswahl passt nicht zu den Fragen. Gehen Sie zu den Fragen zurück, und wählen Sie erneut.',
    refused:
      'Die Server nehmen das nicht an. Versuchen Sie es erneut. Wenn es wieder geschieht, rufen Sie die zuständige Stelle an.',
    'not-final-in-time':
      'Es steht noch nicht fest, ob Ihr Stimmzettel angekommen ist. Sehen Sie noch einmal nach.',
    'earlier-not-final':
      'Ein früherer Stimmzettel von Ihnen ist noch unterwegs, deshalb wurde der neue nicht gesendet. Versuchen Sie es in einer Minute erneut.',
    'receipt-malformed':
      'Das ist keine vollständige Quittung. Wählen Sie die Datei, die Sie beim Abstimmen gespeichert haben, oder kopieren Sie den ganzen Text.',
    'bad-proof':
      'Diese Quittung ist falsch: Ihre Beweise sind ungültig. Nehmen Sie die Datei, die Sie beim Abstimmen gespeichert haben. Wenn es schon diese ist, rufen Sie die zuständige Stelle an.',
    'no-quorum':
      'Diese Quittung ist falsch: Die Einrichtungen, die diese Abstimmung führen, haben sie nicht unterschrieben. Nehmen Sie die Datei, die Sie beim Abstimmen gespeichert haben. Wenn es schon diese ist, rufen Sie die zuständige Stelle an.',
    'store-damaged':
      'Was dieser Browser für diese Seite gespeichert hat, ist beschädigt. Löschen Sie in den Einstellungen des Browsers die Daten dieser Seite, und laden Sie sie dann neu.',
    'store-in-use':
      'Diese Seite ist in einem anderen Fenster geöffnet. Schließen Sie das andere, und versuchen Sie es dann erneut.',
    'store-failed':
      'Dieser Browser kann nicht speichern, was diese Seite braucht. Schaffen Sie Platz auf diesem Gerät, oder nehmen Sie einen anderen Browser.',
    closed: 'Die Verbindung wurde geschlossen. Laden Sie diese Seite neu.',
  },
}
