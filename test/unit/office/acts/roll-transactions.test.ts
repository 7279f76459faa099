import { strict as assert } from 'node:assert'
import { publishRoll } from '../../../../apps/office/acts/roll/roll-transactions.ts'
import { rollOfPeople } from '../../../../apps/office/register/codes/roll.ts'
import { sha256 } from '../../../../core/base/sha256.ts'
import type { RollEntry } from '../../../../core/election/types.ts'
import { flatRoll, hashedRoll, rollEntries } from '../../../../core/election/voters/roll.ts'
import { CHUNK_ENTRIES } from '../../../../core/ledger/limits.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { privateKeyOf } from '../../../support/basics/parties.ts'
import {
  aChain,
  aDraft,
  aPreparation,
  aRoll,
  extend,
  keyOf,
  recordOf,
} from '../../../support/ledger/ledger-builders.ts'

/** Returns entries whose credentials are not points. */
function someEntries(length: number): readonly RollEntry[] {
  return Array.from({ length }, (_, i) => ({ credential: sha256(`${i}`), weight: BigInt(1 + (i % 3)) }))
}

/** Publishes a roll to a peer that makes one chunk final at a time. Returns the indexes and lines in order. */
async function published(chunks: number): Promise<readonly (number | string)[]> {
  const chain = aChain()
  const { uuid } = aDraft()
  extend(chain, [aPreparation(chain.networkId, aDraft(), aRoll(1)).draft])
  const roll = hashedRoll(flatRoll(someEntries(chunks * CHUNK_ENTRIES), true))
  const registrar = { publicKey: keyOf('registrar 1'), privateKey: privateKeyOf('registrar 1') }
  const progress = { registrar: registrar.publicKey, hash: roll.hash, isWeighted: true, chunks, signers: [] }
  const events: (number | string)[] = []
  let received = 0
  const record = (): ElectionRecord => ({
    ...recordOf(chain, uuid),
    rolls: [{ ...progress, received, chunksRoot: new Uint8Array(32) }],
  })
  const client = {
    election: async () => ({ record: recordOf(chain, uuid) }),
    submit: async (all: readonly Transaction[]) => {
      for (const one of all) if (one.kind === 'rollChunk') events.push(one.index)
      return [{ peer: 'node', outcomes: all.map(() => ({ code: 'accepted', detail: '' })) }]
    },
    waitFor: async (_: string, isDone: (record: ElectionRecord) => boolean) => {
      while (!isDone(record())) assert.ok(events.includes(received++), 'waits for a chunk that was not sent')
      return { record: record() }
    },
  }
  const connection = { client, trust: chain } as unknown as Parameters<typeof publishRoll>[0]
  await publishRoll({ ...connection, key: registrar, timeoutS: 1 }, uuid, roll, (line) => events.push(line))
  return events
}

describe('a roll file', () => {
  const upTo = (length: number): readonly number[] => Array.from({ length }, (_, i) => i)
  const final = (chunk: number, count: number): string => `roll: chunk ${chunk} of ${count} is final`

  it('is sent with at most two batches of chunks that are not final', async () => {
    assert.deepEqual(await published(1), [0, final(1, 1)])
    assert.deepEqual(await published(32), [...upTo(32), final(16, 32), final(32, 32)])
    assert.deepEqual(await published(33), [...upTo(32), final(16, 33), 32, final(32, 33), final(33, 33)])
  })

  it('has only the other entries and their weights without its spares', () => {
    const roll = { ...hashedRoll(flatRoll(someEntries(7), true)), spares: [0, 3, 6] }
    const people = rollEntries(roll).filter((_, place) => place % 3 !== 0)
    assert.deepEqual(rollOfPeople(roll), flatRoll(people, true))
  })
})
