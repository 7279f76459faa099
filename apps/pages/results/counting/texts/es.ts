/** How a count explains itself, in Spanish. */
import type { CountTexts } from '../../../../../client/counting/index.ts'

export const TEXTS: CountTexts = {
  methods: {
    'instant-runoff': 'Segunda vuelta instantánea',
    stv: 'Voto único transferible',
    'scottish-stv': 'Voto único transferible según la ley escocesa',
    schulze: 'Condorcet-Schulze',
    'majority-judgment': 'Juicio mayoritario',
    'majority-judgment-belenios': 'Juicio mayoritario como lo cuenta Belenios',
    borda: 'Borda',
    score: 'Votación por puntos',
    approval: 'Votación por aprobación',
  },
  method: (method, seats) => `Método: ${method}. Puestos: ${seats}`,
  ballots: (all, valid, blank, invalid) =>
    `Papeletas: ${all}; válidas: ${valid}, en blanco: ${blank}, nulas: ${invalid}`,
  nobodyWins: 'Nadie gana.',
  winner: (name) => `Respuesta ganadora: ${name}`,
  winners: (names) => `Respuestas ganadoras: ${names}`,
  emptySeats: (seats) => `Puestos vacíos: ${seats}, porque las papeletas no ordenan más respuestas.`,

  place: 'Lugar',
  answer: 'Respuesta',
  result: 'Resultado',
  points: 'Puntos',
  ranking: 'Orden',

  quota: (votes) => `Votos necesarios para un puesto: ${votes}.`,
  rounds: 'Los votos en cada ronda',
  round: (number, what) => `Ronda ${number}: ${what}`,
  reachesQuota: (names) => `Votos suficientes para un puesto: ${names}.`,
  dropsOut: (name) => `${name} tiene menos votos y queda fuera.`,
  surplusMoves: (name, votes) => `El excedente de ${name} se transfiere: ${votes}.`,
  votesMove: (votes) => `Estos votos se transfieren: ${votes}.`,
  noVoteMoves: 'No se transfiere ningún voto.',
  votesTo: (votes, name) => `${votes} a ${name}`,
  votesToNobody: (votes) => `${votes} a nadie`,
  remaining: (names) => `No quedan más respuestas que puestos. Por eso ganan: ${names}.`,
  electedIn: (round) => `puesto en la ronda ${round}`,
  outIn: (round) => `fuera en la ronda ${round}`,
  notElected: 'sin puesto',
  neverRanked: 'en ninguna papeleta',
  nobody: '(nadie)',

  beatsAll: (name) =>
    `Frente a cada una de las demás respuestas, más papeletas prefieren ${name} que al revés.`,
  chainsDecide: 'Ninguna respuesta vence a todas las demás. Por eso deciden cadenas de victorias.',
  beaten: (winner, loser, votes, weakest) =>
    `${winner} vence a ${loser} por ${votes}. Pero una cadena de victorias lleva de ${loser} a ${winner}, y la más débil es de ${weakest}.`,
  toVotes: (won, lost) => `${won} a ${lost}`,
  unbeaten: (names) => `Ninguna respuesta vence a todas las demás. Sin derrota: ${names}.`,
  pairs: 'Cuántas papeletas ponen la respuesta de la fila antes que la de la columna',

  grades: (grades) => `Calificaciones: ${grades}`,
  gradesGiven: 'Cuántas papeletas dan cada calificación',
  middleGrade: 'Calificación central',
  gradesPicture: 'Las calificaciones de cada respuesta, de la mejor a la peor. Decide la del centro.',

  ties: {
    seat: (tied, chosen, rule) => `Empate: ${tied}. Gana: ${chosen}. Lo decidió: ${rule}.`,
    turn: (tied, chosen, rule) => `Empate: ${tied}. Va primero: ${chosen}. Lo decidió: ${rule}.`,
    exclusion: (tied, chosen, rule) => `Empate: ${tied}. Queda fuera: ${chosen}. Lo decidió: ${rule}.`,
  },
  tieRules: {
    listed: 'En caso de empate, gana la respuesta que aparece antes en la lista.',
    given: (order) => `En caso de empate, gana la respuesta que va antes en este orden: ${order}.`,
    rounds: 'Antes de aplicar esta regla, se comparan los votos de las rondas anteriores.',
  },
  orderOfAnswers: 'el orden de las respuestas',
  givenOrder: 'el orden fijado para los empates',
  votesInRound: (round) => `los votos de la ronda ${round}`,

  exchange:
    'Esto no es una votación. ' +
    'En este paso, los votantes canjean su código por un nuevo código de votación sin nombre.',
  exchanged: (count) => `Códigos de votación canjeados: ${count}`,
  ballotsWithNumbers: (all, blank) =>
    `Papeletas con un número para cada respuesta: ${all}; en blanco: ${blank}`,
  noMethod:
    'La pregunta no indica ningún método de recuento conocido aquí. La orden psephos count puede contar el registro con cualquier método.',
  numbersGiven: 'Cuántas papeletas dan qué número a cada respuesta',
  over: (number) => `más de ${number}`,

  onPaper:
    'Estas papeletas por sí solas no dan ningún ganador. ' +
    'También se votó en papel, y esos órdenes y calificaciones deben contarse junto con los electrónicos.',
  paperUnknown:
    'Este recuento solo tiene las papeletas electrónicas. Si también se votó en papel, no decide quién gana.',
}
