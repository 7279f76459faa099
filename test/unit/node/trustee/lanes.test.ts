/** A trustee's work for one administrator does not hold up the elections of another. */

import { strict as assert } from 'node:assert'
import type { Client } from '../../../../client/connection/client.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { createUuid } from '../../../../core/election/setup/election.ts'
import { base58Digits } from '../../../../core/election/voters/base58.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { MixnetPublications } from '../../../../node/keys/trustee/publications.ts'
import { MAX_TRUSTEE_LANES } from '../../../../node/safety/limits.ts'
import { TallyChecks } from '../../../../node/safety/tally-checks.ts'
import {
  createMemoryDecryptionRecords,
  type RecordedDecryption,
} from '../../../../node/safety/trustee-decryptions.ts'
import { JobLanes } from '../../../../node/system/job-lanes.ts'
import { SILENT } from '../../../../node/system/log/logger.ts'
import { TRUSTEE_READ_WAIT_MS } from '../../../../node/trustee/limits.ts'
import { createClientBoard } from '../../../../node/trustee/standalone/client-board.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'
import {
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  keyOf,
  seededRandom,
} from '../../../support/ledger/ledger-builders.ts'
import { draftBy } from '../../../support/ledger/offices.ts'
import { aNodeChain, type NodeChain } from '../../../support/node/node-chain.ts'
import { heldBy, trusteeNamed } from '../../../support/trustees/material.ts'
import {
  aDraftOn,
  electionWithCeremonyOn,
  finaliseWaiting,
  passTo,
  startTrusteeOn,
  waitingOn,
} from '../../../support/trustees/on-chain.ts'
import { responsesTo } from '../../../support/trustees/shown.ts'

const [HONEST, HOSTILE] = ['administrator 1', 'administrator 2']
const never = (): Promise<never> => new Promise(() => {})
const aChainOfTwo = () => aNodeChain({ genesis: aGenesis({ administrators: 2 }) })

async function drafted(on: NodeChain, by: string, name = by): Promise<ElectionDraft> {
  const now = on.clock.now()
  const uuid = createUuid(seededRandom(name))
  const draft = aDraft({ uuid, ...heldBy(1, ['A']), opensAt: now + 600_000, closesAt: now + 1_200_000 })
  await on.extend([draftBy(on, draft, by)])
  await on.clock.settle()
  return draft
}

