/** The act `dispose`, its notice and its effect: rules D1 to D6, D8 and D9 of core/ledger/disposal/disposal.ts. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../../core/base/bytes.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { exchangeUuid } from '../../../../core/election/exchange/exchange.ts'
import { type DisposalError, findDisposalError } from '../../../../core/ledger/disposal/allowed.ts'
import { listDisposedElections } from '../../../../core/ledger/disposal/subjects.ts'
import { MAX_BLOCK_DISPOSALS } from '../../../../core/ledger/limits.ts'
import { disposalDueAt } from '../../../../core/ledger/record/disposal.ts'
import { disposalFigures } from '../../../../core/ledger/requests/figures.ts'
import { waitingRequestsOf } from '../../../../core/ledger/requests/waiting.ts'
import { areElectionListsEvicted, evictEndedElectionLists } from '../../../../core/ledger/state/eviction.ts'
import { electionRecord, liveElections } from '../../../../core/ledger/state/state.ts'
import { transactionId } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { aCopy } from '../../../support/client/certified-peers.ts'
import { aDraftWith, draftBy } from '../../../support/ledger/companions.ts'
import {
  aDeclaredElection,
  aDisposalSignature,
  aHold,
  disposeOf,
  finishDisposal,
  isGone,
  listDisposedKinds,
  passDaysUntil,
  scheduleDisposal,
  transactionsOf,
} from '../../../support/ledger/disposals.ts'
import * as end from '../../../support/ledger/endings.ts'
import { aChange, changeOffices, upgradeTo } from '../../../support/ledger/governance-builders.ts'
import {
  aChainOfVersion,
  aDraft,
  aFrozenElection,
  anOpenElection,
  aPaperCount,
  aPreparation,
  aRoll,
  closeElection,
  extend,
  keyOf,
  recordOf,
  restart,
  runUntil,
  signed,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { aTalliedMix } from '../../../support/ledger/mixing-builders.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'
import { aClosedCount, workInTurn } from '../../../support/ledger/review-builders.ts'
import { sealWeighted } from '../../../support/ledger/secrecy.ts'
import * as tickets from '../../../support/ledger/ticket-builders.ts'

const DAY = 86_400_000
const { uuid } = aDraft()
const COPY = 'Second1Bridge2'

function aDeclaredChain(version = 7): TestChain {
  const chain = aChainOfVersion(version)
  aDeclaredElection(chain)
  return chain
}

/** Asserts the code that clients get, and that the ledger refuses a signature with the same words. */
function assertBlocked(chain: TestChain, subject: string, code: DisposalError['code'], by = subject): void {
  const { state } = chain
  const find = (other: string) => electionRecord(state, other)
  const error = findDisposalError(find(subject)!, find, state.head.time + 1, liveElections(state))
  assert.deepEqual([error?.code, error?.uuid], [code, by])
  assertRefused(chain, aDisposalSignature(chain, subject, 'registrar 1'), 'change-invalid', 'check')
}

function laterTimes({ state }: TestChain): Pick<ElectionDraft, 'opensAt' | 'closesAt'> {
  return { opensAt: state.head.time + 5000, closesAt: state.head.time + 10_000 }
}

const aCopyDraft = (chain: TestChain) => aDraftWith({ corrects: uuid }, { uuid: COPY, ...laterTimes(chain) })
const disposedUuids = ({ state }: TestChain) => listDisposedElections(state).map((place) => place.uuid)

function aCancelledChain(): TestChain {
  const chain = aChainOfVersion(7)
  anOpenElection(chain)
  end.castVotes(chain, uuid, 0)
  end.agreeOn(chain, uuid, end.CANCEL)
  return chain
}

