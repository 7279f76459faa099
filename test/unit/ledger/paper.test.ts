import { strict as assert } from 'node:assert'
import { differenceOf } from '../../../client/records/compare-audit.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { type ArchiveEntry, writeArchive } from '../../../core/election/archive/archive.ts'
import { auditArchive } from '../../../core/election/audit/audit.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { compareCredentials } from '../../../core/election/voters/credential-order.ts'
import { archiveTimestamp } from '../../../core/ledger/count/board.ts'
import { MAX_STRIKES } from '../../../core/ledger/limits.ts'
import { agreedTotals } from '../../../core/ledger/paper/paper-totals.ts'
import { proveCounting, proveRecord } from '../../../core/ledger/proofs/proofs.ts'
import { proveBallot, proveBoardGrowth, proveSummary } from '../../../core/ledger/proofs/queries.ts'
import { verifyCounting, verifyRecord } from '../../../core/ledger/proofs/verify-proofs.ts'
import { verifyBallot, verifyBoardGrowth, verifySummary } from '../../../core/ledger/proofs/verify-queries.ts'
import { STRUCK_OFF } from '../../../core/ledger/state/election-state.ts'
import { isOnBoard, stateRoot } from '../../../core/ledger/state/state.ts'
import { undecidedStrikes } from '../../../core/ledger/tickets/tickets.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import {
  aBallot,
  aChain,
  aChainOfVersion,
  aDecryption,
  aDraft,
  aFrozenElection,
  anAct,
  anOpenElection,
  aPaperCount,
  aPreparation,
  aRoll,
  aStrike,
  beleniosOf,
  cast,
  closeElection,
  extend,
  inputsOf,
  keyOf,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { buildBlock, splitStrikes } from '../../support/ledger/plain-transactions.ts'
import { assertLastRefused, assertRefused } from '../../support/ledger/rejections.ts'
import { boardEntries, boardIds, loadState } from '../../support/ledger/whole-state.ts'

const YES = [[1, 0]]
const NO = [[0, 1]]

/** What stands for a voter in the list of the ballots that count. */
function countingOf(chain: TestChain, uuid: string, voter: number): string {
  const proof = proveCounting(chain.state, uuid, aRoll(voter + 1)[voter]!.credential)
  assert.ok(proof)
  unwrap(verifyCounting(recordOf(chain, uuid), proof))
  return toHex(proof.ballotId)
}

/** Strikes voters off with as many registrars as are needed. */
function strike(chain: TestChain, uuid: string, voters: readonly number[]): void {
  extend(
    chain,
    ['registrar 1', 'registrar 2'].map((name) => aStrike(chain, uuid, name, voters)),
  )
}

async function archiveOf(chain: TestChain, uuid: string): Promise<Uint8Array> {
  const entries: ArchiveEntry[] = []
  for await (const entry of boardEntries(chain.state, uuid, async (id) => chain.ballots.get(toHex(id))!))
    entries.push(entry)
  return writeArchive(archiveTimestamp(recordOf(chain, uuid)), entries)
}

function decryptElection(chain: TestChain, uuid: string): void {
  closeElection(chain, uuid)
  extend(
    chain,
    ['validator 1', 'validator 2'].map((name) => aDecryption(chain, uuid, name)),
  )
}

function assertLoads(chain: TestChain): void {
  const loaded = unwrap(loadState(chain.genesis, chain.networkId, chain.image.values()))
  assert.equal(toHex(stateRoot(loaded)), toHex(stateRoot(chain.state)))
}

