/**
 * A town whose voters log in: files of three enrolment servers, a real identity provider, and a network of
 * one peer.
 */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import type { Entry } from '../../../client/api/enrolment-messages.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { inTemporaryDirectory } from '../basics/temporary-directory.ts'
import { viewOf } from '../client/certified-peers.ts'
import { aWebPeer } from '../client/web-peers.ts'
import { aChain, aDraft, aGenesis, extend, keyOf, privateKeyOf, signed } from '../ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../processes/command-line.ts'
import {
  anIdentityProvider,
  CLIENT_SECRET,
  type IdentityProvider,
  type ProviderAccounts,
} from './identity-provider.ts'
import { anOpenEntry } from './log-in-entries.ts'

const VOTERS = ['Ada Nguyen', 'Bo Lund', 'Cy Ortiz', 'Di Okafor', 'Ed Sato']
const emailOf = (name: string): string => `${name.slice(0, 2).toLowerCase()}@athens.example`
const NOW = Date.now()
const DRAFT = aDraft({ opensAt: NOW + 172_800_000, closesAt: NOW + 259_200_000 })
/** The id (UUID) of its election. */
export const LOG_IN_ELECTION: string = DRAFT.uuid

export interface LogInTown {
  readonly path: (name: string) => string
  readonly provider: IdentityProvider
  readonly network: readonly string[]
  readonly networkId: string
  readonly addresses: readonly string[]
  /** Runs a command of `psephos enrolment`. It must succeed. */
  readonly enrolment: (...args: readonly string[]) => Promise<CommandRun>
  /** Runs a server, by its number from 1, while `use` runs. */
  readonly open: (desks: readonly number[], use: () => Promise<void>) => Promise<void>
  /** Enrols a voter at some servers, and returns their answers. `more` adds to the token's claims. */
  readonly enrol: (name: string, desks: readonly number[], more?: object) => Promise<readonly number[]>
}

export function inLogInTown(
  use: (town: LogInTown) => Promise<void>,
  accounts: ProviderAccounts = {},
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const path = (name: string): string => join(directory, name)
    const chain = aChain(aGenesis({ registrars: 3 }))
    extend(chain, [
      signed(
        chain.networkId,
        { kind: 'draft', administrator: keyOf('administrator 1'), draft: DRAFT },
        'administrator 1',
      ),
    ])
    const peer = await aWebPeer(chain.networkId, () => viewOf(chain))
    const provider = await anIdentityProvider(accounts)
    const ports = await findFreePorts(3)
    const addresses = ports.map((port) => `http://127.0.0.1:${port}/`)
    writeFileSync(path('genesis.json'), genesisFile(chain.genesis))
    writeFileSync(
      path('voters.csv'),
      `name,email\n${VOTERS.map((name) => `${name},${emailOf(name)}`).join('\n')}\n`,
    )
    writeFileSync(path('secret'), CLIENT_SECRET, { mode: 0o600 })
    const network = ['--genesis', path('genesis.json'), '--peer', peer.address]
    const enrolment: LogInTown['enrolment'] = async (...args) => {
      const run = await runCommand(['enrolment', ...args])
      assert.equal(run.exitCode, 0, run.stderr + run.stdout)
      return run
    }
    for (const [i, port] of ports.entries()) {
      const number = i + 1
      writeFileSync(path(`registrar-${number}.key`), `${toHex(privateKeyOf(`registrar ${number}`))}\n`, {
        mode: 0o600,
      })
      const desks = addresses.flatMap((address, j) =>
        j === i ? [] : [`{ address: "${address}", clientId: desk-${j + 1} }`],
      )
      writeFileSync(
        path(`desk-${number}.yaml`),
        `election: ${LOG_IN_ELECTION}
genesis: genesis.json
peers: ["${peer.address}"]
opens: ${new Date(NOW - 3_600_000).toISOString()}
closes: ${new Date(NOW + 86_400_000).toISOString()}
listen: 127.0.0.1:${port}
address: ${addresses[i]}
key: desk-${number}.key
data: data-${number}
provider: { issuer: "${provider.issuer}", name: Town account, clientId: desk-${number}, secretFile: secret }
desks: [${desks.join(', ')}]
voters: { file: voters.csv }
person: { email: email }
confirmation: post
`,
      )
    }
    const open: LogInTown['open'] = async (desks, during) => {
      const stop = new AbortController()
      const runs = desks.map((number) =>
        runCommand(
          ['enrolment', 'run', '--config', path(`desk-${number}.yaml`), '--log-level', 'silent', '--json'],
          ...(['', undefined, stop.signal] as const),
        ),
      )
      try {
        await Promise.all(desks.map((number) => untilOpen(addresses[number - 1]!)))
        await during()
      } finally {
        stop.abort()
      }
      for (const run of await Promise.all(runs)) assert.equal(run.exitCode, 0, run.stderr)
    }
    const networkId = toHex(chain.networkId)
    const enrol: LogInTown['enrol'] = async (name, desks, more) => {
      const one = anOpenEntry({ network: networkId, election: LOG_IN_ELECTION })
      const claims = { sub: name, email: emailOf(name), aud: 'desk-1', nonce: one.nonce, ...more }
      const entry: Entry = one.with(await provider.token(claims))
      const body = JSON.stringify(entry)
      return Promise.all(
        desks.map(
          async (desk) => (await fetch(`${addresses[desk - 1]}entries`, { method: 'POST', body })).status,
        ),
      )
    }
    try {
      await use({ path, provider, network, networkId, addresses, enrolment, open, enrol })
    } finally {
      await Promise.all([peer.stop(), provider.stop()])
    }
  })
}

/** Waits until a server answers. */
export async function untilOpen(address: string): Promise<void> {
  for (;;) {
    const answer = await fetch(address).catch(() => undefined)
    if (answer?.ok === true) return
    await new Promise((resolve) => setTimeout(resolve, 20))
  }
}