describe('a disposal', () => {
  it("needs enough registrars, and keeps each one's own evidence", () => {
    const chain = aDeclaredChain()
    const dossier = sha256('dossier')
    extend(chain, [aDisposalSignature(chain, uuid, 'registrar 3', dossier)])
    const [waiting] = waitingRequestsOf(recordOf(chain, uuid), chain.state.head.time)
    assert.deepEqual(Object.keys(waiting!.act), ['kind', 'figures'])
    assert.equal(disposalDueAt(recordOf(chain, uuid)), undefined)

    const firstAt = chain.state.head.time
    extend(chain, [aDisposalSignature(chain, uuid, 'registrar 1')])
    restart(chain)
    const { time, dueAt, signatures } = recordOf(chain, uuid).disposal!.scheduled!
    assert.equal(dueAt, chain.state.head.time + 30 * DAY)
    assert.deepEqual(signatures, [
      { request: waiting!.id, registrar: keyOf('registrar 3'), time: firstAt, evidence: dossier },
      { request: waiting!.id, registrar: keyOf('registrar 1'), time, evidence: 'none' },
    ])
  })

  it('refuses a signature that only repeats the waiting act, because that states no evidence', () => {
    const chain = aDeclaredChain()
    extend(chain, [aDisposalSignature(chain, uuid, 'registrar 1', sha256('dossier'))])
    const { act } = recordOf(chain, uuid).requests!.waiting[0]!
    assertRefused(
      chain,
      end.requestedBy(chain, 'registrar 2', uuid, act),
      'change-invalid',
      'check',
      /dossier/,
    )
  })

  it('lets a registrar retract, although the result is declared', () => {
    const chain = aDeclaredChain()
    extend(chain, [aDisposalSignature(chain, uuid, 'registrar 1')])
    extend(chain, [aDisposalSignature(chain, uuid, 'registrar 1', 'none', true)])
    extend(chain, [aDisposalSignature(chain, uuid, 'registrar 2')])
    assert.equal(recordOf(chain, uuid).disposal?.scheduled, undefined)
  })

  it('takes effect only after a block at its time, and keeps result and declaration', () => {
    const chain = aDeclaredChain()
    scheduleDisposal(chain, uuid)
    const before = recordOf(chain, uuid)
    passDaysUntil(chain, disposalDueAt(before)! - 1)
    extend(chain, [], chain.state.head.time + 1)
    assert.deepEqual([disposedUuids(chain), listDisposedKinds(chain)], [[], []])

    extend(chain, [])
    restart(chain)
    assert.deepEqual(recordOf(chain, uuid), {
      ...before,
      disposal: { ...before.disposal, doneAt: chain.state.head.time },
    })
    assert.deepEqual([disposedUuids(chain), listDisposedKinds(chain)], [[uuid], ['ballot', 'rollChunk']])
    assertRefused(chain, aHold(chain, uuid, 'validator 1'), 'too-late', 'check')
  })

  it('does not count an outage, and takes the hold that has waited through a short one', () => {
    const chain = aDeclaredChain()
    scheduleDisposal(chain, uuid)
    const dueAt = disposalDueAt(recordOf(chain, uuid))!
    extend(chain, [], chain.state.head.time + DAY + 1)
    extend(chain, [], chain.state.head.time + 40 * DAY)
    assert.equal(disposalDueAt(recordOf(chain, uuid)), dueAt + 41 * DAY + 1)

    passDaysUntil(chain, dueAt + 41 * DAY)
    extend(chain, [aHold(chain, uuid, 'registrar 3')], chain.state.head.time + DAY)
    passDaysUntil(chain, chain.state.head.time + 31 * DAY)
    assert.deepEqual(disposedUuids(chain), [])
  })

  it('waits for the end and the declaration', () => {
    const chain = aChainOfVersion(7)
    anOpenElection(chain)
    assertBlocked(chain, uuid, 'not-ended')
    closeElection(chain, uuid)
    end.decryptBy(chain, uuid)
    extend(chain, [], chain.state.head.time + 200 * DAY)
    assertBlocked(chain, uuid, 'undeclared')
  })

  it('is possible for a result that can never be declared', () => {
    const chain = aChainOfVersion(7)
    anOpenElection(chain, { draft: aDraftWith({ provisions: { paper: true } }) })
    closeElection(chain, uuid)
    end.decryptBy(chain, uuid)
    const lastChance = recordOf(chain, uuid).ending!.count!.begunAt + 180 * DAY
    extend(chain, [], lastChance - 2)
    assertBlocked(chain, uuid, 'undeclared')
    disposeOf(chain, uuid)
  })

  it('waits for the time that the draft states, also in a copy that states none', () => {
    const chain = aChainOfVersion(7)
    aFrozenElection(chain, { draft: aDraftWith({ provisions: { keepMs: 365 * DAY } }) })
    end.agreeOn(chain, uuid, end.CANCEL)
    aDeclaredElection(chain, { draft: aCopyDraft(chain) })
    extend(chain, [], chain.state.head.time + 365 * DAY - 2)
    assertBlocked(chain, COPY, 'retained', uuid)
    disposeOf(chain, COPY)
    assert.deepEqual(disposedUuids(chain), [uuid, COPY])
  })

  it('needs protocol version 7, as do a time of retention and a successor after the declaration', () => {
    const chain = aDeclaredChain(6)
    changeOffices(chain, aChange('registrar', { leaving: 'registrar 3', joining: 'registrar 4' }))
    const succeeding = end.succeeding('registrar', 'registrar 3', 'registrar 4')
    const registrars = ['registrar 1', 'registrar 2'].map(keyOf)
    const kept = aDraftWith({ provisions: { keepMs: DAY } }, { uuid: COPY, registrars, ...laterTimes(chain) })
    assertRefused(chain, aDisposalSignature(chain, uuid, 'registrar 1'), 'wrong-version', 'check')
    assertRefused(chain, draftBy(chain, kept), 'wrong-version', 'check')
    assertRefused(chain, end.requestedBy(chain, 'registrar 1', uuid, succeeding), 'change-invalid', 'check')
    upgradeTo(chain, 7)
    disposeOf(chain, uuid)
  })

  it('can be signed by successors, years after all registrars have left', () => {
    const chain = aDeclaredChain()
    const { ending } = recordOf(chain, uuid)
    const seats = [1, 2, 3].map((n) => ({ leaving: `registrar ${n}`, joining: `registrar ${n + 3}` }))
    changeOffices(chain, ...seats.map((seat) => aChange('registrar', seat)))
    assertRefused(chain, aDisposalSignature(chain, uuid, 'registrar 1'), 'unknown-registrar', 'check')

    end.agreeOn(chain, uuid, end.succeeding('registrar', 'registrar 1', 'registrar 4'), ['administrator 1'])
    end.agreeOn(chain, uuid, end.succeeding('registrar', 'registrar 2', 'registrar 5'), ['registrar 4'])
    disposeOf(chain, uuid, ['registrar 4', 'registrar 5'])
    assert.deepEqual(recordOf(chain, uuid).ending, ending)
  })

  it('ends the statements of paper totals in an older election', () => {
    const chain = aChainOfVersion(4)
    anOpenElection(chain)
    closeElection(chain, uuid)
    end.decryptBy(chain, uuid)
    for (const version of [5, 6, 7]) upgradeTo(chain, version)
    scheduleDisposal(chain, uuid)
    assertRefused(
      chain,
      aPaperCount(chain, uuid, 'registrar 3', { ballots: 1, counts: [[1n, 0n]] }),
      'too-late',
      'check',
    )
  })

  it('spreads many over several blocks', () => {
    const chain = aChainOfVersion(7)
    const digits = 'ABCDEFGHJKLMNPQR'
    const uuids = Array.from(
      { length: MAX_BLOCK_DISPOSALS + 1 },
      (_, i) => `${COPY}${digits[i >> 4]}${digits[i % 16]}`,
    )
    const isVerified = () => true
    extend(
      chain,
      uuids.map((one) => draftBy(chain, aDraft({ uuid: one, registrarThreshold: 1 }))),
      undefined,
      isVerified,
    )
    extend(chain, [], aDraft().opensAt)
    extend(
      chain,
      uuids.map((one) => aDisposalSignature(chain, one, 'registrar 1')),
      undefined,
      isVerified,
    )
    finishDisposal(chain, uuids[0]!)
    assert.deepEqual(disposedUuids(chain), uuids.slice(0, -1))
    extend(chain, [])
    assert.deepEqual(disposedUuids(chain), uuids)
  })
})