describe('a voter who voted on paper', () => {
  it('is struck off once as many registrars have said so as must sign the roll', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    const ballot = aBallot(beleniosOf(chain, uuid), 1)
    extend(chain, [cast(ballot)])
    extend(chain, [aStrike(chain, uuid, 'registrar 3', [1])])
    assert.equal(countingOf(chain, uuid, 1), toHex(ballotId(ballot)))
    assert.deepEqual(recordOf(chain, uuid).paper?.lists, [0, 0, 1])
    assert.equal(recordOf(chain, uuid).paper?.struck, 0)
    assertLoads(chain)
    extend(chain, [aStrike(chain, uuid, 'registrar 1', [0, 1])])
    assert.equal(countingOf(chain, uuid, 1), toHex(STRUCK_OFF))
    const { paper, voted, votedWeight, ballots } = recordOf(chain, uuid)
    assert.deepEqual([undecidedStrikes(recordOf(chain, uuid)), paper?.struck, paper?.withdrawn], [1, 1, 1])
    assert.deepEqual([voted, votedWeight, ballots], [0, 0n, 1])
    assertLoads(chain)
  })

  it('does not make an honest archive differ from the record, in any phase', async () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    const election = beleniosOf(chain, uuid)
    extend(chain, [aBallot(election, 0, YES), aBallot(election, 1, NO)].map(cast))
    strike(chain, uuid, [1])
    const compare = async (): Promise<unknown> => {
      const record = recordOf(chain, uuid)
      return [record.phase, differenceOf(record, auditArchive(await archiveOf(chain, uuid)))]
    }
    assert.deepEqual(await compare(), ['open', undefined])
    const open = recordOf(chain, uuid)
    const report = auditArchive(await archiveOf(chain, uuid))
    assert.match(differenceOf({ ...open, voted: 2 }, report) ?? '', /2 ballots count in the archive, but 3/)
    assert.equal(differenceOf({ ...open, phase: 'sorting' }, { ...report, counted: 0 }), undefined)
    assert.match(differenceOf({ ...open, phase: 'sorting' }, report) ?? '', /2 ballots count in the archive/)
    decryptElection(chain, uuid)
    assert.deepEqual(await compare(), ['tallied', undefined])
  })

  it('has no electronic ballot that counts, and the archive verifies without any of theirs', async () => {
    const chain = aChain()
    const uuid = anOpenElection(chain, { voters: 4, weights: [1n, 10n, 100n, 1000n] })
    const election = beleniosOf(chain, uuid)
    const cast1 = [aBallot(election, 0, YES), aBallot(election, 1, YES), aBallot(election, 2, NO)]
    extend(chain, cast1.map(cast))
    const again = [aBallot(election, 1, NO, 'again'), aBallot(election, 3, YES)]
    extend(chain, again.map(cast))
    strike(chain, uuid, [1])
    const urn = [...boardIds(chain.state, uuid)].map(toHex)
    decryptElection(chain, uuid)
    const record = recordOf(chain, uuid)
    assert.deepEqual(record.result, [[1001n, 100n]])
    assert.deepEqual([record.ballots, record.voted, record.paper?.leftOut], [5, 3, 2])
    assert.deepEqual([...boardIds(chain.state, uuid)].map(toHex), urn)
    const report = auditArchive(await archiveOf(chain, uuid))
    assert.deepEqual(
      report.checks.filter(({ ok }) => !ok),
      [],
    )
    assert.equal(report.ballots, 3)
    assertLoads(chain)
  })

  it('who never voted cannot vote any more, in the same block neither', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    const ballot = cast(aBallot(beleniosOf(chain, uuid), 0))
    const strikes = ['registrar 1', 'registrar 2'].map((name) => aStrike(chain, uuid, name, [0]))
    // T13: what comes first in a block holds for what comes after it.
    assertLastRefused(chain, [...strikes, ballot], 'struck-off')
    extend(chain, strikes)
    assertRefused(chain, ballot, 'struck-off', 'check', /voted on paper/)
    closeElection(chain, uuid)
    assert.deepEqual([recordOf(chain, uuid).phase, recordOf(chain, uuid).paper?.leftOut], ['decrypting', 0])
  })

  it('T14 stays struck off whatever is sent again', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    const [old, newer] = [YES, NO].map((answer, i) =>
      cast(aBallot(beleniosOf(chain, uuid), 0, answer, `${i}`)),
    )
    extend(chain, [old!])
    strike(chain, uuid, [0])
    assertRefused(chain, old!, 'struck-off', 'check')
    assertRefused(chain, newer!, 'struck-off', 'check')
    assertRefused(chain, aStrike(chain, uuid, 'registrar 1', [0]), 'already-struck', 'check')
    assertRefused(chain, aStrike(chain, uuid, 'registrar 3', [0]), 'already-struck', 'check')
    assertRefused(chain, aStrike(chain, uuid, 'registrar 1', [0], true), 'already-struck', 'check')
  })

  it('T14 is struck off once in version 4, where a third registrar may say the same', () => {
    const chain = aChainOfVersion(4)
    const uuid = anOpenElection(chain)
    extend(chain, [cast(aBallot(beleniosOf(chain, uuid), 0))])
    strike(chain, uuid, [0])
    assertRefused(chain, aStrike(chain, uuid, 'registrar 1', [0]), 'already-struck', 'check')
    extend(chain, [aStrike(chain, uuid, 'registrar 3', [0])])
    assert.deepEqual(
      [
        recordOf(chain, uuid).paper?.struck,
        recordOf(chain, uuid).paper?.withdrawn,
        recordOf(chain, uuid).voted,
      ],
      [1, 1, 0],
    )
  })

  it('can be struck off before the opening, and not after the closing or before there is a roll', () => {
    const chain = aChain()
    const parts = aPreparation(chain.networkId, aDraft({ uuid: 'Second1Bridge2' }), aRoll(3))
    extend(chain, [parts.draft])
    assertRefused(chain, aStrike(chain, 'Second1Bridge2', 'registrar 1', [0]), 'wrong-phase', 'check')
    const uuid = aFrozenElection(chain)
    strike(chain, uuid, [0])
    extend(chain, [], recordOf(chain, uuid).draft.opensAt)
    assertRefused(chain, cast(aBallot(beleniosOf(chain, uuid), 0)), 'struck-off', 'check')
    closeElection(chain, uuid)
    assertRefused(chain, aStrike(chain, uuid, 'registrar 1', [1]), 'wrong-phase', 'check')
  })

  it('T11 is struck off by nobody but registrars of the election, each counted once', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain, {
      draft: { registrars: [keyOf('registrar 1'), keyOf('registrar 2')] },
    })
    assertRefused(chain, aStrike(chain, uuid, 'registrar 3', [0]), 'unknown-registrar', 'check')
    const good = aStrike(chain, uuid, 'registrar 1', [0])
    assert.ok(good.kind === 'request')
    assertRefused(chain, { ...good, registrar: keyOf('registrar 2') }, 'bad-signature', 'check')
    extend(chain, [good])
    extend(chain, [aStrike(chain, uuid, 'registrar 1', [0, 1])])
    assert.equal(recordOf(chain, uuid).paper?.struck, 0)
  })

  it('stands once on a list, in order, and on the roll', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    const list = (voters: readonly Uint8Array[]): Transaction =>
      anAct(chain, uuid, 'registrar 1', { kind: 'strike', voters, step: 0 })
    const [first, second] = aRoll(2)
      .map(({ credential }) => credential)
      .sort(compareCredentials)
    assertRefused(chain, list([]), 'strike-invalid', 'check', /0 voters in a list/)
    assertRefused(chain, list([first!, first!]), 'strike-invalid', 'check')
    assertRefused(chain, list([second!, first!]), 'strike-invalid', 'check')
    assertRefused(chain, list([aRoll(4)[3]!.credential]), 'unknown-credential', 'check')
  })
})

