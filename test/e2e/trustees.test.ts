/**
 * Trustees that are processes of their own, without validators, and die: an election needs a threshold of
 * them, and its mandatory one. `test/simulation/scenarios/ceremony-restarts.test.ts` kills trustees in every
 * step of the ceremony.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { asResult } from '../../client/error.ts'
import { openLightStore } from '../../client/light/trusted-store.ts'
import { unwrap } from '../../core/base/result.ts'
import { auditArchive } from '../../core/election/audit/audit.ts'
import { allTrustees } from '../../core/ledger/record/trustees.ts'
import { readHome } from '../../node/home/home.ts'
import { loadHomeWithKeys } from '../../node/keys/files/home-keys.ts'
import { deriveMonthKey, timeToMonthNumber } from '../../node/keys/trustee-months.ts'
import { openLevelDatabase } from '../../storage/level-database.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { officialRejections } from '../support/processes/official-tool.ts'
import {
  expectFailure,
  HERE,
  MAIN,
  type NodeProcess,
  psephos,
  psephosJson,
  requireBuild,
  startNode,
  startTrustee,
  until,
  untilPrinted,
} from '../support/processes/processes.ts'
import {
  aRoll,
  aTownHere,
  aTrusteeHome,
  DRAFT,
  draft,
  type PreparedTownElection,
  type RunningTown,
  skipToClosing,
  skipToOpening,
  statusOf,
  type TrusteeHome,
  untilFrozen,
} from '../support/processes/town.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'
import { materialFromSeeds, materialOnChain } from '../support/trustees/material.ts'

const NAMES = ['City', 'Bar', 'Paper', 'Notary'] as const
const PASSPHRASE = 'a passphrase for the paper'
type Name = (typeof NAMES)[number]

/** The place of the validator that is a mandatory trustee. The registrars work through the other one. */
const MANDATORY = 1

/** What `election show --json` says about trustees. */
interface Shown {
  readonly phase: string
  readonly ceremony: { readonly attempt: number; readonly step: string; readonly faults: readonly object[] }
  readonly trustees: readonly {
    readonly name: string
    readonly role: string
    readonly owner: number
    readonly awaited: boolean
    readonly hasDecrypted: boolean
  }[]
  readonly trusteeThreshold: number
  readonly missing: readonly string[]
  readonly waiting: string
}

/** The trustees of a test that run. */
interface Trustees {
  readonly homes: Readonly<Record<Name, TrusteeHome>>
  readonly running: Map<Name, NodeProcess>
  start(name: Name, program: string): Promise<void>
}

describe('an election whose trustees die', () => {
  before(function () {
    requireBuild()
    requireBeleniosTool(this)
  })

  it('T20 T23 gets its key, names the missing trustees, and is tallied when one of two returns', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const town = await aTownHere(directory, 2, [], [MANDATORY])
      const trustees = await startAll(town)
      try {
        await refuseTwice(trustees.homes.City)
        const election = await makeKey(town, trustees)
        const { uuid } = election
        await skipToOpening(town, uuid, skipTo)
        await vote(town, election)
        await kill(trustees, 'Paper')
        await skipToClosing(town, uuid, skipTo)
        await waitForThreshold(town, trustees, uuid)
        await trustees.start('Paper', HERE)
        await tally(town, uuid)
        const codes = await Promise.all([...trustees.running.values()].map((one) => one.stop()))
        trustees.running.clear()
        assert.deepEqual(codes, [0, 0, 0], 'trustees stop in order')
        await checkHome(town, trustees.homes.City, uuid)
      } finally {
        for (const one of trustees.running.values()) await one.kill()
        await town.close()
      }
    }))
})

