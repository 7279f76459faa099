/** A caller that asks a trustee's key holder directly, without the trustee's scheduler. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../../core/base/bytes.ts'
import { refuse, unwrap } from '../../../../core/base/result.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { LocalTrusteeHolder } from '../../../../node/keys/trustee/holder.ts'
import type { TrusteeKeyHolder } from '../../../../node/keys/trustee-port.ts'
import {
  createMemoryDecryptionRecords,
  type DecryptionRecords,
  openDecryptionRecords,
} from '../../../../node/safety/trustee-decryptions.ts'
import { SILENT } from '../../../../node/system/log/logger.ts'
import { createLocalTrusteeBoard, type TrusteeBoard } from '../../../../node/trustee/board.ts'
import { createMemoryFiles } from '../../../../storage/memory-files.ts'
import { seededRandom } from '../../../support/basics/parties.ts'
import type { NodeChain } from '../../../support/node/node-chain.ts'
import { aClosedElection } from '../../../support/trustees/closed.ts'
import { createInlineMixer } from '../../../support/trustees/inline-mixer.ts'
import { seedOf } from '../../../support/trustees/material.ts'

interface Changes {
  readonly minVoters?: number
  readonly decryptions?: DecryptionRecords
  readonly board?: Partial<TrusteeBoard>
}

function aHolder(on: NodeChain, { minVoters, decryptions, board }: Changes = {}): TrusteeKeyHolder {
  return new LocalTrusteeHolder(
    { networkId: on.networkId, seed: seedOf('A'), minVoters },
    {
      clock: on.clock,
      random: seededRandom('A'),
      board: { ...createLocalTrusteeBoard(on), ...board },
      decryptions: decryptions ?? createMemoryDecryptionRecords(),
      mixer: createInlineMixer('A'),
      logger: SILENT,
    },
  )
}

/** Makes every request for every key, until background work has had time to end. Returns all transactions. */
async function askEverything(
  on: NodeChain,
  holder: TrusteeKeyHolder,
  oldKeys: readonly string[] = [],
): Promise<readonly Transaction[]> {
  const duties = await holder.readDuties()
  assert.equal(duties.length, 1, 'the decryption is due')

  const given: Transaction[] = []
  for (let round = 0; round < 4; round++)
    for (const key of [...duties.map(({ key }) => key), ...oldKeys])
      for (const request of ['takeCeremonyStep', 'shuffleOrDecrypt', 'openTickets'] as const) {
        const answer = await holder[request](key)
        if (answer?.ok) given.push(answer.value)
        await on.clock.settle()
      }
  return given
}

for (const isRanked of [false, true])
  describe(`T22 a key holder that is asked directly for ${isRanked ? 'shuffled ballots' : 'a tally'}`, () => {
    const kind = isRanked ? 'mixingPart' : 'partialDecryption'

    it('answers only the request that fits the duty, and has the record on disk by then', async () => {
      const { on, view } = await aClosedElection(isRanked)
      const decryptions = createMemoryDecryptionRecords()
      const holder = aHolder(on, { decryptions })
      assert.equal((await askEverything(on, holder))[0]?.kind, kind)
      const [network, trustee] = [toHex(on.networkId), toHex(holder.publicKey)]
      const subject = { network, trustee, election: view.record.draft.uuid, kind: 'tally' } as const
      assert.equal((await decryptions.loadDecryption(subject))?.voters, 1)

      const duties = await holder.readDuties()
      const { key } = duties[0]!
      assert.deepEqual(structuredClone(duties), duties)
      assert.equal(unwrap((await holder.shuffleOrDecrypt(key))!).kind, kind)
      const others = [holder.takeCeremonyStep(key), holder.openTickets(key), holder.shuffleOrDecrypt('other')]
      assert.deepEqual(await Promise.all(others), [undefined, undefined, undefined])
      await holder.stop()
      assert.equal(await holder.shuffleOrDecrypt(key), undefined)
    })

    it('gives no second, different decryption, also after a restart', async () => {
      const { on, view } = await aClosedElection(isRanked)
      const second = await aClosedElection(isRanked, [0, 1])
      let shown = { on, view }
      const board: Partial<TrusteeBoard> = {
        elections: async () => [shown.view],
        decrypting: () => [],
        checkTally: (...rest) => createLocalTrusteeBoard(shown.on).checkTally(...rest),
      }
      const decryptions = createMemoryDecryptionRecords()
      const holder = aHolder(on, { board, decryptions })
      assert.equal((await askEverything(on, holder))[0]?.kind, kind)
      const oldKeys = (await holder.readDuties()).map(({ key }) => key)

      shown = second
      assert.deepEqual(await askEverything(on, holder, oldKeys), [])
      assert.deepEqual(await askEverything(on, aHolder(on, { board, decryptions })), [])
      const withoutRecord = await askEverything(on, aHolder(on, { board }))
      assert.equal(withoutRecord[0]?.kind, kind, 'only the record forbids the second tally')
    })

    it('gives nothing that a guard refuses', async () => {
      const { on } = await aClosedElection(isRanked)
      const restored = createMemoryDecryptionRecords()
      await restored.markRestored(on.clock.now())
      const files = createMemoryFiles()
      const fullDisk = openDecryptionRecords('home', {
        ...files,
        replace: (path, bytes) =>
          path.endsWith('decrypted.json') ? Promise.reject(new Error('ENOSPC')) : files.replace(path, bytes),
      })
      const cases: Record<string, Changes> = {
        'few voters': { minVoters: 10 },
        'a wrong tally': { board: { checkTally: async () => refuse('wrong-tally', 'other ballots') } },
        'a restored home': { decryptions: restored },
        'a record that cannot be written': { decryptions: fullDisk },
      }
      for (const [name, changes] of Object.entries(cases))
        assert.deepEqual(await askEverything(on, aHolder(on, changes)), [], name)
    })
  })