describe('lists of voters who voted on paper', () => {
  it('hold everybody once and in order, however many they are', () => {
    const credentials = aRoll(2 * MAX_STRIKES + 1).map(({ credential }) => credential)
    const lists = splitStrikes(aDraft().uuid, keyOf('registrar 1'), credentials)
    assert.deepEqual(
      lists.map((list) => list.credentials.length),
      [MAX_STRIKES, MAX_STRIKES, 1],
    )
    const all = lists.flatMap((list) => list.credentials)
    assert.deepEqual(all, [...credentials].sort(compareCredentials))
  })

  it('take no more than their limit, which is that of a block too', () => {
    const chain = aChain()
    const voters = Array.from({ length: MAX_STRIKES + 1 }, (_, voter) => voter)
    const uuid = anOpenElection(chain, { voters: voters.length, draft: { registrarThreshold: 1 } })
    extend(chain, [aStrike(chain, uuid, 'registrar 1', voters)])
    assert.equal(recordOf(chain, uuid).paper?.struck, MAX_STRIKES)
    // Two lists that are too long together: the second one waits for the next block.
    const half = MAX_STRIKES / 2
    const lists = [half, half + 1].map((length, i) =>
      aStrike(chain, uuid, `registrar ${i + 2}`, voters.slice(0, length)),
    )
    const { block, rejected } = buildBlock(
      chain.state,
      lists,
      chain.state.head.time + 1,
      inputsOf(chain, lists),
    )
    assert.deepEqual([block.transactions.length, rejected.length], [1, 0])
  })
})

describe('voters struck off in the durable image', () => {
  const chain = aChain()
  const uuid = anOpenElection(chain)
  strike(chain, uuid, [0])
  const refusalOf = (changed: TestChain['image']): string => {
    const loaded = loadState(chain.genesis, chain.networkId, changed.values())
    assert.ok(!loaded.ok && loaded.error.code === 'state-damaged')
    return loaded.error.detail
  }
  const [name, [key, value]] = [...chain.image].find(([, [found]]) => found[0] === 0x73)!

  it('are not left out, changed or added without notice', () => {
    const without = new Map(chain.image)
    without.delete(name)
    assert.match(refusalOf(without), /does not follow from the lists/)
    const changed = new Map(chain.image).set(name, [key, value.map((byte) => byte ^ 4)])
    assert.match(refusalOf(changed), /does not follow from the lists/)
    const beyond = new Map(chain.image).set('beyond', [key.with(-1, 99), value])
    assert.match(refusalOf(beyond), /a strike has a voter beyond/)
    const short = new Map(chain.image).set(name, [key, value.slice(1)])
    assert.match(refusalOf(short), /unknown key/)
  })
})

