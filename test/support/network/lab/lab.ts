/**
 * Runs four daemons, each in a network namespace of its own, behind a router that delays and drops packets
 * (`router.py`). The last host only dials out. The calling process is the office, with clerks and voters.
 *
 * A story runs in new namespaces for network, mounts and processes. They have no route out, and the kernel
 * removes everything in them when the story ends.
 */
import { strict as assert } from 'node:assert'
import { execFile, execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { networkInterfaces } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { MAX_WAIT_MS } from '../../basics/max-wait.ts'
import { withDirectoryAndClock } from '../../basics/shifted-clock.ts'
import { MAIN, type NodeProcess, startProcess, until } from '../../processes/processes.ts'
import { anElectionOpenAtOnce, someOffices, statusOf, type TownOffices } from '../../processes/town.ts'
import { LINUX, type MachineRequirement, program } from '../../programs/needs.ts'

const ROUTER = fileURLToPath(new URL('./router.py', import.meta.url))
const LOADER = new URL('../../../../scripts/loader.js', import.meta.url).href
const NAMESPACES = ['--map-root-user', '--net', '--mount', '--pid', '--mount-proc', '--kill-child']

const OFFICE = '192.0.2.1'
export const HOSTS: readonly string[] = ['192.0.2.11', '192.0.2.12', '192.0.2.13', '192.0.2.14']
/** The place of the host that accepts no connection from the others. */
export const DIALS_OUT = 3

export interface Lab extends TownOffices {
  readonly nodes: readonly NodeProcess[]
  /** Sets the round trip between any two parties, and the share of the packets that get lost. */
  setLine(roundTripMs: number, loss: number): Promise<void>
  /** Lets the firewalls of these hosts forget their connections to the other hosts, and tell nobody. */
  forget(places: readonly number[]): Promise<void>
  /** Makes the next voter's ballot. The returned function casts it, and returns the milliseconds to its receipt. */
  prepareBallot(): Promise<() => Promise<number>>
}

export function listLabNeeds(): readonly MachineRequirement[] {
  const { status } = spawnSync('unshare', [...NAMESPACES, 'ip', 'tuntap', 'add', 'probe', 'mode', 'tun'])
  const namespaces = { name: 'the right to make namespaces with TUN devices', isMet: status === 0 }
  return [LINUX, ...['unshare', 'ip', 'python3'].map(program), namespaces]
}

/** Runs a module that calls {@link withLab}, and returns its standard output. Fails if the module does. */
export async function runLabStory(story: URL, ...args: readonly string[]): Promise<string> {
  const words = [...NAMESPACES, process.execPath, '--import', LOADER, fileURLToPath(story), ...args]
  return (await promisify(execFile)('unshare', words)).stdout
}

/** Calls `use` while the daemons hold an open election, and then ends this process with all of them. */
export async function withLab(voters: number, use: (lab: Lab) => Promise<void>): Promise<never> {
  const isIsolated = process.pid === 1 && Object.keys(networkInterfaces()).length === 0
  assert.ok(isIsolated, 'this changes mounts and routes: start it with runLabStory')

  await withDirectoryAndClock(async (directory, skipTo) => {
    const changeRules = await startRouter()
    await changeRules({ closed: [HOSTS[DIALS_OUT]] })
    const town = await someOffices(join(directory, 'town'), HOSTS.length, [], { hosts: HOSTS })
    const nodes = await Promise.all(town.homes.map(startOnHost))
    try {
      for (const home of town.homes)
        await until(`${home} finalises`, async () => (await statusOf(home)).height > 0 || undefined)
      const { uuid, credentials } = await anElectionOpenAtOnce(town, voters, skipTo)
      const unused = [...credentials]

      await use({
        ...town,
        nodes,
        setLine: (roundTripMs, loss) => changeRules({ delayMs: roundTripMs / 2, loss }),
        forget: (places) => changeRules({ forget: places.map((place) => HOSTS[place]) }),
        prepareBallot: async () => {
          const ballot = await town.client.prepare(uuid, unused.pop() ?? '', [[1, 0]])
          return async () => {
            const since = performance.now()
            await ballot.cast(MAX_WAIT_MS)
            return performance.now() - since
          }
        },
      })
    } finally {
      await Promise.all(nodes.map((node) => node.kill()))
    }
  })
  process.exit(0)
}

/** Gives the office and each host a device at the router. Returns a function that changes the router's rules. */
async function startRouter(): Promise<(rules: object) => Promise<void>> {
  const devices = [`office=${OFFICE}`, ...HOSTS.map((host, place) => `host${place}=${host}`)]
  const router = spawn('python3', [ROUTER, ...devices], { stdio: ['pipe', 'pipe', 'inherit'] })
  const lines = createInterface({ input: router.stdout })
  const nextLine = (): Promise<unknown> => once(lines, 'line', { signal: AbortSignal.timeout(MAX_WAIT_MS) })
  await nextLine()

  const ip = (command: string): unknown => execFileSync('ip', command.split(' '))
  const connect = (at: string, device: string, address: string): void => {
    ip(`${at}address add ${address}/24 dev ${device}`)
    for (const name of ['lo', device]) ip(`${at}link set ${name} up`)
  }
  // `ip` keeps the names of namespaces in /run. A private one leaves the machine's own untouched.
  execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', '/run'])
  connect('', 'office', OFFICE)
  for (const [place, host] of HOSTS.entries()) {
    const name = `host${place}`
    ip(`netns add ${name}`)
    ip(`link set ${name} netns ${name}`)
    connect(`-n ${name} `, name, host)
  }

  return async (rules) => {
    router.stdin.write(`${JSON.stringify(rules)}\n`)
    await nextLine()
  }
}

function startOnHost(home: string, place: number): Promise<NodeProcess> {
  const path = join(home, 'node.yaml')
  const settings = readFileSync(path, 'utf8').replace(/^httpListen:.*$/m, '')
  writeFileSync(path, settings.replaceAll('/ip4/127.0.0.1/', `/ip4/${HOSTS[place]}/`))
  return startProcess(home, ['start', '--home', home], MAIN, ['ip', 'netns', 'exec', `host${place}`])
}
