/** The reconciliation and the verdict of an election that is closed, counted and declared. */
import { strict as assert } from 'node:assert'
import { reconciliationView } from '../../../../client/changes/count.ts'
import { courseLines } from '../../../../client/changes/lines.ts'
import { ENGLISH_CHANGES } from '../../../../client/changes/texts.ts'
import { pollFigures, recordFigures } from '../../../../client/queries/record-figures.ts'
import { reconciliationOf } from '../../../../client/result/reconciliation.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { decisionJson } from '../../../../client/verdict/json.ts'
import { openTies } from '../../../../client/verdict/lots.ts'
import { ENGLISH_VERDICTS } from '../../../../client/verdict/texts.ts'
import type { DecidedElection } from '../../../../client/verdict/types.ts'
import { resultView } from '../../../../client/verdict/view.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import type { Companion } from '../../../../core/election/rules/companion.ts'
import { checkTransaction } from '../../../../core/ledger/kinds/check.ts'
import { statusOf } from '../../../../core/ledger/record/status.ts'
import { pollDrafts } from '../../../../core/ledger/record/verify-poll.ts'
import { resultFigures } from '../../../../core/ledger/requests/figures.ts'
import type { Act } from '../../../../core/ledger/types.ts'
import {
  aClientOn,
  agree,
  aVotedElection,
  declare,
  decrypt,
  type EndingScene,
  MOTION,
  release,
  strike,
  yesOnPaper,
} from '../../../support/client/ending-scenes.ts'
import { aVoterOn, COPY } from '../../../support/client/voters-with-codes.ts'
import { atSecond, aVote, frozenPoll, frozenWith, RANGE } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import {
  aChain,
  aChainOfVersion,
  anAct,
  aRequestFor,
  aRequestSignature,
  closeElection,
  extend,
  keyOf,
  recordOf,
  runUntil,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'

const WORDS = { ...ENGLISH_CHANGES, timeZone: 'UTC' }

function decisionOf({ chain, uuid }: EndingScene): DecidedElection {
  return decide(recordFigures(recordOf(chain, uuid)))
}

/** Returns the status of the first question, or the reason why it is withheld. */
function outcomeOf(decision: DecidedElection): string {
  const { verdict } = decision.questions[0]!
  return verdict.kind === 'withheld' ? verdict.gap : verdict.status
}

describe('a strike that is half signed at the closing', () => {
  /** Two vote Yes and three No. The two also vote on paper, but only one registrar has struck them off. */
  function aLateStrike(): EndingScene {
    const scene = aVotedElection({ releaseMs: 60_000 }, [2, 3])
    strike(scene, 1, [0, 1])
    closeElection(scene.chain, scene.uuid)
    return scene
  }

  it('holds the count, shows in the reconciliation, and keeps its voters from counting twice', () => {
    const scene = aLateStrike()
    const { chain, uuid } = scene
    const figures = reconciliationOf(recordOf(chain, uuid))
    assert.deepEqual(figures, {
      eligible: 7,
      cast: 5,
      counting: 5,
      struckOff: 0,
      waitingTickets: 0,
      halfSigned: 2,
      cutOffStrikes: 0,
      lacksPaperTotals: false,
      awaits: 'strikes',
      deadline: atSecond(80),
      isReleased: false,
    })
    const { doubts, lines } = reconciliationView(figures, WORDS)
    assert.match(doubts.join(), /lacks signatures: 2/)
    assert.match(lines.join(' '), /not finished striking off.*ends by itself.*0:01 UTC/)
    assert.deepEqual(courseLines(recordOf(chain, uuid), WORDS), ['Voting has closed.', ...lines])
    strike(scene, 2, [0, 1])
    extend(chain, [])
    decrypt(scene)
    assert.equal(outcomeOf(decisionOf(scene)), 'paper')
    agree(scene, { kind: 'totals', totals: yesOnPaper(2) })
    assert.equal(outcomeOf(decisionOf(scene)), 'failed')
  })

  it('withholds the verdict if the deadline cuts it off, and its voters have paper ballots', () => {
    const scene = aLateStrike()
    const { chain, uuid } = scene
    runUntil(chain, atSecond(81))
    decrypt(scene)
    agree(scene, { kind: 'totals', totals: yesOnPaper(0) })
    assert.equal(outcomeOf(decisionOf(scene)), 'failed')
    // Seven ballots do not exceed the roll, and would carry the motion 4:3.
    agree(scene, { kind: 'totals', totals: yesOnPaper(2) })
    extend(chain, [], atSecond(500_000))
    assert.equal(outcomeOf(decisionOf(scene)), 'uncertain')
    const { doubts } = reconciliationView(reconciliationOf(recordOf(chain, uuid)), WORDS)
    assert.match(
      doubts.join(' '),
      /when the count began: 2.*paper ballots \(2\) and of voters struck off \(0\)/,
    )
  })
})

describe('a result of protocol version 5', () => {
  it('names no winner before announced paper totals, and is final once it is declared', async () => {
    const scene = aVotedElection({ paper: true, release: true }, [1, 1], { kind: 'seats', seats: 1 })
    const { chain, uuid } = scene
    closeElection(chain, uuid)
    assert.equal(decisionOf(scene).finality, undefined)
    release(scene)
    decrypt(scene)
    assert.equal(outcomeOf(decisionOf(scene)), 'paper')
    agree(scene, { kind: 'totals', totals: yesOnPaper(0) })
    const before = decisionOf(scene)
    assert.deepEqual(openTies(before), [{ question: 0, answers: [0, 1], names: ['Yes', 'No'], seats: 1 }])
    assert.match(resultView(before, ENGLISH_VERDICTS).finality.join(), /provisional/)
    assert.equal(decisionJson(before).finality, 'provisional')
    const lots = [{ question: 0, order: [1, 0] }]
    declare(scene, lots)
    const { time } = chain.state.head
    const { finality, declaredAt, questions } = decisionJson(decisionOf(scene))
    assert.deepEqual([finality, declaredAt], ['declared', isoTime(time)])
    assert.deepEqual(questions[0]!.winners, [{ number: 1, name: 'No' }])
    assert.ok(questions[0]!.sentences.includes('The lot decides for No.'))
    const late = anAct(chain, uuid, 'registrar 3', { kind: 'totals', totals: yesOnPaper(3) })
    assert.equal(checkTransaction(chain.state, late, time + 1).ok, false)
    const voter = await aVoterOn(chain)
    const shown = await voter.election(uuid).finally(voter.close)
    assert.deepEqual([shown.status, shown.finality, shown.declaration?.lots], ['declared', 'declared', lots])
  })

  it('is neither provisional nor declared in an older election', () => {
    const chain = aChainOfVersion(4)
    const uuid = frozenWith(chain, aDraftWith({ rules: { questions: [MOTION] } }))
    extend(chain, [], atSecond(10))
    closeElection(chain, uuid)
    decrypt({ chain, uuid })
    const decision = decisionOf({ chain, uuid })
    assert.ok(decision.isTallied)
    assert.deepEqual(resultView(decision, ENGLISH_VERDICTS).finality, [])
    assert.ok(!('finality' in decisionJson(decision)))
  })

  it('is missing after a failed count, and the election says why', () => {
    const { chain, uuid } = aVotedElection({ leastBallots: 3, releaseMs: 60_000 }, [1, 0])
    closeElection(chain, uuid)
    assert.match(
      courseLines(recordOf(chain, uuid), WORDS).join(' '),
      /too few ballots.*ends without a result/,
    )
    runUntil(chain, atSecond(81))
    assert.match(courseLines(recordOf(chain, uuid), WORDS).join(' '), /no result.*\(1 of at least 3\)/)
  })
})

describe('the verdict of a poll', () => {
  const COMPANION: Companion = {
    rules: { questions: [{ kind: 'seats', seats: 1 }] },
    provisions: { withdrawals: true, closing: RANGE },
  }
  const WITHDRAWAL: Act = { kind: 'withdraw', question: 0, answer: 0 }

  /** Opens two electorates. In each, one voter votes Yes and one No. */
  function aPoll(): { readonly chain: TestChain; readonly id: string; readonly uuids: readonly string[] } {
    const chain = aChain()
    const names = { poll: 'The bridge', electorates: ['Town', 'Village'] }
    const alike = names.electorates.map(() => aDraftWith(COMPANION))
    const { id, drafts } = pollDrafts(chain.networkId, keyOf('administrator 1'), names, alike)
    const uuids = frozenPoll(chain, drafts)
    extend(chain, [], atSecond(10))
    for (const uuid of uuids) extend(chain, [aVote(chain, uuid, 0), aVote(chain, uuid, 1, 'No')])
    return { chain, id, uuids }
  }

  function agreeInAll(chain: TestChain, uuids: readonly string[], actIn: (uuid: string) => Act): void {
    const request = aRequestFor(
      chain,
      'registrar 1',
      uuids.map((uuid) => ({ uuid, act: actIn(uuid) })),
    )
    extend(
      chain,
      ['registrar 1', 'registrar 2'].map((name) => aRequestSignature(chain, name, request)),
    )
  }

  it('survives a withdrawal after one electorate has closed', async () => {
    const { chain, id, uuids } = aPoll()
    const [town, village] = uuids as [string, string]
    agree({ chain, uuid: town }, { kind: 'move', from: atSecond(20), to: atSecond(30) })
    extend(chain, [], atSecond(20))
    assert.equal(statusOf(recordOf(chain, village)), 'closed')
    agreeInAll(chain, uuids, () => WITHDRAWAL)
    extend(chain, [], atSecond(30))
    for (const uuid of uuids) decrypt({ chain, uuid })
    const client = await aClientOn({ chain, uuid: town })
    const { questions } = decisionJson(decide(pollFigures(await client.pollResult(id))!))
    assert.deepEqual(questions[0]!.winners, [{ number: 1, name: 'No' }])
    const { acts } = await client.records(village)
    assert.match(
      acts.map(({ text }) => text).join('\n'),
      /signed a request for 2 elections: Withdrawal of “Yes”/,
    )
    await client.urn(await client.export(village))
  })

  it('adds up the copy of an electorate, which has the withdrawals of the poll and decides nothing alone', async () => {
    const { chain, id, uuids } = aPoll()
    const [town, village] = uuids as [string, string]
    agreeInAll(chain, uuids, () => WITHDRAWAL)
    agree({ chain, uuid: village }, { kind: 'cancel' })
    frozenWith(chain, aDraftWith({ ...COMPANION, corrects: village }, { uuid: COPY, opensAt: atSecond(13) }))
    extend(chain, [], atSecond(13))
    extend(
      chain,
      [0, 1, 2].map((voter) => aVote(chain, COPY, voter, 'No')),
    )
    closeElection(chain, COPY)
    for (const uuid of [town, COPY]) decrypt({ chain, uuid })
    agreeInAll(chain, [town, COPY], (uuid) => ({
      kind: 'declare',
      figures: resultFigures(recordOf(chain, uuid)),
      lots: [],
    }))
    const poll = await (await aClientOn({ chain, uuid: town })).pollResult(id)
    assert.deepEqual([poll.sum, poll.isComplete, poll.otherDescriptions], [[[1n, 4n]], true, undefined])
    assert.equal(poll.members[1]!.corrected[0]?.record.draft.uuid, village)
    const whole = decide(pollFigures(poll)!)
    assert.deepEqual([outcomeOf(whole), whole.finality?.status], ['elected', 'declared'])
    assert.equal(outcomeOf(decisionOf({ chain, uuid: COPY })), 'part-of-poll')
    const voter = await aVoterOn(chain)
    const [listed, copy] = [await voter.elections(), await voter.election(COPY).finally(voter.close)]
    assert.deepEqual([listed.at(-1)?.poll, copy.poll, copy.withdrawn?.length], [id, id, 1])
  })
})
