import { strict as assert } from 'node:assert'
import { bigEndian, concat, toBigEndian, toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { ORDER } from '../../../core/crypto/group.ts'
import { signReplacement } from '../../../core/election/ballots/replacement.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { MAX_ARCHIVE_BALLOTS } from '../../../core/election/limits.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { FREE_BALLOTS, SLOW_PERIOD_MS } from '../../../core/ledger/limits.ts'
import { ballotThatCounts, requireElectionLists, withElection } from '../../../core/ledger/state/state.ts'
import type { TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import {
  decodeTransaction,
  encodeTransaction,
  transactionId,
} from '../../../core/ledger/transactions/transaction-ssz.ts'
import { aCopy } from '../../support/client/certified-peers.ts'
import { upgradeTo } from '../../support/ledger/governance-builders.ts'
import {
  aBallot,
  aChain,
  aChainOfVersion,
  aDraft,
  anOpenElection,
  beleniosOf,
  extend,
  GENESIS_TIME,
  inputsOf,
  named,
  restart,
  secretOf,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { buildBlock } from '../../support/ledger/plain-transactions.ts'
import { assertLastRefused, assertRefused } from '../../support/ledger/rejections.ts'

type Cast = TransactionOf<'ballot'>
const { uuid } = aDraft()
const CLOSES_AT = GENESIS_TIME + 6 * SLOW_PERIOD_MS
const VOTERS = 4

function opened(chain: TestChain = aChain()): TestChain {
  anOpenElection(chain, { draft: { closesAt: CLOSES_AT }, voters: VOTERS })
  return chain
}

function bare(chain: TestChain, seed: string, voter = 0): Cast {
  return { kind: 'ballot', ballot: aBallot(beleniosOf(chain, uuid), voter, undefined, seed) }
}

/** Returns a ballot that names the one that counts now. */
const next = (chain: TestChain, seed: string, voter = 0): Cast =>
  named(chain.state, bare(chain, seed, voter)) as Cast

function codeAt({ state }: TestChain, ballot: Cast, time: number = state.head.time + 1): string {
  const checked = checkTransaction(state, ballot, time)
  return checked.ok ? 'ok' : checked.error.code
}

const byId = (ballots: readonly Cast[]): Cast[] =>
  ballots.toSorted((a, b) => Buffer.compare(transactionId(a), transactionId(b)))

describe('a further ballot', () => {
  it('T27 is taken only if it names the ballot that counts', () => {
    const chain = opened()
    extend(chain, [bare(chain, 'first')])
    const [heldBack, second] = [next(chain, 'held back'), next(chain, 'second')]
    assertRefused(chain, bare(chain, 'second'), 'other-ballot', 'check')
    extend(chain, [second])
    assert.deepEqual(ballotThatCounts(chain.state, uuid, second.ballot.credential), ballotId(second.ballot))
    restart(chain)
    assertRefused(chain, heldBack, 'other-ballot', 'check')
    assertRefused(chain, second, 'ballot-exists', 'check')
    const { replacement } = next(chain, 'third')
    assertRefused(chain, { ...bare(chain, 'first', 1), replacement: replacement! }, 'other-ballot', 'check')
  })

  it('T13 never shares a block with another ballot of its voter', () => {
    const chain = opened()
    assertLastRefused(chain, byId([bare(chain, 'a'), bare(chain, 'b')]), 'other-ballot')
    extend(chain, [bare(chain, 'a')])
    assertLastRefused(chain, byId([next(chain, 'b'), next(chain, 'c')]), 'other-ballot')
  })

  it("needs its voter's signature under both ballots, in one encoding", () => {
    const chain = opened()
    extend(chain, [bare(chain, 'first')])
    const heldBack = next(chain, 'held back')
    extend(chain, [bare(chain, 'second')])
    const { ballot, replacement } = next(chain, 'third')
    const { replaced, signature } = replacement!
    const unreduced = toBigEndian(bigEndian(signature.subarray(32)) + ORDER, 32)
    const forgeries: readonly Cast[] = [
      { ...heldBack, replacement: { ...heldBack.replacement!, replaced } },
      { ...heldBack, replacement: replacement! },
      {
        kind: 'ballot',
        ballot,
        replacement: signReplacement(ballot, replaced, secretOf(1), seededRandom('a')),
      },
      {
        kind: 'ballot',
        ballot,
        replacement: { replaced, signature: concat(signature.subarray(0, 32), unreduced) },
      },
    ]
    for (const forged of forgeries) assertRefused(chain, forged, 'ballot-invalid', 'verify')
    assert.equal(new Set([...forgeries, heldBack].map((one) => toHex(transactionId(one)))).size, 5)
  })

  it('is encoded as the byte 36, the replaced id, the signature and the ballot', () => {
    const chain = opened()
    extend(chain, [bare(chain, 'first')])
    const second = next(chain, 'second')
    const { replaced, signature } = second.replacement!
    const bytes = encodeTransaction(second)
    const compact = encodeTransaction(bare(chain, 'second')).subarray(1)
    assert.deepEqual(bytes, concat(Uint8Array.of(36), replaced, signature, compact))
    assert.deepEqual(encodeTransaction(unwrap(decodeTransaction(bytes))), bytes)
    for (const length of [1, 96, 97, bytes.length - 1])
      assert.ok(!decodeTransaction(bytes.subarray(0, length)).ok)
  })

  it('names nothing in an election that was drafted before version 5', () => {
    const chain = opened(aChainOfVersion(4))
    extend(chain, [bare(chain, 'first')])
    const second = bare(chain, 'second')
    const first = ballotId(bare(chain, 'first').ballot)
    const naming = {
      ...second,
      replacement: signReplacement(second.ballot, first, secretOf(0), seededRandom('a')),
    }
    assertRefused(chain, naming, 'wrong-version', 'check')
    upgradeTo(chain, 5)
    assertRefused(chain, naming, 'wrong-version', 'check')
    extend(chain, [second])
  })
})

let busy: TestChain | undefined

/** Returns a chain on which voter 0 has cast all free ballots, and voter 1 one ballot. */
function slowed(): TestChain {
  if (busy === undefined) {
    busy = opened()
    extend(busy, [bare(busy, 'first', 1)])
    for (let i = 0; i < FREE_BALLOTS; i++) extend(busy, [bare(busy, `free ${i}`)], undefined, () => true)
  }
  return aCopy(busy)
}

describe('a credential that has cast 20 ballots', () => {
  it('T45 gets one ballot in each ten minutes, also after a restart, and is told when', () => {
    const chain = slowed()
    for (const period of [1, 2]) {
      const from = GENESIS_TIME + period * SLOW_PERIOD_MS
      const ballot = next(chain, `period ${period}`)
      // Another voter's ballot in a later minute does not end the period.
      extend(chain, [bare(chain, `other ${period}`, 1)], from - 120_000)
      assertRefused(chain, ballot, 'slowed-down', 'check', new RegExp(`from 2025-01-01T00:${period}0:00`))
      restart(chain)
      assert.deepEqual([codeAt(chain, ballot, from - 1), codeAt(chain, ballot, from)], ['slowed-down', 'ok'])
      extend(chain, [bare(chain, `ahead ${period}`, 1)], from)
      extend(chain, [ballot])
    }
  })

  it('T45 is never shut out, and can vote in each of the last ten minutes, whatever a thief has cast', () => {
    const chain = slowed()
    for (let minutes = 10; minutes > 0; minutes--) {
      const time = CLOSES_AT - minutes * 60_000
      extend(chain, [bare(chain, `minute ${minutes}`)], time, () => true)
      if (minutes % 9 === 1) assert.equal(codeAt(chain, next(chain, 'more'), time + 59_999), 'slowed-down')
    }
  })
})

describe('a board', () => {
  const ROOM = MAX_ARCHIVE_BALLOTS - VOTERS

  /** Returns the chain as if its voters had cast this many further ballots in all. */
  function filled(chain: TestChain, total: number): TestChain {
    const election = requireElectionLists(chain.state, uuid)!
    const state = withElection(chain.state, { ...election, further: { ...election.further, total } })
    return { ...chain, state }
  }

  function assertLimited(chain: TestChain): void {
    extend(chain, [bare(chain, 'first', 2), bare(chain, 'first', 3)])
    const further = [next(chain, 'further', 2), next(chain, 'further', 3)]
    assert.equal(codeAt(filled(chain, ROOM - 1), further[0]!), 'ok')
    assert.equal(codeAt(filled(chain, ROOM), further[0]!), 'board-full')
    const { state } = filled(chain, ROOM - 1)
    const candidates = [...further, bare(chain, 'first', 0), bare(chain, 'first', 1)]
    const { rejected, block } = buildBlock(
      state,
      candidates,
      state.head.time + 1,
      inputsOf(chain, candidates),
    )
    assert.deepEqual([block.transactions.length, rejected[0]?.rejection.code], [3, 'board-full'])
    assert.equal(codeAt(filled(chain, ROOM), bare(chain, 'first', 0)), 'ok')
  }

  it("T45 takes as many ballots as an audit reads, and keeps room for each credential's first one", () => {
    assertLimited(opened())
  })

  it('of an older election has that limit from the upgrade on', () => {
    const chain = opened(aChainOfVersion(4))
    const before = aCopy(chain)
    extend(before, [bare(before, 'a'), bare(before, 'b')])
    assert.equal(codeAt(filled(before, ROOM), bare(before, 'c')), 'ok')
    extend(before, [bare(before, 'c')])
    assert.equal(requireElectionLists(before.state, uuid)!.further.total, 2)
    restart(before)
    assert.equal(requireElectionLists(before.state, uuid)!.further.total, 2)
    upgradeTo(chain, 5)
    assertLimited(chain)
  })

  it('keeps the second half of its room from slowed credentials', () => {
    const chain = slowed()
    const codes = (total: number): readonly string[] =>
      [0, 1].map((voter) =>
        codeAt(filled(chain, total), next(chain, 'more', voter), GENESIS_TIME + SLOW_PERIOD_MS),
      )
    assert.deepEqual(codes(ROOM / 2 - 1), ['ok', 'ok'])
    assert.deepEqual(codes(ROOM / 2), ['board-full', 'ok'])
  })
})
