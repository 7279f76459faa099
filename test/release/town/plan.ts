/**
 * A town with one validator, a notary as a second trustee, a clerk's desk and an enrolment server.
 * `prepare.ts` leads it to hour 4, when elections of each kind are open. `carry-on.ts` leads them to their
 * results.
 */

import { answersFile } from '../../support/basics/answers-file.ts'
import { atHour } from '../../support/basics/shifted-clock.ts'

/** Fixed, because the files of the town name them. They are below the ports that other tests reserve. */
export const PORTS = {
  node: 9370,
  http: 9371,
  pages: 9372,
  enrolment: 9373,
  metrics: 9374,
  provider: 9375,
  village: 9376,
  villagePages: 9377,
  school: 9378,
  schoolPages: 9379,
  desk: 9380,
} as const

/** Returns the web address of a server of the town. */
export const addressOf = (server: keyof typeof PORTS): string => `http://127.0.0.1:${PORTS[server]}/`

export const HOME = '--home ./town/node-1'
export const REGISTRAR: string = `--key ./town/registrar-1.key ${HOME}`
export const PASSPHRASE = 'a passphrase for tests'
export const START_NOTARY = 'trustee run --home ./notary --poll 3'
export const VOTERS = ['Ada', 'Ben', 'Cy'] as const

const YES_OR_NO = [{ question: 'Shall it be built?', answers: ['Yes', 'No'], blank: false, min: 1, max: 1 }]
const LISTS = [
  { name: 'Engineers', candidates: ['Ida', 'Jo'] },
  { name: 'Masons', candidates: ['Kim'] },
]
const OPEN = { opensAt: atHour(2), closesAt: atHour(12), questions: YES_OR_NO }
const exchanged = (opens: number): Draft => ({
  ...OPEN,
  opensAt: atHour(10),
  exchange: { opensAt: atHour(opens), closesAt: atHour(8), voters: 3, reserve: false },
})

/** The content of a draft file, without its name. */
type Draft = { readonly questions: readonly object[] } & Readonly<Record<string, unknown>>

/** The elections that the administrator drafts with the command. */
export const DRAFTS: Readonly<Record<string, Draft>> = {
  past: { ...OPEN, closesAt: atHour(3) },
  weighted: { ...OPEN, translations: { de: { Yes: 'Ja', No: 'Nein' } } },
  lists: { ...OPEN, questions: [{ question: 'Who builds it?', lists: LISTS }] },
  ranked: {
    ...OPEN,
    questions: [{ question: 'Where?', answers: ['North', 'East', 'West'], method: 'schulze' }],
  },
  paper: OPEN,
  letters: exchanged(2),
  logIn: exchanged(6),
}

/** What the first and the second voter answer. */
export const ANSWERS = {
  plain: ['[[1,0]]', '[[1,0]]'],
  weighted: ['[[1,0]]', '[[0,1]]'],
  lists: ['[[1,1,0,0,0]]', '[[0,0,0,1,1]]'],
  ranked: ['[[2,1,3]]', '[[3,1,2]]'],
  paper: ['[[1,0]]', '[[0,1]]'],
} as const

/** The content of `ids.json`: ids of the elections, of the two exchanges, and of a poll. */
export type TownIds = Readonly<
  Record<
    | keyof typeof ANSWERS
    | 'past'
    | 'letters'
    | 'lettersExchange'
    | 'logIn'
    | 'logInExchange'
    | 'poll'
    | 'unpublished',
    string
  >
>

/** Returns the command with which a voter votes, whose credential is in a file. */
export const voting = (uuid: string, credential: string, answers: string): string =>
  `vote ${uuid} --credential ./${credential} --answers ${answersFile(answers)} --keep ./kept ${HOME}`

/** Returns the file with the credential of a voter, from 0, that the registrar made for an election. */
export const letterOf = (election: string, voter: 0 | 1): string =>
  `${election}/voters/${voter + 1}-${VOTERS[voter]}.txt`
