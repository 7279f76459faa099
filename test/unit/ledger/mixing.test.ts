/** Elections with questions of all types: lists, and rankings that trustees shuffle on the ledger. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { type ArchiveEntry, writeArchive } from '../../../core/election/archive/archive.ts'
import { auditArchive } from '../../../core/election/audit/audit.ts'
import { shuffleBytes } from '../../../core/election/mixnet/bytes.ts'
import { awaitedTrustees } from '../../../core/ledger/dkg/ceremony.ts'
import { rowsToShuffle, splitMixing } from '../../../core/ledger/mixing/mixing-work.ts'
import { resultOf } from '../../../core/ledger/record/result.ts'
import { withElectionRecordFields } from '../../../core/ledger/state/election-state.ts'
import {
  electionCeremony,
  requireElectionLists,
  stateRoot,
  withElection,
} from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft, ElectionRecord } from '../../../core/ledger/types.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  anOpenElection,
  aPreparation,
  aRoll,
  aStrike,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  signed,
  type TestChain,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'
import {
  ALL_TYPES,
  aLongDecryption,
  anAnyBallot,
  answersOf,
  aShuffle,
  signer,
} from '../../support/ledger/mixing-builders.ts'
import { assertRefused } from '../../support/ledger/rejections.ts'
import { boardEntries, loadState } from '../../support/ledger/whole-state.ts'

/** Any two of three trustees can decrypt. */
const TWO_OF_THREE = thresholdTrustees(3, 2)
const VOTERS = 5

interface Mixed {
  readonly chain: TestChain
  readonly uuid: string
  readonly record: () => ElectionRecord
}

/** An election with a question of each type that is closed now. All voters have voted, one of them twice. */
function aClosedElection(trustees: Partial<ElectionDraft> = TWO_OF_THREE, onPaper: number[] = []): Mixed {
  const chain = aChain()
  const uuid = anOpenElection(chain, { voters: VOTERS, draft: { questions: ALL_TYPES, ...trustees } })
  extend(chain, [cast(anAnyBallot(chain, uuid, 0, answersOf(1), 'earlier ballot'))])
  extend(
    chain,
    Array.from({ length: VOTERS }, (_, voter) => cast(anAnyBallot(chain, uuid, voter))),
  )
  if (onPaper.length > 0)
    extend(
      chain,
      ['registrar 1', 'registrar 2'].map((registrar) => aStrike(chain, uuid, registrar, onPaper)),
    )
  closeElection(chain, uuid)
  return { chain, uuid, record: () => recordOf(chain, uuid) }
}

/** The state is the same after a restart from its durable image. */
function restart({ genesis, networkId, image, state }: TestChain): void {
  const loaded = unwrap(loadState(genesis, networkId, image.values()))
  assert.equal(toHex(stateRoot(loaded)), toHex(stateRoot(state)))
}

function publish(chain: TestChain, parts: readonly Transaction[]): void {
  for (const part of parts) extend(chain, [part])
  restart(chain)
}

/** Adds blocks until a time. A longer pause would be a standstill, which does not count. */
function wait(chain: TestChain, until: number): void {
  while (chain.state.head.time < until) extend(chain, [], Math.min(chain.state.head.time + 3000, until))
}

/** The ballots' rankings, sorted, because their order is random. */
function rankingsOf(record: ElectionRecord): readonly string[] {
  return resultOf(record)![2]!
    .map((one) => String(one))
    .sort()
}
const rankingOf = (voter: number): string => String(answersOf(voter)[2])

async function archiveOf({ chain, uuid }: Mixed): Promise<Uint8Array> {
  const entries: ArchiveEntry[] = []
  for await (const entry of boardEntries(chain.state, uuid, async (id) => chain.ballots.get(toHex(id))!))
    entries.push(entry)
  return writeArchive(1_735_689_610, entries)
}

