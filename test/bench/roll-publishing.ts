/**
 * Measures `psephos roll publish` on four daemons: its time and memory, and the daemons' processor time. The
 * reference is the exact check that every credential is a point of the group, once for the command and once
 * for each daemon.
 */
import { writeFile } from 'node:fs/promises'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { send } from '../../apps/office/network/transactions.ts'
import { saveOfficeKey } from '../../apps/office/signing/keys.ts'
import { pointRejections } from '../../core/crypto/index.ts'
import { publicCredentialsJson } from '../../core/election/index.ts'
import { NEWEST_VERSION } from '../../core/ledger/index.ts'
import { keyOf, privateKeyOf, signed } from '../support/basics/parties.ts'
import { type BenchDaemons, costsOf, draftFor, withDaemons } from './daemons.ts'
import { largestMemory } from './elections.ts'
import { fillingCredentials, withNetwork } from './made-network.ts'
import { type Measured, measured } from './measured.ts'
import { type BenchOptions, type BenchReporter, fastestMs } from './report.ts'

const VALIDATORS = 4
const HOUR_MS = 3_600_000
/** Number of credentials with which the reference is measured. */
const SAMPLE = 8192

/** Prints `roll-publishing.*`. */
export async function run(report: BenchReporter, { voters }: BenchOptions): Promise<void> {
  const credentials = fillingCredentials(voters)
  const sample = credentials.slice(0, SAMPLE)
  const checkS = (fastestMs(5, () => pointRejections(sample)) / 1000) * (voters / sample.length)
  const parties = VALIDATORS + 1
  const bareS = (checkS * parties) / Math.min(parties, availableParallelism())
  await withNetwork({ validators: VALIDATORS, protocolVersion: NEWEST_VERSION }, (network) =>
    withDaemons(network, async (daemons) => {
      const uuid = await drafted(daemons)
      let command: Measured | undefined
      const { cpuMs } = await costsOf(daemons.pids, async () => {
        command = await publishRoll(daemons, uuid, credentials)
      })
      const against = ['one check of all credentials', checkS] as const
      report('roll-publishing.time', command!.seconds, 's', { against: ['the checks alone', bareS] })
      report('roll-publishing.command.processor', command!.cpuMs / 1000, 's', { against })
      report('roll-publishing.command.memory', command!.peak, 'MB')
      report('roll-publishing.daemon.processor', Math.max(...cpuMs) / 1000, 's', { against })
      report('roll-publishing.daemon.memory', (await largestMemory(daemons)).peak, 'MB')
    }),
  )
}

/** Drafts an election, and returns its uuid when the draft is final. */
async function drafted(daemons: BenchDaemons): Promise<string> {
  const opensAt = Date.now() + HOUR_MS
  const draft = draftFor(daemons, { opensAt, closesAt: opensAt + HOUR_MS })
  const body = { kind: 'draft', draft, administrator: keyOf('administrator 1') } as const
  await send(daemons, [signed(daemons.trust.networkId, body, 'administrator 1')])
  await daemons.client.waitFor(draft.uuid, () => true, HOUR_MS)
  return draft.uuid
}

/** Has the first registrar publish a roll with the command. */
export async function publishRoll(
  { network }: BenchDaemons,
  uuid: string,
  credentials: readonly Uint8Array[],
): Promise<Measured> {
  const { directory, genesisPath, nodes } = network
  const roll = join(directory, 'roll.json')
  const entries = credentials.map((credential) => ({ credential, weight: 1n }))
  await writeFile(roll, publicCredentialsJson(entries, false))
  const key = join(directory, 'registrar.key')
  await saveOfficeKey(key, privateKeyOf('registrar 1'), { office: 'registrar', name: 'registrar 1' })
  const peers = nodes.slice(0, 2).map(({ address }) => address)
  return measured(['roll', 'publish', uuid, roll, '--key', key, '--genesis', genesisPath, '--peer', ...peers])
}
