/**
 * The texts with which a count explains itself, in English. Other languages have the same form
 * (`apps/pages/results/counting/texts/`).
 */
import type { Method } from '../../core/election/counting/index.ts'

/** Texts by name; functions where names or numbers come in, as they are written in this language. */
export const COUNT_TEXTS = {
  methods: {
    'instant-runoff': 'Instant runoff',
    stv: 'Single transferable vote',
    'scottish-stv': 'Scottish single transferable vote',
    schulze: 'Condorcet-Schulze',
    'majority-judgment': 'Majority judgment',
    'majority-judgment-belenios': 'Majority judgment as Belenios counts it',
    borda: 'Borda',
    score: 'Score voting',
    approval: 'Approval voting',
  } as Readonly<Record<Method, string>>,
  method: (method: string, seats: string): string =>
    `${method} for ${seats} ${seats === '1' ? 'seat' : 'seats'}`,
  ballots: (all: string, valid: string, blank: string, invalid: string): string =>
    `${all} ${all === '1' ? 'ballot' : 'ballots'}: ${valid} valid, ${blank} blank, ${invalid} invalid`,
  nobodyWins: 'Nobody wins.',
  winner: (name: string) => `Winner: ${name}`,
  winners: (names: string) => `Winners: ${names}`,
  emptySeats: (seats: string) => `Empty seats: ${seats}, because the ballots rank no more answers.`,

  place: 'Place',
  answer: 'Answer',
  result: 'Result',
  points: 'Points',
  ranking: 'Ranking',

  quota: (votes: string): string => `A seat needs ${votes} ${votes === '1' ? 'vote' : 'votes'}.`,
  rounds: 'The votes in each round',
  round: (number: string, what: string) => `Round ${number}: ${what}`,
  reachesQuota: (names: string) => `Enough votes for a seat: ${names}.`,
  dropsOut: (name: string) => `${name} has the fewest votes and drops out.`,
  surplusMoves: (name: string, votes: string) => `The surplus of ${name} moves on: ${votes}.`,
  votesMove: (votes: string) => `These votes move on: ${votes}.`,
  noVoteMoves: 'No vote moves on.',
  votesTo: (votes: string, name: string) => `${votes} to ${name}`,
  votesToNobody: (votes: string) => `${votes} to nobody`,
  remaining: (names: string) => `No more answers than seats are left, so these win: ${names}.`,
  electedIn: (round: string) => `elected in ${round}`,
  outIn: (round: string) => `out in ${round}`,
  notElected: 'not elected',
  neverRanked: 'never ranked',
  nobody: '(nobody)',

  beatsAll: (name: string) => `More ballots prefer ${name} to each other answer than the reverse.`,
  chainsDecide: 'No answer beats every other one, so chains of victories decide.',
  beaten: (winner: string, loser: string, votes: string, weakest: string) =>
    `${winner} beats ${loser} by ${votes}, but a chain of victories leads from ${loser} back to ${winner}, and the weakest of them is ${weakest}.`,
  toVotes: (won: string, lost: string) => `${won} to ${lost}`,
  unbeaten: (names: string) => `No answer beats every other one, and none beats ${names}.`,
  pairs: 'How many ballots put the answer of the row before the answer of the column',

  grades: (grades: string) => `Grades: ${grades}`,
  gradesGiven: 'How many ballots gave each grade',
  middleGrade: 'Middle grade',
  gradesPicture: 'The grades of each answer, from the best to the worst. The one in the middle decides.',

  ties: {
    seat: (tied: string, chosen: string, rule: string) => `Tie between ${tied}: ${chosen} won, by ${rule}.`,
    turn: (tied: string, chosen: string, rule: string) =>
      `Tie between ${tied}: ${chosen} went first, by ${rule}.`,
    exclusion: (tied: string, chosen: string, rule: string) =>
      `Tie between ${tied}: ${chosen} dropped out, by ${rule}.`,
  },
  tieRules: {
    listed: 'In a tie, the answer that is listed first wins.',
    given: (order: string) => `In a tie, the answer that comes first in this order wins: ${order}.`,
    rounds: 'The votes in earlier rounds are compared before this rule is used.',
  },
  orderOfAnswers: 'the order of the answers',
  givenOrder: 'the order that was given for ties',
  votesInRound: (round: string) => `the votes in round ${round}`,

  exchange:
    'This is not a vote. In this step, voters exchange their code for a new voting code with no name attached.',
  exchanged: (count: string) => `Credentials exchanged: ${count}`,
  ballotsWithNumbers: (all: string, blank: string): string =>
    `${all} ${all === '1' ? 'ballot' : 'ballots'} with a number for each answer, ${blank} blank`,
  noMethod:
    'The question names no counting method that is known here. The command psephos count can count the record by any method.',
  numbersGiven: 'How many ballots gave each answer which number',
  over: (number: string) => `over ${number}`,

  onPaper: ('No winner can be named from these ballots alone. ' +
    'People also voted on paper, ' +
    'and their rankings and grades must be counted together with the electronic ones.') as string,
  paperUnknown:
    'This count has only the electronic ballots. If people also voted on paper, it does not decide who wins.',
}

/** The form of the texts in every language. */
export type CountTexts = typeof COUNT_TEXTS

/** The texts of a language, and how it writes numbers and lists of names. */
export interface CountWords {
  readonly texts: CountTexts
  /** Writes a number with this many decimal places, or none. */
  readonly number: (value: number, places?: number) => string
  /** Writes an answer or a grade so that it keeps its direction of writing in a sentence. */
  readonly name: (name: string) => string
  /** Joins names, as in `A, B and C`. */
  readonly all: (names: readonly string[]) => string
}

/** English with plain digits, for terminals and tables. */
export const PLAIN_ENGLISH: CountWords = {
  texts: COUNT_TEXTS,
  number: (value, places = 0) => value.toFixed(places),
  name: (name) => name,
  all: (names) =>
    names.length < 2 || names.some((name) => name.includes(','))
      ? names.join('; ')
      : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`,
}
