/** What `psephos/client` tells a voter after changes of plans, and in a series. */
import { strict as assert } from 'node:assert'
import { setImmediate } from 'node:timers/promises'
import type { OwnPaper, Voter } from '../../../client/api.ts'
import { BEHIND_REPEATS_MAX, MEETING_PAUSE_MS } from '../../../client/limits.ts'
import { followMeeting, type MeetingProceedings } from '../../../client/queries/motions.ts'
import type { ElectionSeries } from '../../../core/election/rules/provisions.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { aSleepClock, type ElectionResponse, type PeerLies } from '../../support/client/certified-peers.ts'
import { aClientOn, declare } from '../../support/client/ending-scenes.ts'
import {
  ADA,
  aMeetingWithCodes,
  aVoterOn,
  aVotingDay,
  BEN,
  COPY,
  CY,
  change,
  correct,
  openWithCodes,
  publicIn,
  replaceCode,
  SPARE,
  withCodes,
} from '../../support/client/voters-with-codes.ts'
import { atSecond, published, RANGE } from '../../support/ledger/changes.ts'
import { aDraftWith, RULED_QUESTIONS } from '../../support/ledger/companions.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  closeElection,
  extend,
  keyOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'

const answers = [[1, 0]]
const reason = 'The board has decided so'

async function withVoter(
  use: (chain: TestChain, voter: Voter) => Promise<void>,
  lies?: readonly PeerLies[],
): Promise<void> {
  const chain = aChain()
  const voter = await aVoterOn(chain, lies)
  await use(chain, voter).finally(voter.close)
}

