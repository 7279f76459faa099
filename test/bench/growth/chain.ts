/**
 * What operators, clerks, voters and auditors do with a node that has a long chain, a large board or many
 * elections.
 */
import { appendFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { freePorts } from '../../../apps/cli/ports.ts'
import { toHex } from '../../../core/base/index.ts'
import { credentialSecret, publicCredential } from '../../../core/election/index.ts'
import { privateKeyOf } from '../../support/basics/parties.ts'
import { costsOf, cpuMsOf, prepareHome, residentMemory, withDaemons } from '../daemons.ts'
import { fillingCredentials, type MadeNetwork, type MadeNetworkPlan, withNetwork } from '../made-network.ts'
import { type Measured, measured } from '../measured.ts'
import type { Note } from './note.ts'

/** How long a daemon without work is measured. */
const IDLE_MS = 5000

/**
 * Makes a chain and runs each command on it: first those for a node that is stopped, then those that ask a
 * running one.
 */
export async function holdChain(plan: Omit<MadeNetworkPlan, 'validators'>, note: Note): Promise<void> {
  await withNetwork({ validators: 1, ...plan }, async (network) => {
    const step = async (name: string, ...args: readonly string[]): Promise<Measured> => {
      const ran = await measured(args)
      note(name, ran)
      return ran
    }
    await prepareHome(network, network.nodes[0]!)
    await keepData(network, step)
    const [port] = await freePorts(1)
    const api = `http://127.0.0.1:${port}/api/`
    const pages = { listen: `127.0.0.1:${port}`, hosts: [] }
    await appendFile(join(network.nodes[0]!.home, 'node.yaml'), `\npages: ${JSON.stringify(pages)}\n`)
    await withDaemons(network, async ({ pids }) => {
      const [pid = 0] = pids
      note('start', { cpuMs: await cpuMsOf(pid), peak: (await residentMemory(pid)).peak })
      const serving = async (name: string, work: () => Promise<unknown>): Promise<void> => {
        const { cpuMs } = await costsOf(pids, work)
        note(name, { cpuMs: cpuMs[0] ?? 0 })
      }
      await serving('idle', () => new Promise((resolve) => setTimeout(resolve, IDLE_MS)))
      await serving('answers', () => ask(network, step))
      await serving('strikes', () => strike(network, (plan.ballots ?? 0) + (plan.abstaining ?? 0), step))
      for (const address of ['elections.json', 'elections.csv', `elections/${network.uuid}.json`])
        await serving(`api-${address.replace(network.uuid, 'one').replace('/', '-')}`, () =>
          read(`${api}${address}`),
        )
      note('daemon', { peak: (await residentMemory(pid)).peak })
    })
  })
}

type Step = (name: string, ...args: readonly string[]) => Promise<Measured>

/** What operators do with the home of a node that is stopped. */
async function keepData({ directory, nodes }: MadeNetwork, step: Step): Promise<void> {
  const home = ['--home', nodes[0]!.home]
  const backup = join(directory, 'backup')
  await step('db-check', 'db', 'check', ...home)
  await step('db-stat', 'db', 'stat', ...home)
  await step('backup', 'backup', ...home, '--out', backup)
  await step('restore', 'restore', backup, '--home', join(directory, 'restored'))
  await step('repair', 'repair', '--home', join(directory, 'restored'), '--alone', '--yes')
}

/** What people ask a running node. */
async function ask({ directory, nodes, uuid, code, genesisPath }: MadeNetwork, step: Step): Promise<void> {
  const home = ['--home', nodes[0]!.home]
  const at = (name: string): string => join(directory, name)
  await step('status', 'status', ...home)
  await step('list', 'election', 'list', ...home)
  await step('show', 'election', 'show', uuid, ...home)
  await writeFile(at('code'), code, { mode: 0o600 })
  const ballot = [
    '--credential',
    at('code'),
    '--answers',
    '[[1]]',
    '--receipt',
    at('receipt'),
    '--keep',
    at('kept'),
  ]
  await step('vote', 'vote', uuid, ...ballot, ...home)
  await step('receipt-verify', 'receipt', 'verify', at('receipt'), '--genesis', genesisPath)
  await step('receipt-check', 'receipt', 'check', at('receipt'), ...home)
  await step('records', 'records', uuid, '--html', at('report.html'), ...home)
  await step('export', 'export', uuid, '--out', at('board.bel'), '--hints', ...home)
  await step('verify', 'verify', uuid, ...home)
  await step('compare', 'compare', at('board.bel'), at('board.bel'))
  await step('light-sync', 'light', 'sync', '--store', at('light'), ...home)
}

/**
 * What registrars do after people have voted on paper: a tenth of the voters are struck off, and then a list
 * says who has voted.
 */
async function strike(
  { directory, nodes, uuid, code }: MadeNetwork,
  voters: number,
  step: Step,
): Promise<void> {
  const at = (name: string): string => join(directory, name)
  const credentials = [...fillingCredentials(voters), publicCredential(credentialSecret(uuid, code))]
  const rows = credentials.map((credential, i) => `Voter ${i},${toHex(credential)}`)
  await writeFile(at('register.csv'), `name,credential\n${rows.join('\n')}\n`, { mode: 0o600 })
  const names = Array.from({ length: Math.ceil(voters / 10) }, (_, i) => `Voter ${i}`)
  await writeFile(at('paper.csv'), `name\n${names.join('\n')}\n`)
  await writeFile(at('registrar.key'), toHex(privateKeyOf('registrar 1')), { mode: 0o600 })
  const common = ['--register', at('register.csv'), '--home', nodes[0]!.home]
  const signed = ['--key', at('registrar.key'), '--yes', '--timeout', '600']
  await step('strike', 'roll', 'strike', uuid, at('paper.csv'), ...signed, ...common)
  await step('voted', 'roll', 'voted', uuid, '--out', at('voted.csv'), ...common)
}

async function read(url: string): Promise<void> {
  const answer = await fetch(url)
  const text = await answer.text()
  if (answer.status !== 200) throw new Error(`${url}: ${text}`)
}
