/** The stories of protocol version 5: requests, closed elections, declarations and successors. */
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import { closingOf } from '../../../../core/ledger/record/course.ts'
import type { OfficeChange } from '../../../../core/ledger/state/measure.ts'
import type { Act } from '../../../../core/ledger/types.ts'
import { aCeremonyRun } from '../../../support/ledger/ceremony-builders.ts'
import {
  agreed,
  atSecond,
  frozenPoll,
  frozenWith,
  published,
  RANGE,
} from '../../../support/ledger/changes.ts'
import { aDraftWith, draftBy } from '../../../support/ledger/companions.ts'
import * as end from '../../../support/ledger/endings.ts'
import { aChange } from '../../../support/ledger/governance-builders.ts'
import {
  aDraft,
  aPaperCount,
  aStrike,
  closeElection,
  extend,
  keyOf,
  recordOf,
  runUntil,
  type TestChain,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'
import * as tickets from '../../../support/ledger/ticket-builders.ts'
import { type ChainStory, decide } from './stories.ts'

const { uuid } = aDraft()
const DAY_MS = 86_400_000
const paperTotals = (ballots: number) => ({ ballots, counts: [[0n, 1n]] })
const totals = (ballots: number): Act => ({ kind: 'totals', totals: paperTotals(ballots) })

export function reach(chain: TestChain, ...seconds: readonly number[]): void {
  for (const second of seconds) extend(chain, [], atSecond(second))
}

export function open(chain: TestChain, provisions: Provisions): void {
  frozenWith(chain, aDraftWith({ provisions }))
  reach(chain, 10)
}

export function openWithTickets(chain: TestChain, provisions: Provisions): void {
  const { description, companion } = aDraftWith({ provisions })
  const draft = { ...tickets.TWO_OF_THREE, description, companion }
  tickets.freezeElection(chain, tickets.holdExchange(chain, { voters: 3 }), draft)
  tickets.openElection(chain)
  end.castVotes(chain, uuid, ...[0, 1].map(tickets.credentialNumber))
}

export function changeOffices(chain: TestChain, ...changes: readonly OfficeChange[]): void {
  decide(chain, { kind: 'offices', changes, from: chain.state.head.height + 3 })
  extend(chain, [])
}

const PLAYS: Readonly<Record<string, ChainStory['play']>> = {
  'an election with paper is released and declared': (chain) => {
    open(chain, { paper: true, release: true, leastBallots: 2 })
    end.castVotes(chain, uuid, 0, 1, 2)
    reach(chain, 20)
    for (const isRetraction of [false, true])
      extend(chain, [aStrike(chain, uuid, 'registrar 3', [1, 2], isRetraction)])
    extend(chain, [end.requestedBy(chain, 'registrar 1', uuid, end.RELEASE)])
    end.strikeOff(chain, uuid, 0)
    end.agreeOn(chain, uuid, totals(2), ['registrar 1'])
    end.agreeOn(chain, uuid, totals(1))
    end.agreeOn(chain, uuid, end.RELEASE)
    extend(chain, [])
    end.decryptBy(chain, uuid)
    end.agreeOn(chain, uuid, end.declaring({ question: 0, order: [1, 0] }))
  },
  'a request expires, and the deadline cuts off a strike': (chain) => {
    frozenWith(chain, aDraftWith({ provisions: { releaseMs: 6000 } }, { closesAt: atSecond(5 * 86_400) }))
    extend(chain, [
      aStrike(chain, uuid, 'registrar 1', [0]),
      end.requestedBy(chain, 'registrar 1', uuid, end.CANCEL),
    ])
    reach(chain, 4 * 86_400 + 3600)
    extend(chain, [aStrike(chain, uuid, 'registrar 2', [0])])
    closeElection(chain, uuid)
    runUntil(chain, chain.state.head.time + 6000)
  },
  'a cancellation is completed after the closing': (chain) => {
    frozenWith(chain, aDraft())
    extend(chain, [end.requestedBy(chain, 'registrar 1', uuid, end.CANCEL)], atSecond(10))
    reach(chain, 20)
    end.agreeOn(chain, uuid, end.CANCEL, ['registrar 3'])
  },
  'too few ballots are not counted': (chain) => {
    open(chain, { leastBallots: 2, releaseMs: 5000 })
    end.castVotes(chain, uuid, 0)
    reach(chain, 20, 30, 31)
  },
  'opened tickets leave too few ballots': (chain) => {
    openWithTickets(chain, { leastBallots: 2, release: true })
    for (const isRetraction of [false, true])
      extend(chain, [tickets.aTicketStrike(chain, 'registrar 3', [0, 2], isRetraction)])
    closeElection(chain, uuid)
    tickets.nameTickets(chain, [0])
    end.agreeOn(chain, uuid, end.RELEASE)
    tickets.openTickets(chain)
  },
  'a count times out after a stall, and gets a copy': (chain) => {
    open(chain, { countMs: 5000 })
    reach(chain, 20, 60, 61)
    const times = { opensAt: atSecond(70), closesAt: atSecond(80) }
    frozenWith(chain, aDraftWith({ corrects: uuid }, { uuid: 'Second1Bridge2', ...times }))
  },
  'the registrars give up a count': (chain) => {
    open(chain, { paper: false })
    reach(chain, 20)
    runUntil(chain, atSecond(20) + DAY_MS)
    end.agreeOn(chain, uuid, end.CANCEL)
  },
  'a poll waits for a longer electorate and for a copy': (chain) => {
    const drafts = end.electorateDrafts(chain, { closing: RANGE, withdrawals: true })
    const [first, second] = frozenPoll(chain, drafts) as [string, string]
    reach(chain, 10)
    end.agreeOn(chain, second, { kind: 'move', from: atSecond(20), to: atSecond(30) })
    end.strikeOff(chain, second, 0)
    reach(chain, 20)
    end.agreeOn(chain, [first, second], { kind: 'withdraw', question: 0, answer: 0 })
    end.agreeOn(chain, second, end.CANCEL)
    frozenWith(chain, aDraftWith({ corrects: second }, { opensAt: atSecond(30), closesAt: atSecond(40) }))
    reach(chain, 30, 40)
    end.strikeOff(chain, uuid, 0)
    extend(chain, [])
    for (const one of [first, uuid]) end.decryptBy(chain, one)
    end.agreeOn(chain, uuid, totals(1))
    end.agreeOn(chain, [first, uuid], end.declaring())
  },
  'the ballot papers of a series are released together': (chain) => {
    const both = end.paperDrafts(chain, { release: true }).map((draft) => frozenWith(chain, draft))
    reach(chain, 10, 20)
    end.agreeOn(chain, both, end.RELEASE)
    extend(chain, [])
  },
  'a signature under a roll is retracted': (chain) => {
    const signature = published(chain, aDraft())
    extend(chain, [signature(1)])
    extend(chain, [
      end.requestedBy(chain, 'registrar 1', uuid, { kind: 'roll', step: 1 }, true),
      signature(2),
    ])
  },
  'a meeting goes on with a successor, and closing a motion releases it': (chain) => {
    const roster = frozenWith(chain, end.meetingDraft(chain, 0))
    changeOffices(chain, aChange('registrar', { leaving: 'registrar 3', joining: 'registrar 4' }))
    end.agreeOn(chain, roster, end.succeeding('registrar', 'registrar 3', 'registrar 4'))
    const draft = end.meetingDraft(chain, 1, { closing: RANGE, release: true })
    const motion = frozenWith(chain, { ...draft, registrars: draft.registrars.with(2, keyOf('registrar 4')) })
    end.agreeOn(chain, motion, { kind: 'open' }, ['registrar 4', 'registrar 1'])
    reach(chain, 14)
    end.castVotes(chain, motion, 0, 1, 2)
    end.agreeOn(chain, motion, { kind: 'close' })
    extend(chain, [], closingOf(recordOf(chain, motion)))
  },
  'the ceremony of a motion leaves out a silent trustee after one round': (chain) => {
    const officers = { ...thresholdTrustees(3, 2), opensAt: atSecond(600), closesAt: atSecond(900) }
    const drafts = [0, 1].map((number) => end.meetingDraft(chain, number, {}, officers))
    for (const draft of drafts) extend(chain, [draftBy(chain, draft)])
    extend(chain, aCeremonyRun(chain.networkId, drafts[1]!).certificates.slice(1))
    extend(chain, [], chain.state.head.time + 3000)
  },
}

const OLDER_ELECTION: ChainStory = {
  name: 'an election of version 4 keeps its hold and its kinds, and gets a successor',
  from: 5,
  begins: 4,
  play: (chain, newest) => {
    openWithTickets(chain, { closing: { ...RANGE, earliest: atSecond(30) } })
    for (let version = 5; version <= newest; version++) {
      decide(chain, { kind: 'upgrade', version, from: chain.state.head.height + 3 })
      extend(chain, [])
    }
    changeOffices(chain, aChange('registrar', { leaving: 'registrar 3', joining: 'registrar 4' }))
    end.agreeOn(chain, uuid, end.succeeding('registrar', 'registrar 3', 'registrar 4'))
    reach(chain, 100)
    extend(
      chain,
      agreed(chain, uuid, { kind: 'move', from: closingOf(recordOf(chain, uuid)), to: atSecond(105) }),
    )
    tickets.nameTickets(chain, [0])
    extend(chain, [aStrike(chain, uuid, 'registrar 4', [tickets.credentialNumber(1)])])
    closeElection(chain, uuid)
    extend(chain, [aPaperCount(chain, uuid, 'registrar 4', paperTotals(1))])
    extend(chain, agreed(chain, uuid, { kind: 'cancel' }))
  },
}

export const ENDING_STORIES: readonly ChainStory[] = [
  ...Object.entries(PLAYS).map(([name, play]): ChainStory => ({ name, from: 5, play })),
  OLDER_ELECTION,
]
