import { strict as assert } from 'node:assert'
import type { Voter } from '../../../client/api.ts'
import { PROMPT_LOOK_UP_MS } from '../../../client/limits.ts'
import { createAnyBallot } from '../../../core/election/ballots/create-ballot.ts'
import { ballotId, tracker } from '../../../core/election/ballots/tracker.ts'
import type { AnyBallot } from '../../../core/election/question-types.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { FREE_BALLOTS } from '../../../core/ledger/limits.ts'
import {
  aCopy,
  aSleepClock,
  ballotResponse,
  type PeerLies,
  viewOf,
} from '../../support/client/certified-peers.ts'
import { ADA, aVoterOn, including, openWithCodes } from '../../support/client/voters-with-codes.ts'
import {
  aChain,
  aDraft,
  anyBeleniosOf,
  cast,
  extend,
  GENESIS_TIME,
  named,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'

const { uuid } = aDraft()
const ORDER = { election: uuid, credential: ADA, answers: [[1, 0]] }
const OPEN = aChain()
openWithCodes(OPEN, {}, { closesAt: GENESIS_TIME + 86_400_000 })

/** Casts a ballot of Ada on another device. Returns its tracker. */
function elsewhere(chain: TestChain): string {
  const secret = credentialSecret(uuid, ADA)
  const random = seededRandom(`block ${chain.blocks.length}`)
  const ballot: AnyBallot = createAnyBallot(anyBeleniosOf(chain, uuid), secret, [[0, 1]], random)
  extend(chain, [named(chain.state, cast(ballot), secret)], undefined, () => true)
  return tracker(ballotId(ballot))
}

const aDevice = (chain: TestChain, lies: PeerLies = {}): Promise<Voter> =>
  aVoterOn(chain, [lies, lies], aSleepClock())

const counting = async (voter: Voter): Promise<string | undefined> => (await voter.ballotOf(ORDER)).tracker

describe("a voter's new ballot", () => {
  it('replaces only the ballot that the voter was told about, until she decides again', async () => {
    const chain = aCopy(OPEN)
    const [told, other] = [elsewhere(chain), elsewhere(chain)]
    const voter = await aDevice(chain)
    const prepared = await voter.prepare(ORDER)
    for (const options of [{ replaces: null }, { replaces: told }, {}])
      await assert.rejects(prepared.cast(undefined, options), { code: 'other-ballot', tracker: other })
    assert.equal((await prepared.cast(undefined, { replaces: other })).tracker, await counting(voter))
  })

  for (const lateMs of [0, 1])
    it(`T27 ${lateMs ? 'does not replace' : 'replaces'} a ballot that its look-up found after ${PROMPT_LOOK_UP_MS + lateMs} ms`, async () => {
      const chain = aCopy(OPEN)
      const other = elsewhere(chain)
      let elapsedMs = 0
      const late: PeerLies = {
        ballot: (answer) => {
          elapsedMs = PROMPT_LOOK_UP_MS + lateMs
          return answer
        },
      }
      // Only the look-up takes time, on both of the device's clocks.
      const { time } = chain.state.head
      const clocks = { ...aSleepClock(), now: () => elapsedMs, wallClock: () => time }
      const casting = (await aVoterOn(chain, [late, late], clocks)).cast(ORDER)
      await (lateMs ? assert.rejects(casting, { code: 'other-ballot', tracker: other }) : casting)
    })

  it('T27 does not replace a ballot that its look-up found after the device had slept', async () => {
    const chain = aCopy(OPEN)
    const other = elsewhere(chain)
    let time = chain.state.head.time
    const sleeping: PeerLies = {
      ballot: (answer) => {
        time = chain.state.head.time + PROMPT_LOOK_UP_MS + 1
        return answer
      },
    }
    const voter = await aVoterOn(chain, [sleeping, sleeping], { ...aSleepClock(), wallClock: () => time })
    await assert.rejects(voter.cast(ORDER), { code: 'other-ballot', tracker: other })
  })

  it('T26 does not fail because peers show a state from before the ballot that it names', async () => {
    const chain = aCopy(OPEN)
    elsewhere(chain)
    const old = viewOf(chain)
    const replaces = elsewhere(chain)
    const behind: PeerLies = {
      ballot: (now, request) => (request.ballotId ? ballotResponse(old, request) : now),
      submit: () => [{ code: 'other-ballot', detail: '' }],
    }
    const casting = (await aDevice(chain, behind)).cast({ ...ORDER, replaces, timeoutMs: 1000 })
    await assert.rejects(casting, { code: 'not-final-in-time' })
  })

  for (const isOutdated of [false, true])
    it(`is resumed without the code${isOutdated ? ', but dropped if another one has arrived' : ''}`, async () => {
      const chain = aCopy(OPEN)
      elsewhere(chain)
      let sent: string | undefined
      let isHeld = true
      const holding: PeerLies = {
        submit: (all) => (isHeld ? [{ code: 'accepted', detail: '' }] : including(chain).submit!(all)),
      }
      const voter = await aDevice(chain, holding)
      const onProgress: Parameters<Voter['resume']>[0]['onProgress'] = (progress) => {
        if (progress.step === 'sent') sent = progress.tracker
      }
      await assert.rejects(voter.cast({ ...ORDER, onProgress, timeoutMs: 1 }), { code: 'not-final-in-time' })
      isHeld = false
      const other = isOutdated ? elsewhere(chain) : undefined
      const resume = () => voter.resume({ election: uuid, tracker: sent! })
      await (isOutdated ? assert.rejects(resume(), { code: 'other-ballot', tracker: other }) : resume())
      assert.deepEqual([await counting(voter), await resume()], [other ?? sent, undefined])
    })

  it('fails with the time of the next one, if its credential is slowed down', async () => {
    const chain = aCopy(OPEN)
    for (let i = 0; i < FREE_BALLOTS; i++) elsewhere(chain)
    const message =
      /Its last one counts, and it can cast another from 2025-01-01T00:10:00.*tell the registrars/
    await assert.rejects((await aDevice(chain)).cast(ORDER), { code: 'slowed-down', message })
  })
})
