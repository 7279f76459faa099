/** How a count explains itself, in French. */
import type { CountTexts } from '../../../../../client/counting/index.ts'

export const TEXTS: CountTexts = {
  methods: {
    'instant-runoff': 'Vote alternatif',
    stv: 'Vote unique transférable',
    'scottish-stv': 'Vote unique transférable selon la loi écossaise',
    schulze: 'Condorcet-Schulze',
    'majority-judgment': 'Jugement majoritaire',
    'majority-judgment-belenios': 'Jugement majoritaire tel que Belenios le compte',
    borda: 'Borda',
    score: 'Vote par notes',
    approval: 'Vote par approbation',
  },
  method: (method, seats) => `Méthode : ${method}. Sièges : ${seats}`,
  ballots: (all, valid, blank, invalid) =>
    `Bulletins : ${all}, dont valides : ${valid}, blancs : ${blank}, nuls : ${invalid}`,
  nobodyWins: 'Personne ne gagne.',
  winner: (name) => `Réponse gagnante : ${name}`,
  winners: (names) => `Réponses gagnantes : ${names}`,
  emptySeats: (seats) => `Sièges vides : ${seats}, car les bulletins ne classent pas d’autre réponse.`,

  place: 'Place',
  answer: 'Réponse',
  result: 'Résultat',
  points: 'Points',
  ranking: 'Classement',

  quota: (votes) => `Voix nécessaires pour un siège : ${votes}.`,
  rounds: 'Les voix à chaque tour',
  round: (number, what) => `Tour ${number} : ${what}`,
  reachesQuota: (names) => `Assez de voix pour un siège : ${names}.`,
  dropsOut: (name) => `${name} a le moins de voix et est éliminé.`,
  surplusMoves: (name, votes) => `L’excédent de ${name} est transféré : ${votes}.`,
  votesMove: (votes) => `Ces voix sont transférées : ${votes}.`,
  noVoteMoves: 'Aucune voix n’est transférée.',
  votesTo: (votes, name) => `${votes} à ${name}`,
  votesToNobody: (votes) => `${votes} à personne`,
  remaining: (names) => `Il ne reste pas plus de réponses que de sièges. Gagnent donc : ${names}.`,
  electedIn: (round) => `siège au tour ${round}`,
  outIn: (round) => `éliminé au tour ${round}`,
  notElected: 'pas de siège',
  neverRanked: 'jamais classé',
  nobody: '(personne)',

  beatsAll: (name) =>
    `Comparé à chaque autre réponse, ${name} est préféré par plus de bulletins que l’inverse.`,
  chainsDecide:
    'Aucune réponse ne bat toutes les autres. Ce sont donc des chaînes de victoires qui décident.',
  beaten: (winner, loser, votes, weakest) =>
    `${winner} bat ${loser} par ${votes}. Mais une chaîne de victoires mène de ${loser} à ${winner}, et la plus faible est de ${weakest}.`,
  toVotes: (won, lost) => `${won} à ${lost}`,
  unbeaten: (names) => `Aucune réponse ne bat toutes les autres. Jamais battu : ${names}.`,
  pairs: 'Combien de bulletins placent la réponse de la ligne avant celle de la colonne',

  grades: (grades) => `Mentions : ${grades}`,
  gradesGiven: 'Combien de bulletins donnent chaque mention',
  middleGrade: 'Mention médiane',
  gradesPicture: 'Les mentions de chaque réponse, de la meilleure à la moins bonne. Celle du milieu décide.',

  ties: {
    seat: (tied, chosen, rule) => `Égalité : ${tied}. Gagne : ${chosen}. Ce qui a décidé : ${rule}.`,
    turn: (tied, chosen, rule) =>
      `Égalité : ${tied}. Passe en premier : ${chosen}. Ce qui a décidé : ${rule}.`,
    exclusion: (tied, chosen, rule) => `Égalité : ${tied}. Éliminé : ${chosen}. Ce qui a décidé : ${rule}.`,
  },
  tieRules: {
    listed: 'En cas d’égalité, la réponse qui figure en premier dans la liste l’emporte.',
    given: (order) =>
      `En cas d’égalité, la réponse qui vient en premier dans cet ordre l’emporte : ${order}.`,
    rounds: 'Avant d’appliquer cette règle, on compare les voix des tours précédents.',
  },
  orderOfAnswers: 'l’ordre des réponses',
  givenOrder: 'l’ordre fixé pour les égalités',
  votesInRound: (round) => `les voix du tour ${round}`,

  exchange:
    'Ceci n’est pas un vote. ' +
    'À cette étape, les électeurs échangent leur code contre un nouveau code de vote sans nom.',
  exchanged: (count) => `Codes de vote échangés : ${count}`,
  ballotsWithNumbers: (all, blank) =>
    `Bulletins avec un nombre pour chaque réponse : ${all}, dont blancs : ${blank}`,
  noMethod:
    'La question n’indique pas de méthode de décompte connue ici. La commande psephos count peut compter le registre avec n’importe quelle méthode.',
  numbersGiven: 'Combien de bulletins donnent quel nombre à chaque réponse',
  over: (number) => `plus de ${number}`,

  onPaper:
    'Ces bulletins seuls ne désignent aucun gagnant. Des personnes ont aussi voté sur papier, ' +
    'et leurs classements et mentions doivent être comptés avec les bulletins électroniques.',
  paperUnknown:
    'Ce décompte ne comprend que les bulletins électroniques. ' +
    'Si des personnes ont aussi voté sur papier, il ne décide pas qui gagne.',
}