/** Makes and starts all of them; one has its keys encrypted. */
async function startAll(town: RunningTown): Promise<Trustees> {
  const file = join(town.directory, 'passphrase.txt')
  writeFileSync(file, `${PASSPHRASE}\n`)
  const options: Readonly<Record<string, readonly string[]>> = { Paper: ['--passphrase-file', file] }
  const made = await Promise.all(
    NAMES.map(async (name) => [name, await aTrusteeHome(town, name, options[name])] as const),
  )
  const homes = Object.fromEntries(made) as Trustees['homes']
  const running = new Map<Name, NodeProcess>()
  const start = async (name: Name, program: string): Promise<void> => {
    running.set(name, await startTrustee(homes[name].home, options[name], program))
  }
  // Only this trustee returns after it is killed.
  await Promise.all(NAMES.map((name) => start(name, name === 'Paper' ? MAIN : HERE)))
  return { homes, running, start }
}

/** A trustee's home has the newest head that it has verified, and which tally it has decrypted. */
async function checkHome({ client }: RunningTown, { home }: TrusteeHome, uuid: string): Promise<void> {
  const { genesis, networkId } = await readHome(home)
  const database = await openLevelDatabase(join(home, 'data', 'light'))
  const store = unwrap(await openLightStore({ genesis, networkId }, database))
  assert.ok(store.newest().height > 0, 'a restart goes on from there')
  await database.close()
  const { decryptions } = JSON.parse(readFileSync(join(home, 'trustee', 'decrypted.json'), 'utf8'))
  const { record } = await client.election(uuid)
  assert.deepEqual(
    decryptions.map((one: { readonly election: string; readonly voters: number }) => [
      one.election,
      one.voters,
    ]),
    [[uuid, record.voted]],
  )
}

async function kill({ running }: Trustees, name: Name): Promise<void> {
  await running.get(name)?.kill()
  running.delete(name)
}

/** A home has one process: neither a second trustee nor a daemon may run in it. */
async function refuseTwice({ home }: TrusteeHome): Promise<void> {
  const here = { program: HERE }
  await expectFailure(['trustee', 'run', '--home', home], 'home-in-use', /in use by another process/, here)
  await expectFailure(['start', '--home', home, '--log-level', 'silent'], 'home-in-use', /in use/, here)
}

/** Four trustees and a mandatory validator make a key; one share is lost for good as soon as it is there. */
async function makeKey(town: RunningTown, trustees: Trustees): Promise<PreparedTownElection> {
  const uuid = await draft(town, {
    ...DRAFT,
    mandatoryTrustees: ['node-2'],
    trustees: NAMES.map((name) => trustees.homes[name].card),
    opensAt: '+1h',
    closesAt: '+2h',
  })
  await killInCeremony(town, trustees, uuid)
  const prepared = await aRoll(town, uuid, 2)
  await untilFrozen(town, uuid)
  assert.deepEqual((await town.client.election(uuid)).ceremony.faults, [], 'nobody is left out')
  await compareWithSeeds(town, trustees, uuid)
  await kill(trustees, 'Notary')
  return prepared
}

/** Kills a trustee that runs alone and the mandatory one when the commitments are there, and restarts them. */
async function killInCeremony(town: RunningTown, trustees: Trustees, uuid: string): Promise<void> {
  await until('the trustees have committed themselves', async () => {
    const { step } = (await town.client.election(uuid)).ceremony
    return (step !== 'certificates' && step !== 'commitments') || undefined
  })
  await Promise.all([town.kill(MANDATORY), kill(trustees, 'Paper')])
  // No deadline passes while the network lacks a quorum.
  await trustees.start('Paper', MAIN)
  town.nodes.set(MANDATORY, await startNode(town.homes[MANDATORY]!, [], HERE))
}

