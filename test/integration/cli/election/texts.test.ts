/** How commands show the texts and rules of an election, and read the names of its answers. */

import { strict as assert } from 'node:assert'
import { readCandidates, readChoice } from '../../../../apps/cli/voting/typed-answers.ts'
import { TEXTS as COUNTING_TEXTS } from '../../../../apps/locales/compiled/counting.ts'
import { tieRules } from '../../../../client/counting/explain.ts'
import { PLAIN_ENGLISH } from '../../../../client/counting/texts.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import type { CountingMethod, CountSettings } from '../../../../core/election/counting/count.ts'
import { methodExtra } from '../../../../core/election/numbers/stated-method.ts'
import type { AnyQuestion } from '../../../../core/election/question-types.ts'
import { createCredential } from '../../../../core/election/voters/credentials.ts'
import { type ChainCommands, withChainCommands } from '../../../support/client/chain-commands.ts'
import { ANY, assertShows } from '../../../support/doors/outcomes.ts'
import {
  aChain,
  aDraft,
  anOpenElection,
  aPreparation,
  aRoll,
  cast,
  closeElection,
  extend,
  seededRandom,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'
import { aLongDecryption, anAnyBallot, aShuffle } from '../../../support/ledger/mixing-builders.ts'
import { aPerson, type CommandRun } from '../../../support/processes/command-line.ts'

const forged = (text: string): string => `${text}\nFORGED${' '.repeat(60)}FORGED`

function aRanking(method: CountingMethod, settings: Partial<CountSettings> = {}): AnyQuestion {
  const extra = methodExtra({
    method,
    settings: { answers: 3, ...settings },
    grades: [],
    isBlankAllowed: true,
  })
  const answers = ['Red', 'Green', 'Blue'].map(forged)
  return { type: 'NonHomomorphic', question: forged('Which colour?'), answers, extra }
}

const QUESTIONS: readonly AnyQuestion[] = [
  { question: forged('Build it?'), answers: ['Yes', 'No'].map(forged), blank: true, min: 1, max: 1 },
  {
    type: 'Lists',
    question: forged('Who?'),
    answers: [['Engineers', 'Ada', 'Grace'].map(forged), ['Masons', 'Sofia'].map(forged)],
  },
  aRanking('schulze', { tieOrder: [2, 0, 1] }),
]

const CODE = createCredential(seededRandom('code'))
const ORDER = COUNTING_TEXTS.tieRules.given({ order: ANY })

function inElection(use: (commands: ChainCommands, uuid: string, tally: () => void) => Promise<void>) {
  const chain = aChain()
  const draft = { name: forged('Bridge'), questions: QUESTIONS, ...thresholdTrustees(3, 2) }
  const uuid = anOpenElection(chain, { voters: 1, code: CODE, draft })
  const tally = (): void => {
    extend(chain, [cast(anAnyBallot(chain, uuid, 0))])
    closeElection(chain, uuid)
    for (const step of [aShuffle, aLongDecryption])
      for (const name of ['trustee 1', 'trustee 2']) extend(chain, step(chain, uuid, name))
  }
  return withChainCommands(chain, (commands) => use(commands, uuid, tally))
}

function assertOwnLines({ stdout, stderr }: CommandRun): void {
  assertShows(stdout + stderr, 'FORGED')
  assert.doesNotMatch(stdout + stderr, /^\s*FORGED| {4}FORGED/m)
}

describe('texts of an election in a terminal', () => {
  it('cannot begin a line when a voter is asked', () =>
    inElection(async ({ runAt, write }, uuid) => {
      const code = write('code.txt', CODE)
      const asked = await runAt(aPerson('1', '1, 3', '1', '2, 1', 'no'), 'vote', uuid, '--credential', code)
      assert.match(asked.stderr, /^Your vote:/m)
      assertOwnLines(asked)
      assertShows(asked.stderr, ORDER)
    }))

  it('cannot begin a line of the commands that describe an election and its result', () =>
    inElection(async ({ run }, uuid, tally) => {
      tally()
      assertOwnLines(await run('election', 'list'))
      for (const command of ['election show', 'election result', 'records', 'verify'])
        assertOwnLines(await run(...command.split(' '), uuid))
    }))
})

describe('the rule for ties', () => {
  it('is shown before the count', () =>
    inElection(async ({ run }, uuid) => assertShows((await run('election', 'show', uuid)).stdout, ORDER)))

  it('is shown to a registrar before the roll is signed', () => {
    const chain = aChain()
    const draft = aDraft({ questions: QUESTIONS })
    extend(chain, [aPreparation(chain.networkId, draft, aRoll(3), false).draft])
    return withChainCommands(chain, async ({ run, write, key }) => {
      const roll = write('roll.json', JSON.stringify([toHex(aRoll(1)[0]!.credential)]))
      assertShows((await run('roll', 'check', roll, '--election', draft.uuid)).stderr, ORDER)
      const published = await run('roll', 'publish', draft.uuid, roll, '--key', await key('registrar 1'))
      assertShows(published.stderr, ORDER)
    })
  })

  it('names earlier rounds only if the count looks at them', () => {
    const looks = (method: CountingMethod, looksBack: boolean): boolean =>
      /earlier rounds/.test(tieRules(aRanking(method, { looksBack }), PLAIN_ENGLISH).join(' '))
    assert.deepEqual(
      [looks('stv', true), looks('scottish-stv', false), looks('stv', false), looks('schulze', true)],
      [true, true, false, false],
    )
  })
})

describe('typed answers: an administrator who writes misleading texts', () => {
  it('does not get the votes that are typed for a namesake', () => {
    const question = {
      question: 'Who?',
      answers: ['Jo Ann', 'Joann', 'Cy', 'Cy'],
      min: 1,
      max: 1,
      blank: false,
    }
    assert.deepEqual(readChoice(question, 'Joann'), [0, 1, 0, 0])
    assert.match(String(readChoice(question, 'Cy')), /Several answers/)
    const answers = ['Ada', 'Ben'].map((candidate) => ['Greens', candidate])
    assert.match(String(readCandidates({ answers }, 'Greens')), /Several lists/)
  })
})
