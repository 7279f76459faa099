/** Offers every act of registrars in every status. The table takes nothing from the ledger's own lists. */
import { strict as assert } from 'node:assert'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { checkTransaction } from '../../../../core/ledger/kinds/check.ts'
import { type ElectionStatus, statusOf } from '../../../../core/ledger/record/status.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { Act } from '../../../../core/ledger/types.ts'
import { aCopy } from '../../../support/client/certified-peers.ts'
import {
  aRequest,
  aSignature,
  atSecond,
  credentialOf,
  RANGE,
  ROLL_SIZE,
  rollIndexesOf,
} from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import * as end from '../../../support/ledger/endings.ts'
import { aChange, changeOffices } from '../../../support/ledger/governance-builders.ts'
import {
  aChainOfVersion,
  aPaperCount,
  aPreparation,
  aRoll,
  aStrike,
  extend,
  recordOf,
  runUntil,
  signed,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'
import * as tickets from '../../../support/ledger/ticket-builders.ts'
import { assertSurvivesRestart, opened, reach, UUID } from './stage.ts'

/** A number is the only protocol version that takes the act. The tallied election has an uncertain ballot. */
const TABLE = `
  act           draft  frozen  open  closed  sorting  decrypting  tallied  declared  cancelled  abandoned  failed
  roll          x      -       -     -       -        -           -        -         -          -          -
  open          -      x       -     -       -        -           -        -         -          -          -
  close         -      -       x     -       -        -           -        -         -          -          -
  move          x      x       x     x       -        -           -        -         -          -          -
  withdraw      x      x       x     x       -        -           -        -         -          -          -
  replace       x      x       x     5       -        -           -        -         -          -          -
  proxy         x      x       x     5       -        -           -        -         -          -          -
  add           x      x       x     5       -        -           -        -         -          -          -
  remove        x      x       x     x       -        -           -        -         -          -          -
  strike        -      x       x     x       -        -           -        -         -          -          -
  ticketStrike  -      x       x     x       -        -           -        -         -          -          -
  unstrike      -      6       6     6       -        -           -        -         -          -          -
  totals        -      -       -     x       x        x           x        -         -          -          -
  release       -      -       -     x       -        -           -        -         -          -          -
  cancel        x      x       x     x       -        -           6        -         -          -          -
  declare       -      -       -     -       -        -           x        -         -          -          -
  succeed       x      x       x     x       x        x           x        -         x          x          x`

type Status = Exclude<ElectionStatus, 'on-hold'>

/** The words with which each status refuses an act. */
const REFUSALS: Readonly<Record<Status, RegExp>> = {
  draft: /lacks its key or its roll/,
  frozen: /has not opened/,
  open: /voting is running/,
  closed: /voting has ended/,
  sorting: /count has begun/,
  decrypting: /count has begun/,
  tallied: /ballots are counted/,
  declared: /can never change/,
  cancelled: /cancelled or abandoned/,
  abandoned: /cancelled or abandoned/,
  failed: /count has failed/,
}

const [voter, spare] = [credentialOf(3), credentialOf(6)]
const totals = (ballots: number): Act => ({ kind: 'totals', totals: { ballots, counts: [[0n, 1n]] } })

const ACTS: Readonly<Record<Exclude<Act['kind'], 'dispose'>, end.RequestedAct>> = {
  roll: { kind: 'roll', step: 1 },
  open: { kind: 'open' },
  close: { kind: 'close' },
  move: { kind: 'move', from: atSecond(60), to: atSecond(200) },
  withdraw: { kind: 'withdraw', question: 0, answer: 0 },
  replace: { kind: 'replace', credential: voter, spare },
  proxy: { kind: 'proxy', credential: voter, spare },
  add: { kind: 'add', spare, person: sha256('Ada') },
  remove: { kind: 'remove', credential: voter },
  strike: { kind: 'strike', voters: [voter], step: 0 },
  ticketStrike: { kind: 'ticketStrike', voters: [tickets.ticketOf(1)], step: 0 },
  unstrike: end.unstriking(4),
  totals: totals(2),
  release: end.RELEASE,
  cancel: end.CANCEL,
  declare: end.declaring(),
  succeed: end.succeeding('registrar', 'registrar 3', 'registrar 4'),
}

interface Stations extends Readonly<Record<Status, TestChain>> {
  /** A draft whose roll has one signature. The roll of `draft` is accepted, but its key is missing. */
  readonly halfSigned: TestChain
}

function stationsOfLife(version: number): Stations {
  const chain = aChainOfVersion(version)
  tickets.holdExchange(chain, { voters: 2 })
  const draft = aDraftWith(
    {
      provisions: {
        closing: { ...RANGE, earliest: atSecond(1) },
        opensByHand: true,
        spares: 1,
        withdrawals: true,
        release: true,
        countMs: 9000,
      },
    },
    { ...tickets.TWO_OF_THREE, opensAt: atSecond(50), closesAt: atSecond(60) },
  )
  const parts = aPreparation(chain.networkId, draft, aRoll(ROLL_SIZE))
  const [first, second] = parts.signatures.map((one, i) => {
    assert.ok(one.kind === 'rollSignature')
    return signed(chain.networkId, { ...one, spares: rollIndexesOf([6]) }, `registrar ${i + 1}`)
  })
  const after = (step: (chain: TestChain) => void, from: TestChain = chain): TestChain => {
    step(from)
    return aCopy(from)
  }
  extend(chain, [parts.draft, ...parts.chunks, first!])
  changeOffices(chain, aChange('registrar', { leaving: 'registrar 3', joining: 'registrar 4' }))
  const halfSigned = aCopy(chain)
  const stations = {
    halfSigned,
    draft: after(() => extend(chain, [second!])),
    abandoned: after((copy) => reach(copy, 50), aCopy(chain)),
    frozen: after(() => {
      extend(chain, parts.keys)
      end.strikeOff(chain, UUID, 4)
    }),
    open: after(() => {
      end.agreeOn(chain, UUID, { kind: 'open' })
      end.castVotes(chain, UUID, 0, 1, 2)
      tickets.nameTickets(chain, [0])
    }),
    closed: after(() => runUntil(chain, atSecond(60))),
    cancelled: after((copy) => end.agreeOn(copy, UUID, end.CANCEL), aCopy(chain)),
    sorting: after(() => {
      end.agreeOn(chain, UUID, end.RELEASE)
      extend(chain, [])
    }),
    failed: after((copy) => runUntil(copy, atSecond(70)), aCopy(chain)),
    decrypting: after(() => tickets.openTickets(chain)),
    tallied: after(() => {
      end.decryptBy(chain, UUID, ['trustee 1', 'trustee 2'])
      end.agreeOn(chain, UUID, totals(3))
    }),
    declared: after(() => end.agreeOn(chain, UUID, end.declaring())),
  }
  for (const status of Object.keys(REFUSALS) as Status[])
    assert.equal(statusOf(recordOf(stations[status], UUID)), status)
  return stations
}

for (const version of [5, 6])
  describe(`an act of registrars in protocol version ${version}`, () => {
    const [headings, ...rows] = TABLE.trim()
      .split('\n')
      .map((line) =>
        line
          .replace(/\d/g, (only) => (Number(only) === version ? 'x' : '-'))
          .trim()
          .split(/ +/),
      )
    const statuses = headings!.slice(1) as Status[]
    let stations: Stations
    before(() => {
      stations = stationsOfLife(version)
    })

    for (const [kind, act] of Object.entries(ACTS))
      it(`of kind ${kind} is possible only in its statuses`, () => {
        const cells = statuses.map((status) => {
          const isRoll = kind === 'roll'
          const chain = aCopy(isRoll && status === 'draft' ? stations.halfSigned : stations[status])
          const signature = end.requestedBy(chain, 'registrar 1', UUID, act, isRoll)
          const checked = checkTransaction(chain.state, signature, chain.state.head.time + 1)
          if (!checked.ok && /before protocol version 6/.test(checked.error.detail)) return '-'
          if (!checked.ok) return REFUSALS[status].test(checked.error.detail) ? '-' : checked.error.detail
          extend(chain, isRoll ? [signature] : [signature, end.requestedBy(chain, 'registrar 2', UUID, act)])
          return 'x'
        })
        assert.deepEqual(
          [kind, ...cells],
          rows.find(([name]) => name === kind),
        )
      })

    it('finds the same election in each status after a restart', async () => {
      for (const chain of Object.values(stations)) await assertSurvivesRestart(aCopy(chain))
    })

    it('finds the election closed from its closing on, even before a block closes it', () => {
      const { open } = stations
      const isTaken = (act: end.RequestedAct, time: number): boolean =>
        checkTransaction(open.state, end.requestedBy(open, 'registrar 1', UUID, act), time).ok
      assert.deepEqual(
        [isTaken(end.RELEASE, atSecond(60) - 1), isTaken(end.RELEASE, atSecond(60))],
        [false, true],
      )
    })
  })

describe('the transactions that requests replace', () => {
  it('are refused by an election of version 5', () => {
    const chain = opened()
    const older = { networkId: chain.networkId, state: aChainOfVersion(4).state }
    const replaced: readonly Transaction[] = [
      aStrike(older, UUID, 'registrar 1', [0]),
      tickets.aTicketStrike(older, 'registrar 1', [0]),
      aPaperCount(older, UUID, 'registrar 1', { ballots: 0, counts: [[0n, 0n]] }),
      aSignature(older, UUID, 1, aRequest({ kind: 'cancel' })),
    ]
    for (const one of replaced)
      assertRefused(chain, one, 'wrong-version', 'check', new RegExp(`in place of ${one.kind}`))
  })
})
