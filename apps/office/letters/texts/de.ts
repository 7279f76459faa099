/** The letters to voters in German. */
import type { LetterTexts } from './en.ts'

export const LETTERS: LetterTexts = {
  plain: `# {election}

{voter}

Beginn der Stimmabgabe: {opens}
Ende: {closes}

Dies ist Ihr Zugangscode. Mit ihm stimmen Sie ab:

{code} {credential}

# So stimmen Sie ab

Hier stimmen Sie ab: {where}
Scannen Sie das Bild, oder tippen Sie den Zugangscode mit seinen Bindestrichen ein. Groß- und Kleinbuchstaben sind verschieden. Es kommen darin keine Null, kein großes O, kein großes I und kein kleines L vor.
Ihr Gerät verschlüsselt Ihre Wahl, bevor es sie absendet. Bis zum Ende können Sie erneut abstimmen; es zählt Ihr letzter Stimmzettel.

# So prüfen Sie nach

Bewahren Sie die Quittung auf, die Sie erhalten. Sie beweist, dass Ihr Stimmzettel angekommen ist, und verrät nicht, was darauf steht. Mit ihr sehen Sie jederzeit, ob dieser Stimmzettel noch zählt: am selben Ort, oder auf einem eigenen Gerät mit „psephos receipt check“.
Die Nummer dieser Abstimmung ist {uuid}.

# Geben Sie diesen Brief niemandem

Wer den Zugangscode hat, kann an Ihrer Stelle abstimmen. War der Brief bei der Ankunft offen, oder zählt ein Stimmzettel, der nicht von Ihnen ist, dann stimmen Sie erneut ab und sagen Sie es der Stelle, die den Brief geschickt hat.
`,

  withPage: `# {election}

{code}

{voter}

Beginn der Stimmabgabe: {opens}
Ende: {closes}

Dies ist Ihr Zugangscode. Er ist geheim, denn wer ihn hat, kann an Ihrer Stelle abstimmen:

{credential}

# So stimmen Sie ab

Mit dem Telefon: Richten Sie die Kamera auf das quadratische Bild, und öffnen Sie die Seite, die das Telefon anbietet. Ihr Zugangscode steht dort schon.

Mit dem Computer: Öffnen Sie {page} in einem Browser, und tippen Sie den Zugangscode ein, der neben dem Bild steht. \
Groß- und Kleinbuchstaben sind verschieden. Null, großes O, großes I und kleines L kommen nicht vor. \
Wenn andere Ihr Gerät benutzen, tippen Sie den Code in einem privaten Fenster ein. \
Beim Scannen bleibt er im Verlauf.

Beantworten Sie die Fragen, und machen Sie weiter, bis die Seite sagt, dass Sie abgestimmt haben. Bis zum Ende können Sie erneut abstimmen; es zählt Ihr letzter Stimmzettel.

# So prüfen Sie nach

Bewahren Sie die Quittung auf, die Sie auf der Seite erhalten. Sie verrät Ihre Wahl nicht. Mit ihr sehen Sie dort jederzeit, ob Ihr Stimmzettel zählt.
Die Nummer dieser Abstimmung ist {uuid}.

# Geben Sie diesen Brief niemandem

Sagen Sie den Zugangscode niemandem, auch nicht der Stelle, die den Brief geschickt hat. War der Brief bei der Ankunft offen, oder zählt ein Stimmzettel, der nicht von Ihnen ist, dann stimmen Sie erneut ab und sagen Sie es dieser Stelle.
Wenn Sie eine Frage haben oder nicht abstimmen können: {contact}
`,

  exchange: `# {election}

{voter}

Dieser Brief ist einen Zugangscode wert. Tauschen Sie ihn ein:

ab: {opens}
bis: {closes}

{code} {credential}

# So tauschen Sie den Brief ein

Hier: {where}
Scannen Sie das Bild, oder tippen Sie den Code mit seinen Bindestrichen ein. Groß- und Kleinbuchstaben sind verschieden. Es kommen darin keine Null, kein großes O, kein großes I und kein kleines L vor.
Ihr Gerät macht dann einen eigenen Zugangscode. \
Der Absender kann ihn nicht mit Ihrem Namen verbinden, außer die Treuhänder helfen ihm gegen die Regeln. \
Bewahren Sie den Code auf: Mit ihm stimmen Sie später ab, und diesen Brief brauchen Sie dann nicht mehr.
Nach dem Ende des Umtauschs ist der Brief nichts mehr wert. Bis dahin können Sie ihn erneut eintauschen; es zählt das letzte Mal.

# Geben Sie diesen Brief niemandem

Wer den Code hat, kann den Brief an Ihrer Stelle eintauschen. War der Brief bei der Ankunft offen, oder sagt Ihr Gerät, dass er schon eingetauscht wurde, dann tauschen Sie ihn erneut ein und sagen Sie es der Stelle, die ihn geschickt hat.
Wenn Sie eine Frage haben: {contact}
`,
}
