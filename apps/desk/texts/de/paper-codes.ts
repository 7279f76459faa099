/** The texts about codes with which voters on paper give up their credential, in German. */
import type { PAPER_CODES as English } from '../en/paper-codes.ts'

export const PAPER_CODES: typeof English = {
  title: 'Code vom Telefon eines Wählers annehmen',
  story:
    'Wer sich mit einer Anmeldung eingetragen hat, kann den Schlüssel abgeben und auf Papier abstimmen. Das Telefon zeigt dafür einen Code für Ihr Wahllokal. Scannen Sie ihn in das Feld.',
  station: 'Name oder Nummer Ihres Wahllokals',
  stationHint: 'Nennen Sie den Wählern dieselbe Schreibweise: Ihr Telefon fragt danach.',
  code: 'Der Code',
  codeHint: 'Er beginnt mit psephos:paper.',
  take: 'Code annehmen',
  taken: 'Abgehakt:',
  voter: (code) => `Wähler mit dem Code ${code}`,
  weight: (votes) =>
    `Zahl der Stimmen für diesen Code: ${votes}. Geben Sie einen Stimmzettel nur für diese Zahl aus, ` +
    'auch wenn der Wähler oder eine Liste eine andere Zahl nennt.',
  ballotThen:
    'Geben Sie dann den Stimmzettel auf Papier aus. Streichen Sie alle diese Wähler, bevor die Abstimmung endet.',
  noStation: 'Tippen Sie den Namen oder die Nummer Ihres Wahllokals ein.',
  noCode: 'Das ist kein Code eines Wählers auf Papier. Scannen Sie ihn noch einmal.',
  wrong:
    'Dieser Code ist beschädigt oder für eine andere Abstimmung oder ein anderes Wahllokal. Vergleichen Sie den Namen des Wahllokals auf dem Telefon, und lassen Sie einen neuen Code erzeugen. Geben Sie noch keinen Stimmzettel aus.',
  again: 'Dieser Code wurde schon angenommen. Geben Sie keinen zweiten Stimmzettel aus.',
  notOnRoll: 'Dieser Code gehört niemandem, der hier abstimmen darf. Geben Sie keinen Stimmzettel aus.',
  oneDesk:
    'Nehmen Sie Codes nur an, wenn jeder Stimmzettel dieser Abstimmung an diesem Arbeitsplatz abgehakt wird, ' +
    'bevor er ausgegeben wird. Dieser Arbeitsplatz sieht nicht, wen andere abhaken. ' +
    'Bei mehreren Wahllokalen oder bei Briefwahl könnte ein Wähler überall einen Stimmzettel bekommen. ' +
    'Wenn der Arbeitsplatz nicht weiß, wem ein Code gehört, nimmt er entweder Codes oder Namen an. ' +
    'Nach dem ersten Code können Wähler ohne Code dann nicht auf Papier abstimmen.',
  onlyQuestion: 'Bekommen Wähler nur an diesem Arbeitsplatz einen Stimmzettel?',
  only: 'Ja, nur hier',
  notOnly: 'Nein, oder ich weiß es nicht',
  noCodes:
    'Nehmen Sie keine Codes an. ' +
    'Haken Sie die Wähler nach Namen ab, und setzen Sie jeden Wähler auf die Liste nur eines Wahllokals.',
  afterNames:
    'Es wurden schon Wähler nach Namen abgehakt, und diese Person könnte darunter sein. ' +
    'Geben Sie für diesen Code keinen Stimmzettel aus. Fragen Sie nach dem Namen.',
  afterCodes:
    'Es wurden schon Wähler mit einem Code abgehakt, und diese Person könnte darunter sein. ' +
    'Geben Sie ohne Code keinen Stimmzettel aus. Wenn schon Stimmzettel nach Namen ausgegeben wurden, ' +
    'haken Sie diese Wähler mit einer Liste ab, und sagen Sie es der Wahlleitung.',
}
