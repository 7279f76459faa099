/** The stories of protocol versions 6 and 7: reconciled paper, the ways out of dead ends, and disclosures. */
import { exchangeQuestion, exchangeUuid } from '../../../../core/election/exchange/exchange.ts'
import { atSecond, credentialOf, frozenPoll, frozenWith } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import * as end from '../../../support/ledger/endings.ts'
import { aChange } from '../../../support/ledger/governance-builders.ts'
import {
  aDraft,
  aStrike,
  extend,
  runUntil,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'
import { RECONCILED, RECONCILING } from '../../../support/ledger/reconciled.ts'
import { DISCLOSED } from '../../../support/ledger/secrecy.ts'
import * as tickets from '../../../support/ledger/ticket-builders.ts'
import { changeOffices, open, openWithTickets, reach } from './ending-stories.ts'
import { type ChainStory, decide } from './stories.ts'

const { uuid } = aDraft()

const PLAYS: Readonly<Record<string, ChainStory['play']>> = {
  'a poll waits beyond its deadline, is voided, and gets a copy with other trustees': (chain) => {
    const both = frozenPoll(chain, end.electorateDrafts(chain, { ...RECONCILING, releaseMs: 2000 }))
    reach(chain, 10)
    end.castVotes(chain, both[0]!, 0)
    reach(chain, 20, 23)
    for (const one of both) end.agreeOn(chain, one, end.noOnPaper(0))
    end.releaseAndCount(chain, ...both)
    end.agreeOn(chain, both, end.CANCEL)
    const copy = { ...thresholdTrustees(2, 2), opensAt: atSecond(70), closesAt: atSecond(80) }
    frozenWith(chain, aDraftWith({ corrects: both[0]! }, copy))
  },
  'a reversal drops an overlapping one, and a voter is removed without spares': (chain) => {
    open(chain, { release: true })
    end.strikeOff(chain, uuid, 0, 1, 2)
    for (const voters of [[0, 1], [2]]) end.agreeOn(chain, uuid, end.unstriking(...voters), ['registrar 1'])
    end.agreeOn(chain, uuid, end.unstriking(0))
    end.agreeOn(chain, uuid, end.unstriking(2), ['registrar 2'])
    end.castVotes(chain, uuid, 0, 2)
    reach(chain, 20)
    end.agreeOn(chain, uuid, { kind: 'remove', credential: credentialOf(0) })
  },
  'a count times out while tickets wait': (chain) => {
    openWithTickets(chain, { countMs: 2000 })
    tickets.nameTickets(chain, [0])
    runUntil(chain, chain.state.head.time + 60_000)
  },
  'the network stands still over the closing of an exchange': (chain) => {
    const question = exchangeQuestion({ election: uuid, weight: 1n, group: 0, groups: 1, isReserve: false })
    frozenWith(chain, aDraft({ uuid: exchangeUuid(uuid, 0), questions: [question] }))
    reach(chain, 10, 60)
  },
  'the administrator, and then one remaining registrar, seat successors': (chain) => {
    frozenWith(chain, aDraft())
    const seats = [1, 2, 3].map((n) => ({ leaving: `registrar ${n}`, joining: `registrar ${n + 3}` }))
    changeOffices(chain, ...seats.map((seat) => aChange('registrar', seat)))
    end.agreeOn(chain, uuid, end.succeeding('registrar', 'registrar 1', 'registrar 4'), ['administrator 1'])
    end.agreeOn(chain, uuid, end.succeeding('registrar', 'registrar 2', 'registrar 5'), ['registrar 4'])
    extend(chain, [aStrike(chain, uuid, 'registrar 5', [0])])
  },
  'an urgent removal overtakes a distant one': (chain) => {
    const removal = aChange('registrar', { leaving: 'registrar 3' })
    decide(chain, { kind: 'offices', changes: [removal], from: 1000 })
    changeOffices(chain, removal)
  },
}

const OLDER_ELECTION: ChainStory = {
  name: 'a closed election of version 5 keeps its revisions, and fails below its minimum',
  from: 6,
  until: 6,
  isUpgraded: true,
  play: (chain) => {
    open(chain, { paper: true, release: true, releaseMs: 3000, leastBallots: 2 })
    end.castVotes(chain, uuid, 0, 1)
    reach(chain, 20)
    decide(chain, { kind: 'upgrade', version: 6, from: chain.state.head.height + 3 })
    extend(chain, [])
    end.strikeOff(chain, uuid, 0)
    reach(chain, 23)
  },
}

const ROOTS_OF_VOTERS: ChainStory = {
  name: 'an open election and its tallied exchange get the roots of their voters',
  from: 7,
  until: 7,
  isUpgraded: true,
  play: (chain) => {
    openWithTickets(chain, {})
    decide(chain, { kind: 'upgrade', version: 7, from: chain.state.head.height + 3 })
    extend(chain, [])
    extend(chain, [])
    end.castVotes(chain, uuid, tickets.credentialNumber(2))
  },
}

export const RECONCILING_STORIES: readonly ChainStory[] = [
  ...RECONCILED.map(({ name, play }): ChainStory => ({ name, from: 6, play })),
  ...DISCLOSED.map(({ name, play }): ChainStory => ({ name, from: 7, play })),
  ...Object.entries(PLAYS).map(([name, play]): ChainStory => ({ name, from: 6, play })),
  OLDER_ELECTION,
  ROOTS_OF_VOTERS,
]
