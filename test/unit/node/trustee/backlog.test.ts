/** More elections of one administrator close at once than a trustee serves in one pass. */
import { strict as assert } from 'node:assert'
import { createUuid } from '../../../../core/election/setup/election.ts'
import { findDueTrusteeDuty, isStandbyDecryption } from '../../../../node/keys/trustee/duty.ts'
import { createMemoryDecryptionRecords } from '../../../../node/safety/trustee-decryptions.ts'
import { MAX_ACTS_PER_ADMINISTRATOR } from '../../../../node/trustee/limits.ts'
import { seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { aNodeChain, ballotOn, type NodeChain } from '../../../support/node/node-chain.ts'
import { heldBy, trusteeNamed } from '../../../support/trustees/material.ts'
import {
  aDraftOn,
  electionWithCeremonyOn,
  finaliseWaiting,
  passTo,
  recordOn,
  startTrusteeOn,
  waitingOn,
} from '../../../support/trustees/on-chain.ts'

const UUIDS = Array.from({ length: MAX_ACTS_PER_ADMINISTRATOR + 1 }, (_, i) =>
  createUuid(seededRandom(`ward ${i}`)),
)

/** Closes elections that each have one ballot and need one of these trustees. No trustee runs afterwards. */
async function aBacklog(names: readonly string[]): Promise<NodeChain> {
  const on = await aNodeChain()
  const times = { opensAt: on.clock.now() + 600_000, closesAt: on.clock.now() + 1_200_000 }
  for (const uuid of UUIDS)
    await on.extend((await aDraftOn(on, { uuid, ...heldBy(1, names), ...times })).registrars)
  const trustees = names.map((name) => startTrusteeOn(on, name))
  for (let step = 0; step < 4; step++) await finaliseWaiting(on)
  for (const trustee of trustees) await trustee.stop()
  await passTo(on, times.opensAt)
  await on.extend(UUIDS.map((uuid) => ballotOn(on, uuid, 0).transaction))
  await passTo(on, times.closesAt)
  return on
}

function standbyElections(on: NodeChain, name: string): readonly string[] {
  return UUIDS.filter((uuid) => {
    const election = electionWithCeremonyOn(on, uuid)
    return isStandbyDecryption(election, findDueTrusteeDuty(election, trusteeNamed(name).publicKey)!)
  })
}

function assertCounted(on: NodeChain): void {
  for (const uuid of UUIDS) assert.deepEqual(recordOn(on, uuid).result, [[1n, 0n]], uuid)
}

describe('a trustee with a backlog of decryptions', () => {
  it('T20 does its standby duties last, and counts all elections although the other trustee is down', async () => {
    const on = await aBacklog(['A', 'B'])
    const [ofA, ofB] = [standbyElections(on, 'A'), standbyElections(on, 'B')]
    assert.notDeepEqual([...ofB, ...ofA], UUIDS, 'the picks differ from the order of the drafts')
    startTrusteeOn(on, 'A')
    await on.clock.settle()
    assert.deepEqual(
      waitingOn(on).map((one) => 'uuid' in one && one.uuid),
      [...ofB, ...ofA],
    )
    await finaliseWaiting(on)
    assertCounted(on)
  })

  it('first takes the step of a later election that has a deadline', async () => {
    const on = await aBacklog(['A'])
    const uuid = createUuid(seededRandom('motion'))
    const times = { opensAt: on.clock.now() + 600_000, closesAt: on.clock.now() + 1_200_000 }
    await aDraftOn(on, { uuid, ...heldBy(1, ['A']), ...times })
    startTrusteeOn(on, 'A')
    await on.clock.settle()
    assert.deepEqual(
      waitingOn(on).map((one) => 'uuid' in one && one.uuid),
      [uuid, ...UUIDS],
    )
  })

  it('sends no prepared decryption while it may not act, and counts all elections afterwards', async () => {
    const on = await aBacklog(['A'])
    const decryptions = createMemoryDecryptionRecords()
    const record = decryptions.recordDecryption.bind(decryptions)
    let sent: number | undefined
    decryptions.recordDecryption = (one) => {
      if (one.election === UUIDS[2]) {
        trustee.setMayAct(false)
        sent = waitingOn(on).length
      }
      return record(one)
    }
    const trustee = startTrusteeOn(on, 'A', { decryptions })
    await on.clock.settle()
    assert.equal(waitingOn(on).length, sent)
    trustee.setMayAct(true)
    await finaliseWaiting(on)
    assertCounted(on)
  })
})

describe('a trustee with a backlog of key ceremonies', () => {
  it('sends each answer at once, although a later one does not end', async () => {
    const on = await aNodeChain()
    const times = { opensAt: on.clock.now() + 600_000, closesAt: on.clock.now() + 1_200_000 }
    for (const uuid of UUIDS) await aDraftOn(on, { uuid, ...heldBy(1, ['A']), ...times })
    const decryptions = createMemoryDecryptionRecords()
    const record = decryptions.saveCeremonyRecord.bind(decryptions)
    decryptions.saveCeremonyRecord = (file, answers) =>
      answers.election === UUIDS[2] ? new Promise(() => {}) : record(file, answers)
    startTrusteeOn(on, 'A', { decryptions })
    await on.clock.settle()
    assert.equal(waitingOn(on).length, 2)
  })
})
