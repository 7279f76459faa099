/**
 * The bytes of requests and endings, pinned like those of `ledger.test.ts`. After an intended change, run
 * this file with `PSEPHOS_WRITE_VECTORS=1` and read the diff.
 */
import { strict as assert } from 'node:assert'
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { toHex } from '../../../core/base/bytes.ts'
import { computeElectionRecordRoot, encodeRecord } from '../../../core/ledger/record/record.ts'
import { requestId } from '../../../core/ledger/record/requests-ssz.ts'
import { releaseFigures, resultFigures } from '../../../core/ledger/requests/figures.ts'
import { encodeStrikeDbKey } from '../../../core/ledger/state/image.ts'
import { encodeNamedTicket } from '../../../core/ledger/state/ticket-book.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { Act } from '../../../core/ledger/types.ts'
import { aCopy } from '../../support/client/certified-peers.ts'
import { atSecond, credentialOf, frozenWith, rollIndexesOf } from '../../support/ledger/changes.ts'
import { aDraftWith, DETAILED_TOTALS, draftBy } from '../../support/ledger/companions.ts'
import * as end from '../../support/ledger/endings.ts'
import { aChange, changeOffices } from '../../support/ledger/governance-builders.ts'
import {
  aChainOfVersion,
  aDraft,
  aStrike,
  extend,
  keyOf,
  recordOf,
  runUntil,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'

const FILE = new URL('../../vectors/ledger/requests.json', import.meta.url)

const { uuid } = aDraft()
const DRAFT = aDraftWith({
  provisions: { paper: true, release: true, releaseMs: 60_000, countMs: 5000, leastBallots: 2 },
})
const TOTALS: Act = { kind: 'totals', totals: { ballots: 1, counts: [[0n, 1n]] } }
const SUCCESSION = end.succeeding('registrar', 'registrar 3', 'registrar 4')
const DECLARATION = end.declaring({ question: 0, order: [1, 0] })

const ACTS: Readonly<Record<string, end.RequestedAct>> = {
  move: { kind: 'move', from: atSecond(20), to: atSecond(200) },
  roll: { kind: 'roll', step: 1 },
  strike: { kind: 'strike', voters: [credentialOf(0)], step: 2 },
  ticketStrike: { kind: 'ticketStrike', voters: [credentialOf(1)], step: 3 },
  totals: TOTALS,
  'totals with details': { kind: 'totals', totals: DETAILED_TOTALS },
  release: end.RELEASE,
  declare: DECLARATION,
  succeed: SUCCESSION,
}

/** Returns one election at three moments, and a draft that was abandoned. */
function chains(): Readonly<Record<'closed' | 'failed' | 'declared' | 'abandoned', TestChain>> {
  const [chain, abandoned] = [aChainOfVersion(5), aChainOfVersion(5)]
  frozenWith(chain, DRAFT)
  changeOffices(chain, aChange('registrar', { leaving: 'registrar 3', joining: 'registrar 4' }))
  end.agreeOn(chain, uuid, SUCCESSION)
  extend(chain, [aStrike(chain, uuid, 'registrar 4', [0])], atSecond(40))
  end.agreeOn(chain, uuid, end.CANCEL, ['registrar 2'])
  end.agreeOn(chain, uuid, TOTALS)
  end.agreeOn(chain, uuid, end.RELEASE)
  const closed = aCopy(chain)
  extend(chain, [])
  const failed = aCopy(chain)
  runUntil(failed, atSecond(50))
  end.decryptBy(chain, uuid)
  end.agreeOn(chain, uuid, DECLARATION)
  extend(abandoned, [draftBy(abandoned, aDraft())])
  extend(abandoned, [], atSecond(10))
  return { closed, failed, declared: chain, abandoned }
}

function each<T, U>(named: Readonly<Record<string, T>>, map: (value: T) => U): Record<string, U> {
  return Object.fromEntries(Object.entries(named).map(([name, value]) => [name, map(value)]))
}

describe('the bytes of requests and endings', () => {
  let all: ReturnType<typeof chains>
  before(() => {
    all = chains()
  })

  it('are those pinned', () => {
    const { closed, declared } = all
    const signatures = {
      ...each(ACTS, (act) => end.requestedBy(declared, 'registrar 1', uuid, act)),
      'retraction in two elections': end.requestedBy(
        declared,
        'registrar 1',
        [uuid, `${uuid}2`],
        end.CANCEL,
        true,
      ),
    }
    const by = [{ registrar: 2, list: keyOf('list') }]
    const waiting = { seats: 4, lapsesAt: atSecond(3600), successions: 1 }
    const vectors = {
      companion: DRAFT.companion,
      transactions: each(signatures, (one) => toHex(encodeTransaction(one))),
      ids: each(ACTS, (act) => toHex(requestId(end.requestOfAct(declared, uuid, act)))),
      records: each(all, (chain) => toHex(encodeRecord(recordOf(chain, uuid)))),
      roots: each(all, (chain) => toHex(computeElectionRecordRoot(recordOf(chain, uuid)))),
      waitingStrike: toHex(closed.image.get(toHex(encodeStrikeDbKey(0, rollIndexesOf([0])[0]!)))![1]),
      waitingTicket: toHex(
        encodeNamedTicket({ ticket: credentialOf(0), exchange: 1, standing: 'named', by, waiting }),
      ),
    }
    if (process.env.PSEPHOS_WRITE_VECTORS === '1')
      writeFileSync(FILE, `${JSON.stringify(vectors, null, 2)}\n`)
    assert.deepEqual(vectors, JSON.parse(readFileSync(FILE, 'utf8')))
  })

  it('give the hashes that docs/specification/requests.md describes', () => {
    const hashOf = (tag: string, hex: string): string =>
      createHash('sha256').update(tag).update(hex, 'hex').digest('hex')
    const record = recordOf(all.declared, uuid)
    const released = hashOf('psephos/release/1', `${toHex(record.board!.hash)}00000001`)
    const revised = { ...record, ending: { ...record.ending!, revision: 1 } }
    assert.equal(toHex(releaseFigures(revised)), released)
    const totals = [
      '23 04000000',
      '01000000 0c000000 20000000',
      '04000000',
      '0000000000000000 0100000000000000',
    ]
    const act = totals.join('').replaceAll(' ', '')
    assert.equal(toHex(resultFigures(revised)), hashOf('psephos/declaration/1', released + act))
    const request = { parts: [{ uuid: 'AB', act: end.CANCEL }], reason: 'C', expiresAt: 7 }
    const encoded = '10000000 1f000000 0700000000000000 04000000 08000000 0a000000 4142 01 43'
    assert.equal(toHex(requestId(request)), hashOf('psephos/request/1', encoded.replaceAll(' ', '')))
  })
})