describe('the lanes of administrators: a trustee that one administrator keeps busy', () => {
  it("answers in another administrator's ceremony while a download does not end", async () => {
    const on = await aChainOfTwo()
    let downloads = 0
    const transaction = (): Promise<never> => {
      downloads++
      return never()
    }
    startTrusteeOn(on, 'A', { adversary: ({ board }) => ({ ...board, transaction }) })
    for (const name of ['one', 'two']) await drafted(on, HOSTILE, name)
    for (let step = 0; step < 3; step++) await finaliseWaiting(on)
    const { uuid } = await drafted(on, HONEST)
    assert.equal(downloads, 1)
    assert.deepEqual(
      waitingOn(on).map((one) => [one.kind, 'uuid' in one && one.uuid]),
      [['ceremonyCertificate', uuid]],
    )
  })

  it("checks another administrator's tally while a recount does not end", async () => {
    const on = await aChainOfTwo()
    const drafts = [await drafted(on, HOSTILE), await drafted(on, HOSTILE, 'two'), await drafted(on, HONEST)]
    const begun: string[] = []
    const checks = new TallyChecks(on.networkId, {
      clock: on.clock,
      logger: SILENT,
      onChange: () => {},
      logOnce: () => {},
      board: {
        checkTally: ({ record }) => {
          begun.push(record.draft.uuid)
          return never()
        },
      },
    })
    for (const { uuid } of drafts) checks.pollVerifiedCiphertexts(electionWithCeremonyOn(on, uuid))
    await on.clock.settle()
    assert.deepEqual(begun, [drafts[0]!.uuid, drafts[2]!.uuid])
  })

  it('shuffles for another administrator while a shuffle does not end', async () => {
    const clock = createManualClock(0)
    const made = new MixnetPublications(keyOf('trustee'), {
      clock,
      mixer: async ({ election }) => (election === HOSTILE ? never() : new Uint8Array(1)),
      onChange: () => {},
    })
    for (const by of [HOSTILE, HONEST])
      made.startJob(by, { uuid: by, administrator: by }, { kind: 'shuffle', election: by, rows: [] }, SILENT)
    await clock.settle()
    assert.equal(made.findNextPart(HONEST, undefined)?.index, 0)
  })

  it("reads another administrator's election, without a validator, while a read does not end", async () => {
    const on = await aChainOfTwo()
    const elections = [await drafted(on, HOSTILE), await drafted(on, HONEST)].map(({ uuid }) => ({
      uuid,
      phase: 'draft',
    }))
    const administrators = [HOSTILE, HONEST].map((by) => toHex(keyOf(by)))
    const asked: string[] = []
    const client = {
      elections: async () => ({ elections, administrators, total: 2 }),
      election: async (uuid: string) => {
        asked.push(uuid)
        return uuid === elections[0]!.uuid ? never() : { ...electionWithCeremonyOn(on, uuid), height: 1 }
      },
    } as unknown as Client
    const dependencies = { client, clock: on.clock, checkTally: never, onPeers: () => {} }
    const board = createClientBoard(trusteeNamed('A').publicKey, dependencies)
    const [hostile, honest] = elections.map(({ uuid }) => uuid)
    const shown: string[] = []
    for (const waitMs of [TRUSTEE_READ_WAIT_MS, 0]) {
      void board.elections().then((all) => shown.push(...all.map(({ record }) => record.draft.uuid)))
      await on.clock.advance(waitMs)
    }
    assert.deepEqual(shown, [honest, honest])
    assert.deepEqual(asked, [hostile, honest, honest])
  })

  it('lets administrators take turns if too many have work, also after a failure', async () => {
    const [lanes, clock] = [new JobLanes(MAX_TRUSTEE_LANES), createManualClock(0)]
    const begun: string[] = []
    for (let i = 1; i < MAX_TRUSTEE_LANES; i++) void lanes.run(`endless ${i}`, never)
    const work = (by: string) => async () => {
      begun.push(by)
      await clock.pause()
      throw new Error('failed')
    }
    await Promise.allSettled([HOSTILE, HOSTILE, HOSTILE, HONEST].map((by) => lanes.run(by, work(by))))
    assert.deepEqual(begun, [HOSTILE, HONEST, HOSTILE, HOSTILE])
  })

  it('records both decryptions if elections of two administrators close at once', async () => {
    const on = await aChainOfTwo()
    const decryptions = createMemoryDecryptionRecords()
    const record = decryptions.recordDecryption.bind(decryptions)
    const recorded: RecordedDecryption[] = []
    decryptions.recordDecryption = (decryption) => {
      recorded.push(decryption)
      return record(decryption)
    }
    startTrusteeOn(on, 'A', { decryptions })
    const drafts = [await drafted(on, HOSTILE), await drafted(on, HONEST)]
    for (const draft of drafts) {
      const { chunks, signatures } = aPreparation(on.networkId, draft, aRoll(2))
      await on.extend([...chunks, ...signatures])
    }
    for (let step = 0; step < 4; step++) await finaliseWaiting(on)
    await passTo(on, drafts[1]!.opensAt)
    await passTo(on, drafts[1]!.closesAt)
    assert.equal(recorded.length, 2)
    assert.deepEqual(await Promise.all(recorded.map((entry) => decryptions.loadDecryption(entry))), recorded)
  })

  for (const isExecuted of [true, false])
    it(`reads its duties only a few times if many elections close, ${isExecuted ? 'in' : 'outside'} a daemon`, async () => {
      const on = await aChainOfTwo()
      const preparing = startTrusteeOn(on, 'A')
      const times = { opensAt: on.clock.now() + 600_000, closesAt: on.clock.now() + 1_200_000 }
      const uuids = Array.from({ length: 12 }, (_, i) => createUuid(seededRandom(`ward ${i}`)))
      for (const uuid of uuids)
        await on.extend((await aDraftOn(on, { uuid, ...heldBy(1, ['A']), ...times })).registrars)
      for (let step = 0; step < 4; step++) await finaliseWaiting(on)
      await preparing.stop()
      await passTo(on, times.opensAt)
      await passTo(on, times.closesAt)
      let reads = 0
      startTrusteeOn(on, 'A', {
        adversary: ({ board }) => ({
          ...board,
          isExecuted: () => isExecuted,
          elections: () => {
            reads++
            return board.elections()
          },
        }),
      })
      await on.clock.settle()
      assert.equal(waitingOn(on).length, uuids.length)
      assert.ok(reads <= 3, `${reads} reads`)
    })

  it('answers under one draft only, if a quorum shows an election under two administrators at once', async () => {
    const on = await aChainOfTwo()
    const real = electionWithCeremonyOn(on, (await drafted(on, HONEST)).uuid)
    const draft = { ...real.record.draft, name: 'Another' }
    const twin = { ...real, record: { ...real.record, draft, administrator: keyOf(HOSTILE) } }
    const decryptions = createMemoryDecryptionRecords()
    const read = decryptions.loadCeremonyRecord.bind(decryptions)
    decryptions.loadCeremonyRecord = async (file, of) => {
      const known = await read(file, of)
      for (let turn = 0; turn < 5; turn++) await on.clock.pause()
      return known
    }
    const board = { elections: async () => [real, twin] }
    assert.equal((await responsesTo(on, 'A', [real], { board, decryptions })).length, 1)
  })
})

describe('the order of work: a trustee without a validator', () => {
  it("answers one administrator's draft before the many earlier drafts of another", async () => {
    const on = await aNodeChain()
    const { draft } = await aDraftOn(on, heldBy(0, [], ['A']))
    const { record, ceremony } = electionWithCeremonyOn(on, draft.uuid)
    const flood = Array.from({ length: 40 }, (_, i) => ({
      record: {
        ...record,
        administrator: keyOf('other'),
        draft: { ...draft, uuid: base58Digits(BigInt(i), 14) },
      },
      ceremony,
    }))
    const elections = async () => [...flood, { record, ceremony }]
    const sent = await responsesTo(on, 'A', [{ record, ceremony }], { board: { elections } })
    assert.equal(sent.length, 41)
    assert.equal(
      sent.findIndex((one) => 'uuid' in one && one.uuid === draft.uuid),
      1,
    )
  })
})
