/** The stories of budgets, rotations and released copies, which came with protocol version 7. */

import { aBudget } from '../../../support/election/budgets.ts'
import { atSecond, frozenWith } from '../../../support/ledger/changes.ts'
import { aDraftWith, draftBy } from '../../../support/ledger/companions.ts'
import { aCountedBudget } from '../../../support/ledger/counted-budgets.ts'
import * as end from '../../../support/ledger/endings.ts'
import { aChange, aNewTrusteeKey } from '../../../support/ledger/governance-builders.ts'
import * as b from '../../../support/ledger/ledger-builders.ts'
import { AT_LIMIT, aBudgetDraft, aLimitedBallot } from '../../../support/ledger/limited-election.ts'
import { accepting } from '../../../support/ledger/secrecy.ts'
import { changeOffices, open, reach } from './ending-stories.ts'
import type { ChainStory } from './stories.ts'

const { uuid } = b.aDraft()
const COPY = 'Second1Bridge2'

const PLAYS: Readonly<Record<string, ChainStory['play']>> = {
  'a first and a further ballot prove a spending limit': (chain) => {
    b.anOpenElection(chain, { draft: aBudgetDraft() })
    for (const ticks of [AT_LIMIT, [0, 0, 1, 0, 1, 0]])
      b.extend(chain, [b.named(chain.state, aLimitedBallot(chain, uuid, 0, [ticks]).honest())])
    b.closeElection(chain, uuid)
    end.decryptBy(chain, uuid)
  },
  'budgets have points, ranks and Equal Shares': (chain) => {
    const budgets = [
      aBudget({ exclusive: [[0, 1]] }, { kind: 'points', min: 1, max: 4, most: 3 }),
      aBudget({ tooCostly: 'stop', partFunding: 80 }, { kind: 'ranks', min: 1, max: 2, values: [2, 1] }),
      aBudget({ equalShares: { completion: 'add1' } }, { kind: 'approvals', min: 1, max: 5 }),
    ]
    const marks = [
      [3, 0, 1, 0, 0],
      [0, 2, 0, 1, 0],
      [1, 0, 0, 1, 1],
    ]
    aCountedBudget(chain, budgets, [marks, marks])
  },
  'a rotated key finishes its ceremony, and a draft names the new key': (chain) => {
    const officers = b.thresholdTrustees(2, 2)
    changeOffices(chain, ...['trustee 1', 'trustee 2'].map((joining) => aChange('trustee', { joining })))
    const { draft, keys } = b.aPreparation(chain.networkId, b.aDraft(officers), b.aRoll(1))
    b.extend(chain, [draft])
    changeOffices(chain, aNewTrusteeKey('trustee 2', 'trustee 3', true))
    b.extend(chain, keys)
    const trustees = [b.aTrustee('trustee 1'), { name: 'trustee 2', publicKey: b.keyOf('trustee 3') }]
    b.extend(chain, [draftBy(chain, b.aDraft({ ...officers, trustees, uuid: COPY }))])
  },
  'the copy of an election with a strike waits beyond its deadline': (chain) => {
    open(chain, {})
    end.strikeOff(chain, uuid, 0)
    end.agreeOn(chain, uuid, end.CANCEL)
    const times = { opensAt: atSecond(30), closesAt: atSecond(40) }
    const provisions = { release: true, releaseMs: 2000 } as const
    frozenWith(chain, aDraftWith({ provisions, corrects: uuid }, { uuid: COPY, ...times }))
    reach(chain, 30, 40, 43)
    end.releaseAndCount(chain, COPY)
  },
  'a sealed paper ballot is opened': (chain) => {
    open(chain, { paper: true, release: true, leastBallots: 2 })
    end.strikeOff(chain, uuid, 0)
    reach(chain, 20)
    const details = { weight: 0n, invalid: [0n], numbers: [[]] }
    const totals = { ballots: 0, counts: [[0n, 0n]], details, sealed: { ballots: 1, weight: 1n } }
    end.agreeOn(chain, uuid, { kind: 'totals', totals })
    end.releaseAndCount(chain, uuid)
    b.extend(chain, accepting(chain, uuid))
    end.agreeOn(chain, uuid, end.noOnPaper(1))
  },
}

export const CITY_STORIES: readonly ChainStory[] = Object.entries(PLAYS).map(([name, play]) => ({
  name,
  from: 7,
  play,
}))
