/** Real daemons and a real Prometheus: each fault fires an alert for its node. */
import { execFileSync } from 'node:child_process'
import { appendFileSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { NEWEST_VERSION } from '../../core/ledger/protocol-version.ts'
import { saveHomeNote } from '../../node/home/notes.ts'
import type { OperatorTaskCode } from '../../node/monitoring/health/operator-tasks.ts'
import { answersFile } from '../support/basics/answers-file.ts'
import { type SkipTo, withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { reservePorts } from '../support/processes/ports.ts'
import {
  HERE,
  type NodeProcess,
  psephosJson,
  requireBuild,
  startNode,
  until,
} from '../support/processes/processes.ts'
import { type Prometheus, startPrometheus } from '../support/processes/prometheus.ts'
import {
  anElectionOpenAtOnce,
  aStartedTown,
  aTownHere,
  type RunningTown,
  skipToClosing,
  someOffices,
  type TownOffices,
} from '../support/processes/town.ts'
import {
  occupy,
  startTroubledNode,
  type TroubledNode,
  withVisitors,
} from '../support/processes/troubled-node.ts'
import { LINUX, skipWithout } from '../support/programs/needs.ts'
import { SERVER_CERTIFICATE, SERVER_KEY } from '../support/programs/pebble.ts'
import { PROMETHEUS } from '../support/programs/prometheus.ts'

interface Stage {
  /** One validator with a live copy. Its pages have a certificate, and its trustee asks below two voters. */
  readonly lone: RunningTown
  readonly copy: NodeProcess
  readonly pair: RunningTown
  /** One validator with the protocol version before the newest, and with pages at `oldPages`. */
  readonly old: TownOffices
  readonly oldPages: number
  /** Returns the process of `old`, which starts at the first call. */
  oldNode(): TroubledNode
  readonly busyPort: number
  readonly skipTo: SkipTo
  close(): Promise<unknown>
}

/** The backup has no block, because a home that has not started yet would otherwise seem to have lost its data. */
const saveGoodBackup = (home: string): Promise<void> =>
  saveHomeNote(home, 'backup', { good: { at: Date.now(), height: 0, place: home } })

const proposeUpgrade = (home: string): Promise<unknown> =>
  psephosJson([
    ...`governance propose upgrade --protocol ${NEWEST_VERSION + 1} --at 999999 --home`.split(' '),
    home,
  ])

/** The alert, the network whose first node it must name, and the cause. */
type Case = readonly [alert: string, of: 'lone' | 'pair' | 'old', cause: (stage: Stage) => unknown]

/** The case of each kind of task, except those that need decisions about members or records. They run in this order. */
const CASES: Readonly<
  Record<Exclude<OperatorTaskCode, 'disposal' | 'keys' | 'limit' | 'old-backups' | 'retired'>, Case>
> = {
  backup: [
    'PsephosTask',
    'lone',
    ({ lone }) => saveHomeNote(lone.homes[0]!, 'backup', { good: { at: 0, height: 1, place: '/' } }),
  ],
  damage: [
    'PsephosTaskNow',
    'lone',
    ({ lone }) =>
      saveHomeNote(lone.homes[0]!, 'backup', { failed: { at: 0, isDamage: true, reason: 'a block' } }),
  ],
  certificate: [
    'PsephosTaskNow',
    'lone',
    ({ lone }) =>
      saveHomeNote(lone.homes[0]!, 'certificate', { served: { beginsAt: 0, expiresAt: Date.now() } }),
  ],
  confinement: [
    'PsephosTask',
    'lone',
    ({ lone }) =>
      saveHomeNote(lone.homes[0]!, 'confinement', { isConfined: false, reason: 'filtered', detail: '' }),
  ],
  motion: ['PsephosTask', 'pair', ({ pair }) => proposeUpgrade(pair.homes[1]!)],
  release: ['PsephosTask', 'lone', ({ lone }) => proposeUpgrade(lone.homes[0]!)],
  decryption: [
    'PsephosTaskNow',
    'lone',
    async ({ lone, skipTo }) => {
      const { uuid, letters } = await anElectionOpenAtOnce(lone, 2, skipTo)
      const vote = ['vote', uuid, '--credential', letters[0]!, '--answers', answersFile('[[1,0]]')]
      await psephosJson([...vote, '--genesis', lone.genesis])
      await skipToClosing(lone, uuid, skipTo)
    },
  ],
  port: [
    'PsephosTaskNow',
    'pair',
    async ({ pair, busyPort }) => {
      await pair.kill(0)
      addSettings(pair, `pages: { listen: '127.0.0.1:${busyPort}' }`)
      await pair.start(0)
    },
  ],
  copy: ['PsephosTaskNow', 'lone', ({ copy }) => copy.stop()],
  recovery: [
    'PsephosTaskNow',
    'lone',
    async ({ lone }) => {
      const home = lone.homes[0]!
      await lone.kill(0)
      rmSync(home, { recursive: true })
      renameSync(`${home}.snapshot`, home)
      await lone.start(0)
    },
  ],
  restart: ['PsephosTask', 'lone', ({ lone }) => addSettings(lone, 'logFormat: json')],
  protocol: ['PsephosTask', 'old', ({ oldNode }) => oldNode()],
  log: ['PsephosTask', 'old', ({ oldNode }) => oldNode().closeLog()],
  clock: ['PsephosTaskNow', 'old', ({ oldNode }) => oldNode().setClock(8 * 3_600_000)],
  visitors: [
    'PsephosTask',
    'old',
    async ({ old, oldPages }) => {
      await until('the pages', () =>
        fetch(`http://127.0.0.1:${oldPages}/`, { method: 'HEAD' }).catch(() => undefined),
      )
      await withVisitors(old.homes[0]!, oldPages, async () => {})
    },
  ],
}

function addSettings({ homes }: TownOffices, lines: string): void {
  appendFileSync(join(homes[0]!, 'node.yaml'), `\n${lines}\n`)
}

/** Starts a live copy of the only validator, and names it in that validator's settings. */
async function startCopy({ directory, genesis, homes }: TownOffices): Promise<NodeProcess> {
  const listen = `/ip4/127.0.0.1/tcp/${await reservePorts(1)}`
  const copy = await startNode(
    join(directory, 'copy'),
    ['--observe', '--genesis', genesis, '--listen', listen],
    HERE,
  )
  const path = join(homes[0]!, 'node.yaml')
  const peers = JSON.stringify(JSON.parse(copy.ready).addresses)
  writeFileSync(path, readFileSync(path, 'utf8').replace(/^peers:.*/m, `peers: ${peers}`))
  return copy
}

async function aStage(directory: string, skipTo: SkipTo): Promise<Stage> {
  const offices = await someOffices(join(directory, 'lone'), 1)
  const files = { certificate: SERVER_CERTIFICATE, key: SERVER_KEY }
  const pages = JSON.stringify({ listen: '127.0.0.1:0', address: 'https://localhost/', ...files })
  addSettings(offices, `trusteeMinVoters: 2\npages: ${pages}`)
  const copy = await startCopy(offices)
  execFileSync('cp', ['-a', offices.homes[0]!, `${offices.homes[0]}.snapshot`])
  const lone = await aStartedTown(offices, [HERE])
  const pair = await aTownHere(join(directory, 'pair'), 2)
  const old = await someOffices(join(directory, 'old'), 1, [], { protocolVersion: NEWEST_VERSION - 1 })
  const oldPages = await reservePorts(1)
  addSettings(old, `pages: { listen: '127.0.0.1:${oldPages}' }`)
  for (const home of [...lone.homes, ...pair.homes, ...old.homes]) await saveGoodBackup(home)
  const busyPort = await reservePorts(1)
  const free = await occupy(busyPort)
  let node: TroubledNode | undefined
  const oldNode = (): TroubledNode => (node ??= startTroubledNode(old.homes[0]!))
  const close = (): Promise<unknown> =>
    Promise.all([old.transport.stop(), node?.stop(), copy.stop(), lone.close(), pair.close(), free()])
  return { lone, copy, pair, old, oldPages, oldNode, busyPort, skipTo, close }
}

/** Waits until the alerts with these labels name exactly the nodes at these addresses. */
async function untilNamed(prometheus: Prometheus, labels: string, ...http: readonly string[]): Promise<void> {
  const expected = http.map((url) => new URL(url).host).join()
  await until(`${labels} names [${expected}]`, async () => {
    const named = [...(await prometheus.query(`ALERTS{alertstate="firing",${labels}}`)).keys()]
    return (named.length === http.length && named.join() === expected) || undefined
  })
}

describe('the alerts', () => {
  before(function () {
    skipWithout(this, PROMETHEUS, LINUX)
    requireBuild()
  })

  it('name the node of each kind of task and a node that is cut off, and no other', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const stage = await aStage(directory, skipTo)
      const { lone, pair, old } = stage
      // Most nodes share this process, which a scrape of each every second would overload on a busy machine.
      const prometheus = await startPrometheus(directory, [...lone.http, ...pair.http, ...old.http], '4s')
      try {
        for (const [code, [alert, of, cause]] of Object.entries(CASES)) {
          await untilNamed(prometheus, `code="${code}"`)
          await cause(stage)
          await untilNamed(prometheus, `alertname="${alert}",code="${code}"`, stage[of].http[0]!)
        }
        await pair.kill(1)
        const isCutOff = 'psephos_health_situation{code="cut-off"} offset 4s == 1'
        await until('the cut has lasted', async () => (await prometheus.query(isCutOff)).size || undefined)
        await untilNamed(prometheus, 'alertname="PsephosNoPeers"', pair.http[0]!)
        await untilNamed(prometheus, 'alertname="PsephosValidatorDown"')
      } finally {
        await prometheus.stop()
        await stage.close()
      }
    }))
})
