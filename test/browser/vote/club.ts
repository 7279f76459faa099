/** The election of a club with each kind of question that is no ordinary choice. */
import { trialQuestion } from '../../../apps/desk/pages/trial/draft.ts'
import type { TrialFile } from '../../../apps/pages/trial/file.ts'
import type { AnyQuestion } from '../../../core/election/question-types.ts'

export const CODE = 'TRiAL-7nKw4p-Hx9Qd-m3VbYe'
const UUID = 'CLubEect1oN234'

const COLOURS = {
  type: 'NonHomomorphic',
  question: 'Which colour shall the boathouse have?',
  answers: ['Green', 'Blue with <b>white</b> windows', 'Red', 'Yellow'],
  extra: '{"type":"PreferentialVoting","blank":true,"method":"Schulze"}',
} as const

const DAYS = {
  type: 'NonHomomorphic',
  question: 'How good are these days for the regatta?',
  answers: ['Saturday 5 June', 'Sunday 6 June'],
  extra: '{"type":"ScoreVoting","blank":false,"method":"MajorityJudgment","grades":["Good","Fair","Bad"]}',
} as const

const BOARD = {
  type: 'Lists',
  question: 'Who shall lead the club?',
  answers: [
    ['Rowers', 'Ada Müller', 'Mary Ångström', 'Tom Tan'],
    ['Sailors', 'Grace Hopper', 'Lin Wei'],
    ['Nobody', 'I choose no list'],
  ],
} as const

const clubOf = (questions: readonly AnyQuestion[]): TrialFile => ({
  code: CODE,
  elections: [
    {
      uuid: UUID,
      name: 'Rowing club 2027',
      description: '',
      questions: questions.map(trialQuestion),
      opensAt: Date.now() - 3_600_000,
      closesAt: Date.now() + 86_400_000,
    },
  ],
})

/** A ranking, grades and lists. */
export const CLUB: TrialFile = clubOf([COLOURS, DAYS, BOARD])

/** The longest possible ranking, few and many points, and approval. */
export const LONG: TrialFile = clubOf([
  { ...COLOURS, answers: Array.from({ length: 30 }, (_, i) => `Colour ${i + 1}`) },
  { ...COLOURS, extra: '{"type":"ScoreVoting","method":"Score","points":5}' },
  { ...COLOURS, extra: '{"type":"ScoreVoting","method":"Score","points":100}' },
  { ...COLOURS, extra: '{"type":"ScoreVoting","method":"Approval"}' },
])

/** Leads to the start, with the voting code filled in. */
export const LETTER: string = `/#${UUID}/${CODE}`
