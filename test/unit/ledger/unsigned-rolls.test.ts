/** The limits on rolls that a registrar has published, and that wait for signatures. */
import { strict as assert } from 'node:assert'
import { createUuid } from '../../../core/election/setup/election.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { CHUNK_ENTRIES, MAX_ROLL_CHUNKS } from '../../../core/ledger/limits.ts'
import { requireElectionLists, withElection } from '../../../core/ledger/state/state.ts'
import { withStep } from '../../../core/ledger/transactions/steps.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import {
  aChain,
  aDraft,
  aRoll,
  extend,
  keyOf,
  recordOf,
  restart,
  seededRandom,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { splitRoll } from '../../support/ledger/plain-transactions.ts'

type Chunk = ReturnType<typeof splitRoll>[number]

const CHEAT = 'registrar 1'

function drafted(chain: TestChain, seed: string): string {
  const draft = aDraft({ uuid: createUuid(seededRandom(seed)) })
  const body = { kind: 'draft', draft, administrator: keyOf('administrator 1') } as const
  extend(chain, [signed(chain.networkId, body, 'administrator 1')])
  return draft.uuid
}

function chunkBy(chain: TestChain, name: string, chunk: Chunk): Transaction {
  const body = withStep(recordOf(chain, chunk.uuid), { ...chunk, registrar: keyOf(name) })
  return signed(chain.networkId, body, name)
}

function verdictOn({ state }: TestChain, transaction: Transaction): string {
  const checked = checkTransaction(state, transaction, state.head.time + 1)
  return checked.ok ? 'ok' : `${checked.error.code}: ${checked.error.detail}`
}

describe('the unsigned rolls of a registrar', () => {
  it('lose a complete roll with a false hash, so that proposers hash it only once', () => {
    const chain = aChain()
    const uuid = drafted(chain, 'one')
    const chunks = splitRoll(uuid, keyOf(CHEAT), aRoll(CHUNK_ENTRIES + 1), false)
    const [first, last] = chunks.map((chunk) => ({ ...chunk, rollHash: new Uint8Array(32) }))
    extend(chain, [chunkBy(chain, CHEAT, last!)])
    const completing = chunkBy(chain, CHEAT, first!)
    extend(chain, [completing])
    restart(chain)
    assert.deepEqual(recordOf(chain, uuid).rolls, [])
    assert.match(verdictOn(chain, completing), /^wrong-step/)
    for (const chunk of chunks) extend(chain, [chunkBy(chain, CHEAT, chunk)])
    assert.equal(recordOf(chain, uuid).rolls[0]?.received, 2)
  })

  it('have one limit for all elections, which takes no room from other registrars', () => {
    const chain = aChain()
    const [next, ...filled] = ['a', 'b', 'c', 'd', 'e']
      .map((seed) => drafted(chain, seed))
      .map((uuid) => splitRoll(uuid, keyOf(CHEAT), aRoll(1), false)[0]!)
    for (const chunk of filled) extend(chain, [chunkBy(chain, CHEAT, chunk)])
    for (const { uuid } of filled) {
      assert.equal(verdictOn(chain, chunkBy(chain, CHEAT, next!)), 'ok')
      // Stands for a roll of the largest size, which would take minutes to publish.
      const election = requireElectionLists(chain.state, uuid)!
      const roll = election.rolls[0]!
      const chunks = new Map(Array.from({ length: MAX_ROLL_CHUNKS }, (_, i) => [i, roll.chunks.get(0)!]))
      chain.state = withElection(chain.state, { ...election, rolls: [{ ...roll, chunks }] })
    }
    assert.match(verdictOn(chain, chunkBy(chain, CHEAT, next!)), /wait for signatures/)
    assert.equal(verdictOn(chain, chunkBy(chain, 'registrar 2', next!)), 'ok')
  })
})
