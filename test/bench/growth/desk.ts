/**
 * The pages of a clerk's desk whose election has a long list of voters. The desk is a process of its own, and
 * its network is in the process of the measurement.
 */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { saveOfficeKey } from '../../../apps/office/signing/keys.ts'
import { checkTransaction, genesisFile } from '../../../core/ledger/index.ts'
import { MIN_SCRYPT_N } from '../../../node/keys/limits.ts'
import { type PeerLies, viewOf } from '../../support/client/certified-peers.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { aBrowser, type DeskBrowser, type DeskReply, PASSPHRASE } from '../../support/desk/desk.ts'
import { previewList } from '../../support/desk/lists.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  aTrustee,
  extend,
  keyOf,
  privateKeyOf,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { cpuMsOf, PSEPHOS, residentMemory } from '../daemons.ts'
import type { Note } from './note.ts'

const HOUR_MS = 3_600_000

/** Brings a list of voters, makes their codes, and visits the pages that show or search them. */
export async function holdDesk(voters: number, directory: string, note: Note): Promise<void> {
  const chain = aChain(aGenesis({ trustees: [aTrustee('trustee 1')], registrars: 1, protocolVersion: 1 }))
  const now = Date.now()
  const draft = aDraft({
    name: 'The bridge',
    registrars: [keyOf('registrar 1')],
    registrarThreshold: 1,
    mandatoryTrustees: [],
    trustees: [aTrustee('trustee 1')],
    trusteeThreshold: 1,
    opensAt: now + HOUR_MS,
    closesAt: now + 2 * HOUR_MS,
  })
  const election = draft.uuid
  const prepared = aPreparation(chain.networkId, draft, aRoll(1))
  extend(chain, [prepared.draft, ...prepared.keys])
  const node = await aWebPeer(chain.networkId, () => viewOf(chain), { submit: taking(chain) })
  const folder = await makeFolder(directory, chain, node.address)
  const rows = Array.from({ length: voters }, (_, i) => `Voter ${i},v${i}@town.example,Mill Lane ${i}`)
  const list = Buffer.from(`name,email,street\n${rows.join('\n')}\n`)
  try {
    await atTheDesk(folder, note, async (browser, step) => {
      const shown = await step('bring', () => previewList(browser, { election, list }))
      const seen = /name="seen" value="(\w+)"/.exec(shown.text)?.[1] ?? ''
      await step('take', () => browser.send('voters', { election, does: 'take', seen }))
      await step('table-before-codes', () => browser.open(`all-voters?election=${election}`))
      const made = await step('codes', () => browser.send('codes', { election, passphrase: PASSPHRASE }))
      if (recordOf(chain, election).roll?.voters !== voters) throw new Error(`no roll: ${made.text}`)
    })
    await atTheDesk(folder, note, (browser, step) => visit(browser, election, step))
  } finally {
    await node.stop()
  }
}

/**
 * A network that puts each transaction into a block of its own, because a block has room for few parts of a
 * roll.
 */
function taking(chain: TestChain): NonNullable<PeerLies['submit']> {
  return (batch) =>
    batch.map((one) => {
      const checked = checkTransaction(chain.state, one, chain.state.head.time + 1)
      if (checked.ok) extend(chain, [one])
      return checked.ok ? { code: 'accepted', detail: '' } : checked.error
    })
}

/** Makes the folder of a desk that has the first registrar's key. */
export async function makeFolder(
  directory: string,
  { genesis }: Pick<TestChain, 'genesis'>,
  ...peers: readonly string[]
): Promise<string> {
  const folder = join(directory, 'desk')
  const keys = join(folder, 'keys', 'registrar')
  await mkdir(keys, { recursive: true })
  await writeFile(join(folder, 'desk.json'), JSON.stringify({ version: 1, peers }))
  await writeFile(join(folder, 'genesis.json'), genesisFile(genesis))
  const owner = { office: 'registrar', name: 'registrar 1' } as const
  const protection = { passphrase: PASSPHRASE, scryptN: MIN_SCRYPT_N }
  await saveOfficeKey(join(keys, 'registrar.key'), privateKeyOf(owner.name), owner, protection)
  return folder
}

type Step = (name: string, work: () => Promise<DeskReply>) => Promise<DeskReply>

/** Runs a desk, and notes what it uses for each step. */
export async function atTheDesk(
  folder: string,
  note: Note,
  use: (browser: DeskBrowser, step: Step) => Promise<void>,
): Promise<void> {
  const [command = '', ...args] = PSEPHOS
  const child = spawn(command, [...args, 'desk', folder, '--json'], { stdio: ['ignore', 'pipe', 'inherit'] })
  const pid = child.pid ?? 0
  const [line] = (await once(createInterface({ input: child.stdout }), 'line')) as [string]
  const browser = await aBrowser((JSON.parse(line) as { url: string }).url)
  try {
    await use(browser, async (name, work) => {
      const before = await cpuMsOf(pid)
      const reply = await work()
      if (reply.status !== 200) throw new Error(`${name}: ${reply.text}`)
      note(name, { cpuMs: (await cpuMsOf(pid)) - before })
      return reply
    })
    note('process', { peak: (await residentMemory(pid)).peak })
  } finally {
    const ended = once(child, 'exit')
    if (child.kill('SIGINT')) await ended
  }
}

async function visit(browser: DeskBrowser, election: string, step: Step): Promise<void> {
  const address = { language: 'en', page: 'http://127.0.0.1/vote/', contact: 'Town hall' }
  await step('elections', () => browser.open('elections'))
  await step('tasks', () => browser.open(`election?election=${election}`))
  await step('table', () => browser.open(`all-voters?election=${election}`))
  await step('table-page', () => browser.send('all-voters', { election, page: '7' }))
  await step('table-find', () => browser.send('all-voters', { election, search: 'lane 77' }))
  await step('letters', () => browser.send('letters', { election, does: 'settings', ...address }))
  await step('letters-batch', () => browser.open(`letters-file?election=${election}&batch=1`))
  await step('letters-batch-again', () => browser.open(`letters-file?election=${election}&batch=1`))
  await step('letters-find', () => browser.send('letters', { election, does: 'find', name: 'Voter 7' }))
  await step('mail', () => browser.open(`mail?election=${election}`))
  await step('mailing', () => browser.open(`mailing?election=${election}&mailing=notice`))
  await step('mailing-again', () => browser.open(`mailing?election=${election}&mailing=notice`))
  await step('voting', () => browser.open(`voting?election=${election}`))
  await step('voting-again', () => browser.open(`voting?election=${election}`))
  await step('find', () => browser.send('voting', { election, name: 'Voter 7' }))
  await step('paper', () => browser.open(`paper?election=${election}`))
}
