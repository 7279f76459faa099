/** Plays elections with the provision `reconcile` to their end. Each has the uuid of `aDraft`. */
import type { Provisions } from '../../../core/election/rules/provisions.ts'
import { resolveUnstrikeAct } from '../../../core/ledger/requests/unstrike.ts'
import { atSecond, aVote, frozenWith, replacing } from './changes.ts'
import { aDraftWith } from './companions.ts'
import * as end from './endings.ts'
import { aDraft, aStrike, cast, closeElection, extend, restart, type TestChain } from './ledger-builders.ts'
import { ALL_TYPES, aLongDecryption, anAnyBallot, answersOf, aShuffle } from './mixing-builders.ts'
import * as tickets from './ticket-builders.ts'

export const RECONCILING: Provisions = { paper: true, release: true, reconcile: true, leastBallots: 2 }

const EVERY_BALLOT: Provisions = { paper: true, release: true, reconcile: true }

const { uuid } = aDraft()

/** Voter n weighs 2^n, so a sum names its voters. Spare 6 fits voter 0. */
function openWeighted(chain: TestChain, provisions: Provisions): void {
  const weights = [1n, 2n, 4n, 8n, 16n, 32n, 1n]
  frozenWith(chain, aDraftWith({ provisions: { ...provisions, spares: 1 } }), [6], weights)
  extend(chain, [], atSecond(10))
}

/** Voter 0 gets a new code. The strikes of voters 0 and 1 are taken back, and voter 1 is struck off again. */
function unstruckAndVoided(chain: TestChain): void {
  openWeighted(chain, EVERY_BALLOT)
  end.castVotes(chain, uuid, 0, 1, 2)
  end.agreeOn(chain, uuid, replacing(0, 6))
  extend(chain, [aVote(chain, uuid, 6, 'No')])
  end.strikeOff(chain, uuid, 6, 1)
  closeElection(chain, uuid)
  restart(chain)
  end.agreeOn(chain, uuid, end.unstriking(0, 1))
  end.strikeOff(chain, uuid, 1)
  extend(chain, [aStrike(chain, uuid, 'registrar 3', [2])])
  end.agreeOn(chain, uuid, end.noOnPaper(1, 2n))
  end.agreeOn(chain, uuid, end.CANCEL, ['registrar 3'])
  end.releaseAndCount(chain, uuid)
  end.agreeOn(chain, uuid, end.noOnPaper(2, 6n))
  end.agreeOn(chain, uuid, end.CANCEL)
}

/** Voter 3 votes twice, and is left alone when voter 1 is struck off. */
function sealedAndAccepted(chain: TestChain): void {
  openWeighted(chain, RECONCILING)
  end.castVotes(chain, uuid, 1, 3)
  extend(chain, [aVote(chain, uuid, 3, 'No')])
  end.strikeOff(chain, uuid, 1)
  closeElection(chain, uuid)
  end.agreeOn(chain, uuid, end.noOnPaper(1, 2n))
  end.releaseAndCount(chain, uuid)
  end.agreeOn(chain, uuid, end.ACCEPT)
}

/** These voters rank, and the strike of voter 0 is taken back. A paper ballot without a strike voids all. */
function ranked(chain: TestChain, voters: readonly number[]): void {
  frozenWith(
    chain,
    aDraftWith(
      { provisions: voters.length > 1 ? EVERY_BALLOT : RECONCILING },
      { questions: ALL_TYPES.slice(2) },
    ),
  )
  extend(chain, [], atSecond(10))
  for (const voter of voters)
    extend(chain, [cast(anAnyBallot(chain, uuid, voter, answersOf(voter).slice(2)))])
  end.strikeOff(chain, uuid, 0)
  end.agreeOn(chain, uuid, end.unstriking(0))
  closeElection(chain, uuid)
  end.agreeOn(chain, uuid, { kind: 'totals', totals: { ballots: 1, counts: [[]] } })
  end.agreeOn(chain, uuid, end.RELEASE)
  extend(chain, [])
  restart(chain)
  for (const publish of [aShuffle, aLongDecryption])
    for (const name of ['validator 1', 'validator 2']) extend(chain, publish(chain, uuid, name))
  end.agreeOn(chain, uuid, end.CANCEL)
}

/** Voters 0 and 1 vote, and 2 and 3 have no credential. All tickets are named; 1 and 2 are taken back. */
function sealedAfterTickets(chain: TestChain): void {
  const { description, companion } = aDraftWith({ provisions: RECONCILING })
  const draft = { ...tickets.TWO_OF_THREE, description, companion }
  tickets.freezeElection(chain, tickets.holdExchange(chain, { voters: 4, without: [2, 3] }), draft)
  tickets.openElection(chain)
  end.castVotes(chain, uuid, ...[0, 1].map(tickets.credentialNumber))
  tickets.nameTickets(chain, [0, 1, 2, 3])
  closeElection(chain, uuid)
  end.agreeOn(chain, uuid, (record) => resolveUnstrikeAct(record, [], [1, 2].map(tickets.ticketOf)))
  restart(chain)
  end.agreeOn(chain, uuid, end.noOnPaper(2))
  end.agreeOn(chain, uuid, end.RELEASE)
  tickets.openTickets(chain)
  end.decryptBy(chain, uuid, ['trustee 1', 'trustee 2'])
}

export interface ReconciledElection {
  readonly name: string
  readonly play: (chain: TestChain) => void
  /** The online result of the one question, counted by hand. Rankings are sorted. */
  readonly result: readonly unknown[]
  /** What a client learns about the ballots that the archive lacks. */
  readonly urn?: Readonly<Partial<Record<'ballots' | 'leftOut' | 'struck' | 'revoked' | 'sealed', number>>>
  readonly isVoided?: true
  readonly hasTickets?: true
}

export const UNSTRUCK: ReconciledElection = {
  name: 'weighted strikes are taken back, and a late list voids the result',
  play: unstruckAndVoided,
  result: [4, 1],
  urn: { ballots: 4, leftOut: 2, struck: 1, revoked: 1 },
  isVoided: true,
}

export const SEALED: ReconciledElection = {
  name: 'a weighted ballot stays sealed, and the declaration accepts that',
  play: sealedAndAccepted,
  result: [0, 0],
  urn: { ballots: 3, leftOut: 1, struck: 1, sealed: 1 },
}

export const RECONCILED: readonly ReconciledElection[] = [
  UNSTRUCK,
  SEALED,
  {
    name: 'a ranking counts again, and the result is voided',
    play: (chain) => ranked(chain, [0, 1]),
    result: [answersOf(0)[2], answersOf(1)[2]].sort(),
    isVoided: true,
  },
  {
    name: 'a ranking stays sealed, and the result is voided',
    play: (chain) => ranked(chain, [0]),
    result: [],
    urn: { ballots: 1, leftOut: 0, struck: 0, sealed: 1 },
    isVoided: true,
  },
  {
    name: 'tickets are taken back, and an opened one leaves a ballot sealed',
    play: sealedAfterTickets,
    result: [0, 0],
    urn: { ballots: 2, leftOut: 1, struck: 1, sealed: 1 },
    hasTickets: true,
  },
]
