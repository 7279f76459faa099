/** How a count explains itself, in German. */
import type { CountTexts } from '../../../../../client/counting/index.ts'

export const TEXTS: CountTexts = {
  methods: {
    'instant-runoff': 'Integrierte Stichwahl',
    stv: 'Übertragbare Einzelstimmgebung',
    'scottish-stv': 'Übertragbare Einzelstimmgebung nach schottischem Recht',
    schulze: 'Condorcet-Schulze',
    'majority-judgment': 'Mehrheitsurteil',
    'majority-judgment-belenios': 'Mehrheitsurteil, wie Belenios es auszählt',
    borda: 'Borda',
    score: 'Punktwahl',
    approval: 'Zustimmungswahl',
  },
  method: (method, seats) => `Verfahren: ${method}. Sitze: ${seats}`,
  ballots: (all, valid, blank, invalid) =>
    `Stimmzettel: ${all}, davon gültig: ${valid}, leer: ${blank}, ungültig: ${invalid}`,
  nobodyWins: 'Niemand gewinnt.',
  winner: (name) => `Gewonnen hat: ${name}`,
  winners: (names) => `Gewonnen haben: ${names}`,
  emptySeats: (seats) => `Leere Sitze: ${seats}, weil auf den Stimmzetteln keine weiteren Antworten stehen.`,

  place: 'Platz',
  answer: 'Antwort',
  result: 'Ergebnis',
  points: 'Punkte',
  ranking: 'Rangfolge',

  quota: (votes) => `Nötige Stimmen für einen Sitz: ${votes}.`,
  rounds: 'Die Stimmen in jeder Runde',
  round: (number, what) => `Runde ${number}: ${what}`,
  reachesQuota: (names) => `Genug Stimmen für einen Sitz: ${names}.`,
  dropsOut: (name) => `${name} hat die wenigsten Stimmen und scheidet aus.`,
  surplusMoves: (name, votes) => `Der Überschuss von ${name} geht weiter: ${votes}.`,
  votesMove: (votes) => `Diese Stimmen gehen weiter: ${votes}.`,
  noVoteMoves: 'Keine Stimme geht weiter.',
  votesTo: (votes, name) => `${votes} an ${name}`,
  votesToNobody: (votes) => `${votes} an niemanden`,
  remaining: (names) => `Es sind nicht mehr Antworten als Sitze übrig. Daher gewinnen: ${names}.`,
  electedIn: (round) => `gewählt in Runde ${round}`,
  outIn: (round) => `ausgeschieden in Runde ${round}`,
  notElected: 'nicht gewählt',
  neverRanked: 'auf keinem Stimmzettel',
  nobody: '(niemand)',

  beatsAll: (name) =>
    `Im Vergleich mit jeder anderen Antwort ziehen mehr Stimmzettel ${name} vor als umgekehrt.`,
  chainsDecide: 'Keine Antwort schlägt alle anderen. Daher entscheiden Ketten von Siegen.',
  beaten: (winner, loser, votes, weakest) =>
    `${winner} schlägt ${loser} mit ${votes}. Aber eine Kette von Siegen führt von ${loser} zurück zu ${winner}, und der schwächste davon ist ${weakest}.`,
  toVotes: (won, lost) => `${won} zu ${lost}`,
  unbeaten: (names) => `Keine Antwort schlägt alle anderen. Ungeschlagen: ${names}.`,
  pairs: 'Wie viele Stimmzettel die Antwort der Zeile vor die Antwort der Spalte setzen',

  grades: (grades) => `Noten: ${grades}`,
  gradesGiven: 'Wie viele Stimmzettel welche Note geben',
  middleGrade: 'Mittlere Note',
  gradesPicture: 'Die Noten jeder Antwort, von der besten zur schlechtesten. Die in der Mitte entscheidet.',

  ties: {
    seat: (tied, chosen, rule) => `Gleichstand: ${tied}. Gewonnen: ${chosen}. Entschieden durch: ${rule}.`,
    turn: (tied, chosen, rule) =>
      `Gleichstand: ${tied}. Zuerst an der Reihe: ${chosen}. Entschieden durch: ${rule}.`,
    exclusion: (tied, chosen, rule) =>
      `Gleichstand: ${tied}. Ausgeschieden: ${chosen}. Entschieden durch: ${rule}.`,
  },
  tieRules: {
    listed: 'Bei Gleichstand gewinnt die Antwort, die zuerst aufgeführt ist.',
    given: (order) =>
      `Bei Gleichstand gewinnt die Antwort, die in dieser Reihenfolge zuerst kommt: ${order}.`,
    rounds: 'Bevor diese Regel gilt, werden die Stimmen aus früheren Runden verglichen.',
  },
  orderOfAnswers: 'die Reihenfolge der Antworten',
  givenOrder: 'die Reihenfolge, die für Gleichstände festgelegt war',
  votesInRound: (round) => `die Stimmen in Runde ${round}`,

  exchange:
    'Dies ist keine Abstimmung. ' +
    'In diesem Schritt tauschen die Wählenden ihren Code gegen einen neuen Zugangscode ohne Namen.',
  exchanged: (count) => `Eingetauschte Zugangscodes: ${count}`,
  ballotsWithNumbers: (all, blank) =>
    `Stimmzettel mit einer Zahl für jede Antwort: ${all}, davon leer: ${blank}`,
  noMethod:
    'Die Frage nennt kein Zählverfahren, das hier bekannt ist. Der Befehl psephos count kann das Protokoll nach jedem Verfahren auszählen.',
  numbersGiven: 'Wie viele Stimmzettel welcher Antwort welche Zahl geben',
  over: (number) => `über ${number}`,

  onPaper:
    'Aus diesen Stimmzetteln allein ergibt sich kein Gewinner. Es wurde auch auf Papier abgestimmt, ' +
    'und diese Rangfolgen und Noten müssen zusammen mit den elektronischen ausgezählt werden.',
  paperUnknown:
    'Diese Auszählung enthält nur die elektronischen Stimmzettel. ' +
    'Wenn auch auf Papier abgestimmt wurde, entscheidet sie nicht, wer gewinnt.',
}
