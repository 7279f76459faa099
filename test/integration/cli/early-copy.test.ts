/** Protocol version 5 does not compare the copy of a ward that gets its roll before the poll is complete. */

import { strict as assert } from 'node:assert'
import { TEXTS as VERDICT_TEXTS } from '../../../apps/locales/compiled/verdict.ts'
import { candidatesOf } from '../../../apps/office/acts/requests/subjects.ts'
import { verifyDeclaration } from '../../../apps/office/documents/report/declaration.ts'
import { withClient } from '../../../apps/office/network/connection.ts'
import { drawGroup } from '../../../apps/pages/results/group.ts'
import { DECLARATION_PROOF } from '../../../client/archive/declaration.ts'
import { pollRows } from '../../../client/records/result-rows.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { pollDrafts } from '../../../core/ledger/record/verify-poll.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { drawnText } from '../../support/client/drawn-text.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { assertShows, naming } from '../../support/doors/outcomes.ts'
import { aDraftWith, draftBy } from '../../support/ledger/companions.ts'
import { agreeOn, declaring, decryptBy } from '../../support/ledger/endings.ts'
import {
  aBallot,
  aChainOfVersion,
  aPreparation,
  aRoll,
  beleniosOf,
  cast,
  extend,
  keyOf,
  QUESTIONS,
  recordOf,
  runUntil,
  seededRandom,
  signed,
} from '../../support/ledger/ledger-builders.ts'

const NAMES = ['Ada', 'Ben', 'Cy']
const SWAPPED = ['Ben', 'Ada', 'Cy']
const CAUSE = /cannot be added up.*order of the answers.*South/

function aWard(answers: readonly string[], seats: number, corrects?: string, more = {}) {
  const questions = [{ ...QUESTIONS[0]!, question: 'Mayor?', answers }] as ElectionDraft['questions']
  const rules = { questions: [{ kind: 'seats', seats }] } as const
  const uuid = createUuid(seededRandom('copy'))
  return aDraftWith(
    { rules, ...(corrects && { corrects }), ...more },
    { uuid, name: 'Town: South', questions },
  )
}

/** Drafts only the second ward of a poll, withdraws it, and drafts its copy. */
function anEarlyCopy(answers = NAMES, seats = 1, chain = aChainOfVersion(5), more = {}) {
  const administrator = keyOf('administrator 1')
  const names = { poll: 'Town', electorates: ['North', 'South'] }
  const { id, drafts } = pollDrafts(chain.networkId, administrator, names, [aWard(NAMES, 1), aWard(NAMES, 1)])
  const [north, south] = [drafts[0]!, drafts[1]!]
  const withdrawal = { kind: 'draftWithdrawal', uuid: south.uuid, reason: 'Names', administrator } as const
  const copy = aWard(answers, seats, south.uuid, more)
  extend(chain, [draftBy(chain, south)])
  extend(chain, [signed(chain.networkId, withdrawal, 'administrator 1')])
  extend(chain, [draftBy(chain, copy)])
  return { chain, id, north, south, copy }
}

/** Gives the copy its roll before it completes the poll. Both wards vote for their first answer. */
function aCountedPoll(answers = NAMES, seats = 1, chain = aChainOfVersion(5), more = {}) {
  const poll = anEarlyCopy(answers, seats, chain, more)
  const { north, copy } = poll
  for (const draft of [copy, north]) {
    const { keys, chunks, signatures } = aPreparation(chain.networkId, draft, aRoll(2))
    if (draft === north) extend(chain, [draftBy(chain, north)])
    extend(chain, [...keys, ...chunks, ...signatures])
  }
  const uuids = [north.uuid, copy.uuid]
  runUntil(chain, north.opensAt)
  for (const uuid of uuids) extend(chain, [cast(aBallot(beleniosOf(chain, uuid), 0, [[1, 0, 0]]))])
  runUntil(chain, north.closesAt)
  for (const _ of uuids) extend(chain, [])
  for (const uuid of uuids) decryptBy(chain, uuid)
  return { ...poll, uuids }
}