describe('a voter whose election changes', () => {
  it('has no ballot that counts after a cancellation, and is sent to the copy', () =>
    withVoter(async (chain, voter) => {
      const election = openWithCodes(chain, { timeZone: 'UTC' })
      const vote = { election, credential: ADA, answers }
      const { receipt } = await voter.cast(vote)
      const late = await voter.prepare(vote)
      change(chain, election, { kind: 'cancel' })
      const { counts, isOnBoard, replacedBy } = await voter.check(receipt)
      assert.deepEqual([counts, isOnBoard, replacedBy], [false, true, undefined])
      assert.equal((await voter.ballotOf(vote)).tracker, undefined)
      await assert.rejects(late.cast(), { code: 'not-open', message: /was cancelled: "The board/ })
      correct(chain, election, [BEN])
      const { cancelled, successor } = await voter.election(election)
      assert.deepEqual([cancelled?.reason, successor], [reason, COPY])
      assert.deepEqual((await voter.election(COPY)).correction, { reason, hasLostBallots: true })
      await assert.rejects(voter.cast({ ...vote, election: COPY }), /wait for a new letter/)
    }))

  it('gets no receipt that says "counts" by resending a ballot after the cancellation', () =>
    withVoter(async (chain, voter) => {
      const election = openWithCodes(chain, { timeZone: 'UTC' })
      const ballot = await voter.prepare({ election, credential: ADA, answers })
      assert.equal(voter.verify((await ballot.cast()).receipt).counts, true)
      change(chain, election, { kind: 'cancel' })
      assert.equal(voter.verify((await ballot.cast()).receipt).counts, false)
    }))

  it('is never told "voted on paper" for a revoked code, and can use a spare once it is given out', () =>
    withVoter(async (chain, voter) => {
      const election = openWithCodes(chain, { provisions: { spares: 1 } })
      assert.equal((await voter.election(election)).voters, 3)
      const { receipt } = await voter.cast({ election, credential: ADA, answers })
      const late = await voter.prepare({ election, credential: ADA, answers })
      await assert.rejects(voter.cast({ election, credential: SPARE, answers }), /spare voting code/)
      replaceCode(chain, election, ADA)
      change(chain, election, { kind: 'remove', credential: publicIn(election, BEN) })
      const { counts, isStruckOff, whyInvalid } = await voter.check(receipt)
      assert.deepEqual([counts, isStruckOff, whyInvalid], [false, false, 'replace'])
      const ben = await voter.ballotOf({ election, credential: BEN })
      assert.deepEqual([ben.isOnRoll, ben.isStruckOff, ben.whyInvalid], [false, false, 'remove'])
      await assert.rejects(late.cast(), { code: 'code-invalid' })
      await voter.cast({ election, credential: SPARE, answers })
    }))

  it('waits for a record that is as new as the revocation, but not for ever', async () => {
    const chain = aChain()
    const election = openWithCodes(chain, { provisions: { spares: 1 } })
    let cached: ElectionResponse | undefined
    let stale = 0
    const caching: PeerLies['election'] = (answer) => {
      cached ??= answer
      return stale-- > 0 ? cached : answer
    }
    const voter = await aVoterOn(chain, [{ election: caching }], aSleepClock())
    await voter.election(election)
    replaceCode(chain, election, ADA)
    stale = BEHIND_REPEATS_MAX
    assert.equal((await voter.ballotOf({ election, credential: ADA })).whyInvalid, 'replace')
    stale = BEHIND_REPEATS_MAX + 1
    await assert.rejects(voter.ballotOf({ election, credential: ADA }), { code: 'untrusted-answer' })
    await voter.close()
  })

  it('can resend the only ballot, but not cast a second one', () =>
    withVoter(async (chain, voter) => {
      const vote = {
        election: openWithCodes(chain, { provisions: { oneBallot: true } }),
        credential: ADA,
        answers,
      }
      const [first, second] = [await voter.prepare(vote), await voter.prepare(vote)]
      const { tracker } = await first.cast()
      await assert.rejects(second.cast(), { code: 'already-voted' })
      assert.equal((await first.cast()).tracker, tracker)
      await assert.rejects(voter.prepare(vote), { code: 'already-voted' })
    }))

  for (const code of ['already-voted', 'revoked', 'spare-unused'] as const) {
    const liar: PeerLies = { submit: () => [{ code, detail: 'no' }] }
    it(`does not believe "${code}" without proof`, () =>
      withVoter(
        async (chain, voter) => {
          const election = openWithCodes(chain, { provisions: { oneBallot: true, spares: 1 } })
          const cast = voter.cast({ election, credential: ADA, answers, timeoutMs: 1 })
          await assert.rejects(cast, {
            code: 'not-final-in-time',
            message: /first ballot that becomes final/,
          })
        },
        [liar, liar],
      ))
  }

  it('is refused while the count waits, and that ballot cannot override one that is cast after the reopening', () =>
    withVoter(async (chain, voter) => {
      const election = openWithCodes(chain, { provisions: { closing: RANGE } })
      const vote = { election, credential: ADA, answers }
      await voter.election(election)
      const late = await voter.prepare(vote)
      extend(chain, [], atSecond(100))
      await assert.rejects(late.cast(), {
        code: 'not-open',
        message: /has not begun\. If the registrars reopen/,
      })
      await assert.rejects(voter.prepare(vote), /has not begun$/)
      change(chain, election, { kind: 'move', from: atSecond(20), to: atSecond(200) })
      const { receipt } = await voter.cast(vote)
      await assert.rejects(late.cast(), { code: 'other-ballot' })
      assert.ok((await voter.check(receipt)).counts)
      const { closesAt, moved, heldUntil } = await voter.election(election)
      assert.deepEqual(
        [closesAt, moved, heldUntil],
        [atSecond(200), { from: atSecond(20), reason }, undefined],
      )
    }))

  it('is not told of a reopening that the draft does not allow', () =>
    withVoter(async (chain, voter) => {
      const election = openWithCodes(chain, { provisions: { release: true } })
      const late = await voter.prepare({ election, credential: ADA, answers })
      closeElection(chain, election)
      await assert.rejects(late.cast(), { code: 'not-open', message: /closed at .*has not begun$/ })
      const { status, awaits } = await voter.election(election)
      assert.deepEqual([status, awaits], ['closed', 'release'])
    }))

  it('learns when the hold of an election of version 4 ends', async () => {
    const chain = aChainOfVersion(4)
    const election = openWithCodes(chain, { provisions: { closing: RANGE } })
    extend(chain, [], atSecond(100))
    const voter = await aVoterOn(chain)
    const prepared = voter.prepare({ election, credential: ADA, answers }).finally(voter.close)
    await assert.rejects(prepared, /on hold until \S+$/)
  })

  it('finds a withdrawn candidate of a list among the answers', () =>
    withVoter(async (chain, voter) => {
      const uuid = openWithCodes(chain, { provisions: { withdrawals: true } }, { questions: RULED_QUESTIONS })
      change(chain, uuid, { kind: 'withdraw', question: 1, answer: 1, candidate: 0 })
      assert.deepEqual((await voter.election(uuid)).withdrawn, [{ question: 1, answer: 4, reason }])
    }))
})

describe('a voter in a series', () => {
  it('gets the papers of the code, with corrected copies and without those of an unused spare', () =>
    withVoter(async (chain, voter) => {
      const series = aVotingDay(chain)
      const found = async (credential: string): Promise<string> => {
        const { papers, whyInvalid } = await voter.papers({ series, credential })
        return (
          whyInvalid ??
          papers.map(({ election, status }) => election.name + (status.isOnRoll ? '' : '?')).join()
        )
      }
      assert.deepEqual([await found(BEN), await found(SPARE)], ['Mayor,South', 'spare'])
      for (const number of [0, 2]) replaceCode(chain, memberUuid(series, number), BEN)
      assert.deepEqual([await found(BEN), await found(SPARE)], ['replace', 'Mayor,South'])
      change(chain, memberUuid(series, 1), { kind: 'cancel' })
      correct(chain, memberUuid(series, 1), [ADA])
      assert.deepEqual(
        [await found(ADA), await found(CY)],
        ['Mayor,Corrected,Referendum', 'Corrected?,Referendum'],
      )
      assert.equal((await voter.elections()).at(-1)?.seriesId, series)
    }))

  it('is told to come back while a paper that ended without a roll has no corrected copy', () =>
    withVoter(async (chain, voter) => {
      const series: ElectionSeries = {
        kind: 'papers',
        name: 'Voting day',
        nonce: COPY,
        papers: ['Mayor', 'North'],
      }
      const id = seriesId(chain.networkId, keyOf('administrator 1'), aDraft(), series)
      const found = async (): Promise<readonly number[]> => {
        const { papers, unready } = await voter.papers({ series: id, credential: ADA })
        return [papers.length, unready]
      }
      published(chain, aDraftWith({ series }, { uuid: memberUuid(id, 1), name: 'North' }))
      openWithCodes(chain, { series }, { uuid: memberUuid(id, 0), name: 'Mayor' })
      assert.deepEqual(await found(), [1, 1])
      correct(chain, memberUuid(id, 1), [ADA])
      assert.deepEqual(await found(), [2, 0])
    }))

  it('gets the copy of a motion in its place, and the declaration of an earlier motion', async () => {
    const chain = aChain()
    const meeting = aMeetingWithCodes(chain)
    const [first, second] = [meeting.word(1), meeting.word(2)]
    const voter = await aVoterOn(chain)
    change(chain, first, { kind: 'open' })
    for (const credential of [ADA, BEN, CY]) await voter.cast({ election: first, credential, answers })
    meeting.count(first)
    change(chain, second, { kind: 'cancel' })
    const follow = async (before?: MeetingProceedings): Promise<MeetingProceedings> =>
      followMeeting(await aClientOn({ chain, uuid: first }), meeting.id, before)
    const before = await follow()
    declare({ chain, uuid: first })
    withCodes(chain, { corrects: second }, { uuid: COPY, opensAt: atSecond(100), closesAt: atSecond(200) })
    const { motions } = await follow(before)
    assert.deepEqual(
      motions.map(({ record }) => [record.draft.uuid, statusOf(record)]),
      [
        [first, 'declared'],
        [COPY, 'frozen'],
      ],
    )
    const { papers } = await voter.papers({ series: meeting.id, credential: ADA }).finally(voter.close)
    assert.deepEqual(
      papers.map(({ election }) => election.uuid),
      [first, COPY],
    )
  })

  it('learns of an opened motion after one pause, also finds one that opens out of turn, and stops at the end', async () => {
    const chain = aChain()
    const meeting = aMeetingWithCodes(chain)
    const [first, second, third] = [meeting.word(1), meeting.word(2), meeting.word(3)]
    let motions: readonly OwnPaper[] = []
    const phases = (): string => motions.map(({ election }) => election.phase).join()
    /** Each `yield` lets the telephone pause once. */
    function* chair(): Generator<void> {
      change(chain, first, { kind: 'open' })
      yield
      assert.equal(phases(), 'open,frozen,frozen')
      change(chain, first, { kind: 'cancel' })
      yield
      change(chain, third, { kind: 'open' })
      yield
      assert.equal(phases(), 'abandoned,frozen,open')
      for (const uuid of [second, third, memberUuid(meeting.id, 0)]) change(chain, uuid, { kind: 'cancel' })
    }
    const steps = chair()
    const sleep = async (ms: number): Promise<void> => {
      if (ms === MEETING_PAUSE_MS) steps.next()
      await setImmediate()
    }
    const voter = await aVoterOn(chain, undefined, { sleep })
    const onChange = (news: readonly OwnPaper[]): void => {
      motions = news
    }
    const { signal } = new AbortController()
    await voter.followMeeting({ series: meeting.id, credential: ADA, signal, onChange }).finally(voter.close)
    assert.equal(phases(), 'abandoned,abandoned,abandoned')
  })
})