describe('the group of a disposal', () => {
  it('has all electorates of a poll, or none', () => {
    const chain = aChainOfVersion(7)
    const drafts = end.electorateDrafts(chain, {})
    const uuids = drafts.map((draft) => draft.uuid)
    extend(
      chain,
      drafts.map((draft) => draftBy(chain, draft)),
    )
    end.agreeOn(chain, uuids[0]!, end.CANCEL)
    assertBlocked(chain, uuids[0]!, 'not-ended', uuids[1])

    end.agreeOn(chain, uuids[1]!, end.CANCEL)
    const alone = end.requestedBy(chain, 'registrar 1', uuids[0]!, (record) => ({
      kind: 'dispose',
      figures: disposalFigures(record),
      evidence: 'none',
    }))
    assertRefused(chain, alone, 'change-invalid', 'check', /exactly the 2 members/)
    disposeOf(chain, uuids[1]!)
    assert.deepEqual(disposedUuids(chain), uuids)
  })

  it('can be an incomplete poll, which then takes no further electorate', () => {
    const chain = aChainOfVersion(7)
    const [first, second] = end.electorateDrafts(chain, {})
    const withdrawal = {
      kind: 'draftWithdrawal',
      uuid: first!.uuid,
      administrator: keyOf('administrator 1'),
      reason: 'No',
    } as const
    extend(chain, [draftBy(chain, first!), signed(chain.networkId, withdrawal, 'administrator 1')])
    scheduleDisposal(chain, first!.uuid)
    assertRefused(chain, draftBy(chain, second!), 'draft-invalid', 'check', /scheduled/)
  })

  it('waits for all motions of a meeting, and takes no later one', () => {
    const chain = aChainOfVersion(7)
    const [roster, motion] = [0, 1].map((number) =>
      aFrozenElection(chain, { draft: end.meetingDraft(chain, number) }),
    )
    end.agreeOn(chain, roster!, end.CANCEL)
    assertBlocked(chain, roster!, 'not-ended', motion)
    end.agreeOn(chain, motion!, end.CANCEL)
    scheduleDisposal(chain, roster!)
    assertRefused(chain, draftBy(chain, end.meetingDraft(chain, 2)), 'draft-invalid', 'check', /scheduled/)
  })

  it('waits for a copy, also before that has a roll, and takes the original with it', () => {
    const chain = aCancelledChain()
    const { draft, keys, chunks, signatures } = aPreparation(chain.networkId, aCopyDraft(chain), aRoll(3))
    extend(chain, [draft])
    assertBlocked(chain, uuid, 'live-copy', COPY)
    extend(chain, [...keys, ...chunks, ...signatures])
    assertBlocked(chain, uuid, 'not-ended', COPY)
    end.agreeOn(chain, COPY, end.CANCEL)
    disposeOf(chain, uuid)
    assert.deepEqual(disposedUuids(chain), [uuid, COPY])
  })

  it('takes a copy again once the administrator has placed a hold', () => {
    const chain = aCancelledChain()
    scheduleDisposal(chain, uuid)
    assertRefused(chain, draftBy(chain, aCopyDraft(chain)), 'draft-invalid', 'check', /a hold must stop it/)
    extend(chain, [aHold(chain, uuid, 'administrator 1')])
    extend(chain, [draftBy(chain, aCopyDraft(chain))])
  })

  it('keeps an exchange while its election lives, and then drops the tickets that were being opened', () => {
    const chain = tickets.aTicketChain()
    const draft = aDraftWith({ provisions: { countMs: 5000 } }, tickets.TWO_OF_THREE)
    const times = { opensAt: draft.opensAt + 40_000, closesAt: draft.closesAt + 40_000 }
    tickets.freezeElection(chain, tickets.holdExchange(chain, { voters: 2 }), { ...draft, ...times })
    const exchange = exchangeUuid(uuid, 0)
    tickets.nameTickets(chain, [0, 1])
    tickets.openElection(chain)
    closeElection(chain, uuid)
    extend(chain, [])
    extend(chain, [tickets.aTicketShuffle(chain, 'trustee 1')])
    assertBlocked(chain, exchange, 'not-ended', uuid)

    runUntil(chain, recordOf(chain, uuid).ending!.count!.failsAt)
    assert.notEqual(tickets.openBatches(chain)[0]!.ciphertexts.length, 0)
    disposeOf(chain, exchange)
    assert.equal(tickets.openBatches(chain)[0]!.ciphertexts.length, 0)
    assert.deepEqual(disposedUuids(chain), [exchange, uuid])
    assert.ok(listDisposedKinds(chain).includes('ticketShuffle'))
  })

  it('can be an exchange without an election, which can then never be drafted', () => {
    const chain = tickets.aTicketChain()
    tickets.holdExchange(chain, { voters: 2 })
    disposeOf(chain, exchangeUuid(uuid, 0))
    assert.ok(areElectionListsEvicted(chain.state, exchangeUuid(uuid, 0)))
    const draft = aDraft({ ...tickets.TWO_OF_THREE, ...laterTimes(chain) })
    assertRefused(chain, draftBy(chain, draft), 'draft-invalid', 'check', /was disposed of/)
  })
})