/** Checks that all key material of the ceremony comes from the month keys, also after trustees were killed. */
async function compareWithSeeds(town: RunningTown, { homes }: Trustees, uuid: string): Promise<void> {
  const { record, ceremony } = await town.client.election(uuid)
  const names = allTrustees(record.draft).map(({ name }) => name)
  const seeds = new Map<string, Uint8Array>()
  for (const name of names) {
    const home = name in homes ? homes[name as Name].home : town.homes[MANDATORY]!
    const { trusteeMonths } = (await loadHomeWithKeys(home, async () => PASSPHRASE)).keys
    seeds.set(name, deriveMonthKey(trusteeMonths!, timeToMonthNumber(record.draft.closesAt))!)
  }
  const members = ceremony.members.map(({ place }) => names[place] ?? '')
  const { draft } = record
  const networkId = town.trust.networkId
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

async function vote(town: RunningTown, { uuid, credentials }: PreparedTownElection): Promise<void> {
  const casts = credentials.map((credential) =>
    asResult(town.client.vote(uuid, credential, [[1, 0]], MAX_WAIT_MS)),
  )
  for (const cast of await Promise.all(casts)) unwrap(cast)
}

/**
 * Two of three partial decryptions and the mandatory one are there: the election waits, and everybody can see
 * for whom.
 */
async function waitForThreshold(town: RunningTown, { homes }: Trustees, uuid: string): Promise<void> {
  const home = town.homes[0] ?? ''
  await town.client.waitFor(uuid, ({ decryptions }) => decryptions.length === 3, MAX_WAIT_MS)
  const shown = await psephosJson<Shown>(['election', 'show', uuid, '--home', home])
  assert.equal(shown.phase, 'decrypting')
  assert.deepEqual([shown.ceremony.attempt, shown.ceremony.step, shown.trusteeThreshold], [1, 'done', 3])
  assert.deepEqual(shown.missing, ['Paper', 'Notary'])
  assert.equal(shown.waiting, 'waits for 1 more partial decryption of: Paper, Notary')
  assert.deepEqual(
    shown.trustees.map(({ name, role, owner, awaited, hasDecrypted }) => [
      name,
      role,
      owner,
      awaited,
      hasDecrypted,
    ]),
    [
      ['node-2', 'mandatory', 1, false, true],
      ['City', 'member', 2, false, true],
      ['Bar', 'member', 3, false, true],
      ['Paper', 'member', 4, true, false],
      ['Notary', 'member', 5, true, false],
    ],
  )
  const text = (await psephos(['election', 'show', uuid, '--home', home])).stdout
  assert.match(text, /^waiting +waits for 1 more partial decryption of: Paper, Notary$/m)
  assert.match(text, /^ *outside trustee “Notary” +member 4 of the ceremony +partial decryption awaited$/m)
  const status = await until('a node waits for nothing else', async () => {
    const now = await statusOf(home)
    return now.waiting === `election ${uuid}: ${shown.waiting}` ? now : undefined
  })
  assert.deepEqual(
    status.waitingElections.map((one) => [one.uuid, one.phase, one.missing]),
    [[uuid, 'decrypting', ['Paper', 'Notary']]],
  )
  const said = /^It waits: Election .* of: Paper, Notary.*cannot see whether Paper and Notary take part\./ms
  // A trustee asks the network.
  await untilPrinted(['status', '--home', homes.City.home], said)
  await expectFailure(['election', 'result', uuid, '--home', home], 'not-tallied', /of: Paper, Notary/)
  const later = await town.client.election(uuid)
  assert.equal(later.record.decryptions.length, 3, 'and nothing goes on without them')
}

/** The result comes by itself; our audit and the official tool accept the archive. */
async function tally(town: RunningTown, uuid: string): Promise<void> {
  const isTallied = ({ phase }: { readonly phase: string }): boolean => phase === 'tallied'
  const { record } = await town.client.waitFor(uuid, isTallied, MAX_WAIT_MS)
  assert.deepEqual(record.result, [[2n, 0n]])
  const { archive } = await town.client.export(uuid)
  const audit = auditArchive(archive)
  assert.ok(audit.ok, JSON.stringify(audit.checks.filter(({ ok }) => !ok)))
  assert.deepEqual(officialRejections(archive, uuid), [])
}
