/** The places and common words of the town in `stories.ts`. */
import { answersFile } from '../../support/basics/answers-file.ts'

/** Fixed, because the files of the town name them. They are below the ports that other tests reserve. */
export const PORTS = {
  lock: 9367,
  http: 9371,
  pages: 9372,
  village: 9376,
  villagePages: 9377,
  school: 9378,
  schoolPages: 9379,
  desk: 9380,
  clubPages: 9383,
} as const

/** Returns the web address of a server of the town. */
export const addressOf = (server: keyof typeof PORTS): string => `http://127.0.0.1:${PORTS[server]}/`

export const HOME = '--home ./town/node-1'
export const REGISTRAR: string = `--key ./town/registrar-1.key ${HOME}`
export const PASSPHRASE = 'a passphrase for tests'
export const ADMINISTRATOR: string = `--key ./town/administrator.key --yes ${HOME}`
export const SIGNED: string = `--yes ${REGISTRAR}`
const VOTERS = ['Ada', 'Ben', 'Cy', 'Dee'] as const

export const MOTION = {
  question: 'Build?',
  answers: ['Yes', 'No'],
  min: 1,
  max: 1,
  motion: { for: 'Yes', against: 'No' },
  majority: 'at least 2/3 of valid votes',
}

/** Returns the command with which a voter votes, whose credential is in a file. */
export const voting = (uuid: string, credential: string, answers: string): string =>
  `vote ${uuid} --credential ./${credential} --answers ${answersFile(answers)} --keep ./kept ${HOME}`

/** Returns the file with the credential of a voter, from 0, that the registrar made for an election. */
export const letterOf = (election: string, voter: 0 | 1 | 2 | 3): string =>
  `${election}/voters/${voter + 1}-${VOTERS[voter]}.txt`
