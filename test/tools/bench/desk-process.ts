/** Runs a clerk's desk as a process of its own, and measures one of its pages. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { saveOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { MIN_SCRYPT_N } from '../../../node/keys/limits.ts'
import { aBrowser, type DeskBrowser, type DeskReply, PASSPHRASE } from '../../support/desk/desk.ts'
import { privateKeyOf, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { cpuMsOf, PSEPHOS } from './daemons.ts'
import { type WaitWatch, watchWaits } from './doors-wait.ts'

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

/** Runs `use` while a desk runs. */
export async function withDesk<T>(
  folder: string,
  use: (browser: DeskBrowser, pid: number, waits: WaitWatch) => Promise<T>,
): Promise<T> {
  const [command = '', ...args] = PSEPHOS
  const child = spawn(command, [...args, 'desk', folder, '--json'], { stdio: ['ignore', 'pipe', 'inherit'] })
  try {
    const [line] = (await once(createInterface({ input: child.stdout }), 'line')) as [string]
    const { url } = JSON.parse(line) as { url: string }
    const waits = watchWaits(child.pid!)
    return await use(await aBrowser(url, undefined, true, waits.request), child.pid!, waits)
  } finally {
    const ended = once(child, 'exit')
    if (child.kill('SIGINT')) await ended
  }
}

/** Starts a desk, and returns a page with the desk's processor time for it. */
export function measurePage(folder: string, path: string): Promise<DeskReply & { readonly cpuMs: number }> {
  return withDesk(folder, async (browser, pid) => {
    const before = await cpuMsOf(pid)
    const reply = await browser.open(path)
    if (reply.status !== 200) throw new Error(`${path}: ${reply.text}`)
    return { ...reply, cpuMs: (await cpuMsOf(pid)) - before }
  })
}