describe('a ward that was copied before its poll was complete', () => {
  it('with another order of answers gives no command a sum, and can still be exported', () => {
    const { chain, id } = aCountedPoll(SWAPPED)
    return withChainCommands(chain, async ({ run, path }) => {
      for (const command of [
        ['election', 'result', id],
        ['verify', id],
        ['records', id, '--html', path('report.html')],
        ['records', id, '--declaration', path('declaration.html')],
      ]) {
        const { exitCode, stdout, stderr } = await run(...command)
        assert.deepEqual([exitCode, stdout], [1, ''], command.join(' '))
        assertShows(stderr, CAUSE)
      }
      for (const command of [['election', 'show'], ['records']]) {
        const { stdout, stderr } = await run(...command, id)
        assertShows(stdout + stderr, CAUSE)
        assert.doesNotMatch(stdout, /(Ada|Ben) is elected/)
      }
      assert.equal((await run('export', id, '--out', path('all'))).exitCode, 0)
    })
  })

  for (const [what, answers, seats] of [
    ['answers', SWAPPED, 1],
    ['rules', NAMES, 2],
  ] as const)
    it(`with other ${what} has no sum in the client, the table, the page and a declaration`, () => {
      const { chain, id, uuids, south } = aCountedPoll(answers, seats)
      agreeOn(chain, uuids, declaring())
      const trust = { genesis: chain.genesis, networkId: chain.networkId }
      const reporter = { signal: () => new AbortController().signal, warn() {} }
      return withChainCommands(chain, ({ peer }) =>
        withClient(trust, [peer], reporter, async ({ client }) => {
          const [poll, genesis] = [await client.pollResult(id), await client.genesis()]
          assert.deepEqual([poll.otherQuestions, poll.sum, poll.isComplete], [['South'], undefined, false])
          assert.ok(pollRows(poll).every(([electorate]) => electorate !== ''))
          assertShows(await drawnText((words) => drawGroup(words, poll, genesis).body), CAUSE)
          const proof = DECLARATION_PROOF.write(await client.declarationProof([south.uuid, ...uuids]))
          const head = { psephos: 'declaration', version: 1, network: toHex(chain.networkId), id }
          const stated = { ...head, language: 'en', timeZone: 'UTC', proof: JSON.parse(proof) }
          await assert.rejects(verifyDeclaration(`<!--${JSON.stringify(stated)}-->`, trust), naming(CAUSE))
        }),
      )
    })

  it('may reword its answers in a translation, but not reorder them', async () => {
    const translated = (de: object) => aCountedPoll(NAMES, 1, aChainOfVersion(5), { translations: { de } })
    const { chain, id } = translated({ Ada: 'Ben', Ben: 'Ada' })
    await withChainCommands(chain, async ({ run }) => {
      for (const command of [['election', 'result'], ['records']])
        assert.doesNotMatch((await run(...command, id)).stdout, /(Ada|Ben) is elected/)
      assert.equal((await run('verify', id)).exitCode, 1)
    })
    const reworded = translated({ Ada: 'Frau Ada' })
    await withChainCommands(reworded.chain, async ({ run }) =>
      assertShows(
        (await run('election', 'result', reworded.id)).stdout,
        VERDICT_TEXTS.elected({ count: 1, names: 'Ada' }),
      ),
    )
  })

  it('with another order of answers has no sum at the desk', () =>
    atADesk(
      async ({ chain, browser }) => {
        const { id } = aCountedPoll(SWAPPED, 1, chain)
        assertShows((await browser.open(`poll-result?poll=${id}`)).text, CAUSE)
      },
      { validators: 4, registrars: 3, protocolVersion: 5 },
    ))

  it('withdraws no candidate by the position that another has in the other wards', () => {
    const { chain, south, copy } = anEarlyCopy(SWAPPED)
    const all = candidatesOf(
      [south, copy].map(({ uuid }) => recordOf(chain, uuid)),
      'poll',
    )
    const wishes = all.filter(({ name }) => name === 'Ada').flatMap((one) => one.wishes)
    assert.deepEqual(
      wishes.map(({ change }) => change.answer),
      [0, 1],
    )
  })

  it('with the same questions counts in the sum, and decides nothing alone', () => {
    const { chain, id, copy } = aCountedPoll()
    return withChainCommands(chain, async ({ run }) => {
      assert.deepEqual((await run('election', 'result', id)).stdout.match(/(Ada|Ben) is elected/g), [
        'Ada is elected',
      ])
      assertShows((await run('election', 'result', copy.uuid)).stdout, VERDICT_TEXTS.gaps['part-of-poll'])
    })
  })
})