describe('a disposed election', () => {
  it('loses a tally that was never decrypted, whether or not a node had evicted its lists', () => {
    const chain = aCancelledChain()
    const evicted = aCopy(chain)
    evicted.state = evictEndedElectionLists(aChainOfVersion(7).state, chain.state).state
    assert.ok(recordOf(chain, uuid).tally && areElectionListsEvicted(evicted.state, uuid))
    for (const one of [chain, evicted]) disposeOf(one, uuid)
    assert.equal(recordOf(chain, uuid).tally, undefined)
    assert.equal(toHex(chain.state.head.id), toHex(evicted.state.head.id))
  })

  it('loses the tally of its sealed ballots', () => {
    const chain = aChainOfVersion(7)
    sealWeighted(chain)
    end.agreeOn(chain, uuid, end.ACCEPT)
    assert.notEqual(recordOf(chain, uuid).secrecy!.sealedCount!.tally.length, 0)
    disposeOf(chain, uuid)
    assert.equal(recordOf(chain, uuid).secrecy!.sealedCount!.tally.length, 0)
  })

  it('loses its shuffles, and keeps their decryptions', () => {
    const { chain } = aTalliedMix(3)
    end.agreeOn(chain, uuid, end.declaring())
    disposeOf(chain, uuid)
    const parts = transactionsOf(chain).filter(({ kind }) => kind === 'mixingPart')
    assert.deepEqual(
      parts.map((part) => isGone(chain, part)),
      [true, true, false, false],
    )
  })

  it('keeps the votes of a reviewed count', async () => {
    const { chain } = await workInTurn(aClosedCount(), [1, 2, 1, 2])
    end.agreeOn(chain, uuid, end.declaring())
    disposeOf(chain, uuid)
    const kept = transactionsOf(chain).filter((one) => one.kind === 'mixingPiece' && !isGone(chain, one))
    assert.deepEqual(kept.map(transactionId), recordOf(chain, uuid).review!.accepted.at(-1)!.outcome!.pieces)
    assert.deepEqual(listDisposedKinds(chain), ['ballot', 'mixingPiece', 'rollChunk'])
  })
})
