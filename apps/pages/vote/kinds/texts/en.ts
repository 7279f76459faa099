/**
 * The texts of rankings, grades, points and lists in English. The other languages have the same form. An
 * announcement begins with the name of an answer and a colon.
 */
export const TEXTS = {
  // ---- rankings ----
  rank: 'Choose the answers in your order, the one that you like best first. You need not rank all of them.',
  order: 'Your order so far',
  orderHow:
    'You can change it with the arrows, or drag an answer by its number. To take an answer out, press it again above.',
  up: 'Up',
  down: 'Down',
  ranked: (place: number, all: number) => `now number ${place} of ${all}`,
  takenOut: 'no longer in your order',
  unranked: (count: number) => `Answers that you did not rank: ${count}`,
  rankingsPublic:
    'After the vote, all rankings are published without names, so somebody who asked you for an unusual one could recognise it.',

  // ---- grades and points ----
  grade: 'Choose a grade for every answer. The first grade counts as the best.',
  noGrades: 'Choose a grade for every answer before you continue.',
  noGrade: 'This answer has no grade yet.',
  points: (most: number) => `Give each answer from 0 to ${most} points. More points are better.`,
  noPoints: 'Give points to at least one answer before you continue.',
  approve: 'Choose all answers that you approve of.',
  answersPublic:
    'After the vote, what each ballot says here is published without names, so somebody who asked you for something unusual could recognise it.',
  secrecy: ('This device encrypts your choices before it sends them. ' +
    'After the vote, the rankings, grades and points of each ballot are published, without names.') as string,

  // ---- lists ----
  list: 'Choose one list, then at least one of its candidates.',
  candidates: 'Candidates of this list',
  chooseAll: 'Choose all candidates',
  allChosen: 'All candidates of this list are chosen.',
  otherList: 'You chose another list, so the candidates of the first one were taken back.',
  noList: 'Choose a list before you continue.',
  noCandidate: 'Choose at least one candidate of your list before you continue.',
}

/** The form of the texts in every language. */
export type Texts = typeof TEXTS