describe('an election with lists and rankings', () => {
  it('is shuffled by as many trustees as can decrypt, and its archive passes the audit', async () => {
    const election = aClosedElection()
    const { chain, uuid, record } = election
    const awaited = (): readonly number[] => awaitedTrustees(record(), electionCeremony(chain.state, uuid)!)
    assert.deepEqual([record().mixing?.turn, awaited()], [1, [0]])
    publish(chain, aShuffle(chain, uuid, 'trustee 1'))
    assert.deepEqual(awaited(), [1])
    publish(chain, aShuffle(chain, uuid, 'trustee 2'))
    assert.deepEqual([record().mixing?.turn, awaited()], [0, [0, 1, 2]])
    publish(chain, aLongDecryption(chain, uuid, 'trustee 3'))
    publish(chain, aLongDecryption(chain, uuid, 'trustee 1'))
    assert.equal(record().phase, 'tallied', record().reason)
    assert.deepEqual(resultOf(record())!.slice(0, 2), [
      [0n, 2n, 3n],
      [3n, 3n, 0n, 2n, 2n],
    ])
    assert.deepEqual(rankingsOf(record()), [0, 1, 2, 3, 4].map(rankingOf).sort())
    const report = auditArchive(await archiveOf(election))
    assert.deepEqual(
      report.checks.filter(({ ok }) => !ok),
      [],
    )
    assert.equal(report.checks.length, 20)
  })

  it('leaves out the ballots of voters on paper', () => {
    const { chain, uuid, record } = aClosedElection(TWO_OF_THREE, [1, 2])
    extend(chain, [])
    for (const name of ['trustee 1', 'trustee 2']) publish(chain, aShuffle(chain, uuid, name))
    for (const name of ['trustee 1', 'trustee 2']) publish(chain, aLongDecryption(chain, uuid, name))
    assert.deepEqual(rankingsOf(record()), [0, 3, 4].map(rankingOf).sort())
  })

  it('passes over a trustee that is silent or cheats, by name, and asks it again if nobody else is left', () => {
    const { chain, uuid, record } = aClosedElection()
    const { deadline } = record().mixing!
    wait(chain, deadline - 1)
    assert.equal(record().mixing?.turn, 1)
    wait(chain, deadline)
    assert.equal(record().mixing?.turn, 2)
    const change = (whole: Uint8Array): Uint8Array => whole.with(whole.length - 1, whole.at(-1)! ^ 1)
    publish(chain, aShuffle(chain, uuid, 'trustee 2', change))
    assert.equal(record().mixing?.turn, 3)
    publish(chain, aShuffle(chain, uuid, 'trustee 3'))
    assert.equal(record().mixing?.turn, 1)
    wait(chain, record().mixing!.deadline)
    assert.equal(record().mixing?.turn, 2)
    publish(chain, aShuffle(chain, uuid, 'trustee 2'))
    assert.equal(record().mixing?.turn, 0)
    assert.deepEqual(
      record().mixing!.faults.map(({ owner, kind, times }) => [owner, kind, times]),
      [
        [2, 'false-shuffle', 1],
        [1, 'silent', 2],
      ],
    )
  })

  it('does without a false decryption, and names its author', () => {
    const { chain, uuid, record } = aClosedElection()
    for (const name of ['trustee 1', 'trustee 2']) publish(chain, aShuffle(chain, uuid, name))
    const change = (whole: Uint8Array): Uint8Array => whole.with(40, whole[40]! ^ 1)
    publish(chain, aLongDecryption(chain, uuid, 'trustee 1', change))
    assert.equal(record().decryptions.length, 0)
    for (const name of ['trustee 2', 'trustee 3']) publish(chain, aLongDecryption(chain, uuid, name))
    assert.equal(record().phase, 'tallied')
    assert.deepEqual(record().mixing!.faults, [{ owner: 1, kind: 'false-decryption', times: 1 }])
  })

  it('takes turns and parts only from the trustee that is next', () => {
    const { chain, uuid } = aClosedElection()
    const [first] = aShuffle(chain, uuid, 'trustee 1')
    const [second] = aShuffle(chain, uuid, 'trustee 2')
    assert.ok(first?.kind === 'mixingPart' && second)
    assert.throws(() => extend(chain, [second]), /wrong-step/)
    const later = signed(chain.networkId, { ...first, index: 1 }, 'trustee 1')
    assert.throws(() => extend(chain, [later]), /wrong-step/)
    const short = signed(chain.networkId, { ...first, content: first.content.slice(1) }, 'trustee 1')
    assert.throws(() => extend(chain, [short]), /wrong-step/)
  })

  it('gives each trustee the output of the shuffle before', () => {
    const { chain, uuid } = aClosedElection(thresholdTrustees(3, 3))
    for (const name of ['trustee 1', 'trustee 2']) {
      const before = rowsToShuffle(chain.state, uuid)
      extend(chain, aShuffle(chain, uuid, name))
      assert.notDeepEqual(rowsToShuffle(chain.state, uuid), before, name)
    }
  })

  it('takes no part from a stranger', () => {
    const { chain, uuid } = aClosedElection()
    assertRefused(chain, aShuffle(chain, uuid, 'trustee 4')[0]!, 'unknown-trustee', 'check')
  })

  it('forgets the parts of a shuffle that its trustee begins again', () => {
    const { chain, uuid, record } = aClosedElection()
    // The size of a shuffle follows from this number alone, and now needs two parts.
    const voted = 2000
    chain.state = withElection(
      chain.state,
      withElectionRecordFields(requireElectionLists(chain.state, uuid)!, { voted }),
    )
    for (const byte of [1, 2]) {
      const [first] = splitMixing(uuid, keyOf('trustee 1'), new Uint8Array(shuffleBytes(1, voted)).fill(byte))
      extend(chain, [signer(chain, uuid, 'trustee 1')(first!)])
      const { publications, faults } = record().mixing!
      assert.deepEqual([publications.map(({ parts }) => parts), faults], [[1], []])
    }
  })

  it('needs protocol version 2, and a roll without weights', () => {
    const draft = aDraft({ questions: ALL_TYPES, ...TWO_OF_THREE })
    const old = aChainOfVersion(1)
    const transaction = signed(
      old.networkId,
      { kind: 'draft', draft, administrator: keyOf('administrator 1') },
      'administrator 1',
    )
    assert.throws(() => extend(old, [transaction]), /wrong-version/)
    const chain = aChain()
    const parts = aPreparation(chain.networkId, draft, aRoll(2, [1n, 2n]), true)
    extend(chain, [parts.draft])
    assert.throws(() => extend(chain, parts.chunks), /every voter has one vote/)
  })
})