describe('a struck-off voter in proofs', () => {
  it('shows in the answer about a ballot, in the summary and in the record, and the board only grows', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    const ballot = aBallot(beleniosOf(chain, uuid), 0)
    extend(chain, [cast(ballot)])
    const earlier = recordOf(chain, uuid)
    const without = proveSummary(chain.state, uuid)
    strike(chain, uuid, [0])
    closeElection(chain, uuid)
    const root = stateRoot(chain.state)
    const question = { uuid, ballotId: ballotId(ballot), credential: ballot.credential }
    const standing = unwrap(verifyBallot(root, question, proveBallot(chain.state, question)))
    assert.ok(standing?.onBoard && standing.counting)
    assert.ok(equalBytes(standing.counting.ballotId, STRUCK_OFF))
    assert.equal(unwrap(verifySummary(root, uuid, proveSummary(chain.state, uuid)))?.paper?.struck, 1)
    assert.equal(unwrap(verifyRecord(root, proveRecord(chain.state, uuid)!)).paper?.struck, 1)
    const growth = proveBoardGrowth(chain.state, uuid, earlier.ballots)
    assert.equal(unwrap(verifyBoardGrowth(root, uuid, earlier, growth))?.doesExtend, true)
    assert.ok(isOnBoard(chain.state, uuid, ballotId(ballot)))
    assert.ok(without.outline)
  })

  it('is not said of an election without any by a root of zeros in its place', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    const { outline } = proveSummary(chain.state, uuid)
    assert.ok(outline)
    const root = stateRoot(chain.state)
    assert.equal(unwrap(verifySummary(root, uuid, { outline }))?.paper, undefined)
    const longer = { ...outline, roots: [...outline.roots, new Uint8Array(32)] }
    assert.ok(!verifySummary(root, uuid, { outline: longer }).ok)
  })
})

describe('the count of the paper ballots', () => {
  const totals = { ballots: 7, counts: [[4n, 2n]] }

  it('is what enough registrars agree on by their last words, in version 4', () => {
    const chain = aChainOfVersion(4)
    const uuid = anOpenElection(chain, { voters: 8 })
    assertRefused(chain, aPaperCount(chain, uuid, 'registrar 1', totals), 'wrong-phase', 'check')
    closeElection(chain, uuid)
    extend(chain, [aPaperCount(chain, uuid, 'registrar 1', { ...totals, ballots: 6 })])
    extend(chain, [aPaperCount(chain, uuid, 'registrar 3', totals)])
    assert.equal(agreedTotals(recordOf(chain, uuid)), undefined)
    extend(chain, [aPaperCount(chain, uuid, 'registrar 1', totals, 2)])
    assert.deepEqual(agreedTotals(recordOf(chain, uuid)), totals)
    assertLoads(chain)
    extend(
      chain,
      ['validator 1', 'validator 2'].map((name) => aDecryption(chain, uuid, name)),
    )
    extend(chain, [aPaperCount(chain, uuid, 'registrar 2', totals)])
    assert.equal(recordOf(chain, uuid).phase, 'tallied')
    assertLoads(chain)
  })

  it('has no result where two groups of registrars disagree, before version 4', () => {
    const chain = aChainOfVersion(3)
    const uuid = anOpenElection(chain, { voters: 8, draft: { registrarThreshold: 1 } })
    closeElection(chain, uuid)
    extend(chain, [aPaperCount(chain, uuid, 'registrar 1', totals)])
    assert.deepEqual(agreedTotals(recordOf(chain, uuid)), totals)
    extend(chain, [aPaperCount(chain, uuid, 'registrar 2', { ...totals, ballots: 8 })])
    assert.equal(agreedTotals(recordOf(chain, uuid)), undefined)
  })

  it('T14 is not turned back by what a registrar said before', () => {
    for (const [chain, code] of [
      [aChainOfVersion(4), 'stale-totals'],
      [aChain(), 'change-invalid'],
    ] as const) {
      const uuid = anOpenElection(chain, { voters: 8 })
      closeElection(chain, uuid)
      const first = aPaperCount(chain, uuid, 'registrar 1', totals)
      extend(chain, [first])
      extend(chain, [aPaperCount(chain, uuid, 'registrar 1', { ...totals, ballots: 8 }, 2)])
      assertRefused(chain, first, code, 'check')
    }
  })

  for (const [what, wrong] of [
    ['other questions', { ballots: 7, counts: [] }],
    ['other choices', { ballots: 7, counts: [[1n, 2n, 3n]] }],
    ['more votes than ballots', { ballots: 7, counts: [[4n, 4n]] }],
    ['counts beyond all weight', { ballots: 7, counts: [[2n ** 33n, 0n]] }],
  ] as const)
    it(`is refused with ${what}`, () => {
      const chain = aChain()
      const uuid = anOpenElection(chain, { voters: 8 })
      closeElection(chain, uuid)
      assertRefused(chain, aPaperCount(chain, uuid, 'registrar 1', wrong), 'totals-invalid', 'check')
    })
})
