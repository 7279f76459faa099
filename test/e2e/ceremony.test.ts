/**
 * T23 Processes that are killed by SIGKILL during a key ceremony, and started again at once: a validator's
 * daemon, a trustee that runs alone, and a mandatory one. What comes out is compared with what their seeds
 * determine. `test/simulation/scenarios/ceremony-restarts.test.ts` kills trustees in every step.
 */
import { strict as assert } from 'node:assert'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { asResult } from '../../client/index.ts'
import { fromHex, unwrap } from '../../core/base/index.ts'
import { auditArchive } from '../../core/election/index.ts'
import { allTrustees, networkIdOf } from '../../core/ledger/index.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { type SkipTo, withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { officialRejections } from '../support/processes/official-tool.ts'
import { type NodeProcess, requireBuild, startTrustee, until } from '../support/processes/processes.ts'
import {
  aRoll,
  aTownHere,
  aTrusteeHome,
  DRAFT,
  draft,
  type PreparedTownElection,
  type RunningTown,
  skipToOpening,
  skipToResult,
  untilFrozen,
} from '../support/processes/town.ts'
import { BELENIOS_TOOL } from '../support/programs/belenios-tool.ts'
import { has } from '../support/programs/needs.ts'
import { materialFromSeeds, materialOnChain } from '../support/trustees/material.ts'

const VALIDATORS = 2
/** The registrars work through the other validator. */
const VICTIM = 1

describe('a key ceremony whose daemons are killed', () => {
  before(requireBuild)

  it('T23 completes with all of them', () => withDirectoryAndClock(holdElection))
})

async function holdElection(directory: string, skipTo: SkipTo): Promise<void> {
  const town = await aTownHere(directory, VALIDATORS, [], [VICTIM])
  const notary = await aTrusteeHome(town, 'Notary')
  const court = await aTrusteeHome(town, 'Court')
  const alone = [notary.home, court.home].map(aloneAt)
  const nodes = Array.from({ length: VALIDATORS }, (_, i) => `node-${i + 1}`)
  try {
    // They look once a second, so that each step lasts long enough to be seen.
    await Promise.all(alone.map((one) => one.start()))
    const uuid = await draft(town, {
      ...DRAFT,
      trustees: [...nodes, notary.card],
      trusteeThreshold: 2,
      mandatoryTrustees: [court.card],
      opensAt: '+1h',
      closesAt: '+2h',
    })
    await killInCeremony(town, uuid, alone)
    const prepared = await aRoll(town, uuid, 2)
    await untilFrozen(town, uuid)
    assert.deepEqual((await town.client.election(uuid)).ceremony.faults, [], 'nobody is left out')
    await compareWithSeeds(town, uuid, { Notary: notary.home, Court: court.home })
    await skipToOpening(town, uuid, skipTo)
    await vote(town, prepared)
    await finish(town, uuid, skipTo)
    for (const one of alone) assert.equal(await one.stop(), 0)
  } finally {
    for (const one of alone) await one.kill()
    await town.close()
  }
}

/** A trustee that runs alone, killed and started again. */
interface Alone {
  start(): Promise<void>
  kill(): Promise<void>
  stop(): Promise<number | null | undefined>
}

function aloneAt(home: string): Alone {
  let process: NodeProcess | undefined
  return {
    start: async () => {
      process = await startTrustee(home)
    },
    kill: async () => process?.kill(),
    stop: async () => process?.stop(),
  }
}

/** All key material of the ceremony is that of the seeds, whoever was killed whenever. */
async function compareWithSeeds(
  town: RunningTown,
  uuid: string,
  alone: Readonly<Record<string, string>>,
): Promise<void> {
  const { record, ceremony } = await town.client.election(uuid)
  const names = allTrustees(record.draft).map(({ name }) => name)
  const seeds = new Map<string, Uint8Array>()
  for (const name of names) {
    const home = alone[name] ?? town.homes[Number(name.slice('node-'.length)) - 1] ?? ''
    const seed = fromHex((await readFile(join(home, 'keys', 'trustee.seed'), 'utf8')).trim())
    assert.ok(seed, home)
    seeds.set(name, seed)
  }
  const members = ceremony.members.map(({ place }) => names[place] ?? '')
  const { draft } = record
  const networkId = networkIdOf(new Uint8Array(await readFile(town.genesis)))
  const expected = materialFromSeeds(
    networkId,
    draft,
    ceremony.attempt,
    members,
    (name) => seeds.get(name)!,
    record.administrator,
  )
  assert.deepEqual(materialOnChain(record, ceremony), expected)
}

/** Kills the trustees that run alone and one daemon when the commitments are there, and restarts them. */
async function killInCeremony(town: RunningTown, uuid: string, alone: readonly Alone[]): Promise<void> {
  await until('the trustees have committed themselves', async () => {
    const { step } = (await town.client.election(uuid)).ceremony
    return (step !== 'certificates' && step !== 'commitments') || undefined
  })
  await Promise.all([town.kill(VICTIM), ...alone.map((one) => one.kill())])
  // No deadline passes while the network lacks a quorum.
  await Promise.all(alone.map((one) => one.start()))
  await town.start(VICTIM)
}

async function vote(town: RunningTown, { uuid, credentials }: PreparedTownElection): Promise<void> {
  const casts = credentials.map((credential) =>
    asResult(town.client.vote(uuid, credential, [[1, 0]], MAX_WAIT_MS)),
  )
  for (const cast of await Promise.all(casts)) unwrap(cast)
}

/** The result comes by itself; our audit and the official tool accept the archive. */
async function finish(town: RunningTown, uuid: string, skipTo: SkipTo): Promise<void> {
  const record = await skipToResult(town, uuid, skipTo)
  assert.deepEqual(record.result, [[2n, 0n]])
  const { archive } = await town.client.export(uuid)
  const audit = auditArchive(archive)
  assert.ok(audit.ok, JSON.stringify(audit.checks.filter(({ ok }) => !ok)))
  if (has(BELENIOS_TOOL)) assert.deepEqual(officialRejections(archive, uuid), [])
}
