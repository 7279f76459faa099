/**
 * What operators are told, by the daemons and by the alerts in a real Prometheus, when one of four daemons
 * dies, then a second one, and when both return.
 */
import { strict as assert } from 'node:assert'
import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { type Diagnostics, parseSettings } from '../../node/index.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { MAIN, psephos, requireBuild, until, untilPrinted } from '../support/processes/processes.ts'
import { type Prometheus, startPrometheus } from '../support/processes/prometheus.ts'
import { aTown, type RunningTown } from '../support/processes/town.ts'
import { has, LINUX, program } from '../support/programs/needs.ts'
import { PROMETHEUS } from '../support/programs/prometheus.ts'
import { missingMetrics, RELEASED } from '../support/promises/released.ts'

const VALIDATORS = 4

const HALTED = 'PsephosNetworkHalted'
const down = (place: number): string => `PsephosValidatorDown node-${place + 1}`
/** The alerts of this test. A machine that is busy with other tests may set off some of the others. */
const WATCHED: readonly string[] = [HALTED, ...[0, 1, 2, 3].map(down)]

interface Readiness {
  readonly status: number
  readonly failing: readonly string[]
}

describe('daemons that die', () => {
  before(requireBuild)

  it('are named by those that are left, whose readiness and alerts turn with the quorum and come back', () =>
    inTemporaryDirectory(async (directory) => {
      const town = await aTown(join(directory, 'town'), VALIDATORS)
      const prometheus = has(PROMETHEUS) ? await startPrometheus(directory, town.http) : undefined
      try {
        await untilReady(town, [0, 1, 2, 3])
        await untilFiring(prometheus, [])
        await assertRoutes(town.http[0] ?? '')
        if (has(LINUX, program('script'))) await topInTerminal(town.homes[0] ?? '')
        await town.kill(3)
        await untilSaid(town, 0, /node-4 has not been heard .*The network goes on/)
        await untilReady(town, [0])
        await untilFiring(prometheus, [down(3)])

        await town.kill(2)
        await untilSaid(town, 0, /node-3 and node-4 have not been heard .*2 of 4 .* 3 are needed/)
        await untilPrinted(
          ['top', '--once', '--home', town.homes[1] ?? ''],
          /^It waits: .*node-3 and node-4 have not been heard/m,
        )
        for (const place of [0, 1])
          await until(
            `node ${place + 1} is not ready, for both reasons, of which silence shows first`,
            async () => {
              const { status, failing } = await readinessOf(town, place)
              return status === 503 && failing.join() === 'progress,validators' ? true : undefined
            },
          )
        await untilFiring(prometheus, [HALTED, down(2), down(3)])

        await Promise.all([town.start(2), town.start(3)])
        await untilReady(town, [0, 1, 2, 3])
        await untilFiring(prometheus, [])
        await until('status says nothing of it any more', async () => {
          const { stdout } = await psephos(['status', '--home', town.homes[0] ?? ''])
          return /^It waits|have not been heard/m.test(stdout) ? undefined : true
        })
      } finally {
        await prometheus?.stop()
        await town.close()
      }
    }))
})

/** Waits until exactly these of the watched alerts fire, and every node that runs is scraped. */
async function untilFiring(prometheus: Prometheus | undefined, expected: readonly string[]): Promise<void> {
  if (prometheus === undefined) return
  const up = VALIDATORS - expected.filter((alert) => alert !== HALTED).length
  await until(`firing: ${expected.join(', ') || 'nothing'}`, async () => {
    const scraped = await prometheus.query('psephos_consensus_height')
    const firing = (await prometheus.firing()).filter((alert) => WATCHED.includes(alert))
    return (scraped.size === up && firing.join() === [...expected].sort().join()) || undefined
  })
}

/** `psephos top` in a terminal: fills it, shows new frames, and gives it back when q is pressed. */
async function topInTerminal(home: string): Promise<void> {
  const command = [process.execPath, MAIN, 'top', '--home', home].join(' ')
  const child = spawn('script', ['-qefc', command, '/dev/null'], {
    stdio: 'pipe',
    env: { ...process.env, NO_COLOR: '1' },
  })
  const ready = /node-1 of psephos testnet: ready/
  let shown = ''
  const ended = new Promise((resolve) => child.once('close', resolve))
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    shown += text
    // Once: what is typed after its end the terminal shows.
    if (!child.stdin.writableEnded && shown.split('\x1b[H').length > 2 && ready.test(shown))
      child.stdin.end('q')
  })
  const exitCode = await Promise.race([ended, wait(MAX_WAIT_MS, 'still there', { ref: false })])
  child.kill('SIGKILL')
  assert.equal(exitCode, 0, shown)
  assert.ok(shown.startsWith('\x1b[?1049h'), shown)
  assert.match(shown, ready)
  assert.ok(shown.endsWith('\x1b[?1049l'), 'the terminal is as it was')
}

/** Routes and metrics of release 0.4 are still served. */
async function assertRoutes(http: string): Promise<void> {
  for (const route of RELEASED.routes) {
    const text = await until(`${route} has the status 200`, async () => {
      const answer = await get(`${http}${route}`)
      const body = await answer.text()
      return answer.status === 200 ? body : undefined
    })
    if (route === '/metrics') assert.deepEqual(missingMetrics(text), [])
  }
}

/** Waits for readiness, which a node also loses for some seconds after its machine has stalled. */
async function untilReady(town: RunningTown, places: readonly number[]): Promise<void> {
  for (const place of places)
    await until(`node ${place + 1} is ready`, async () => {
      const { status, failing } = await readinessOf(town, place)
      return (status === 200 && failing.length === 0) || undefined
    })
}

/** Waits until a node says it, and then until `psephos status` does. */
async function untilSaid(town: RunningTown, place: number, words: RegExp): Promise<void> {
  const codes = new Set(['silent-validators', 'no-quorum'])
  await until(`node ${place + 1}: ${words}`, async () => {
    const { situations } = (await (await get(`${urlOf(town, place)}/consensus`)).json()) as Diagnostics
    const text = situations.filter(({ code }) => codes.has(code)).map((one) => one.text)
    return words.test(text.join('\n')) ? true : undefined
  })
  await untilPrinted(['status', '--home', town.homes[place] ?? ''], words)
}

/** Uses a new connection, because a stalled node may close an idle one just when a request reuses it. */
function get(url: string): Promise<Response> {
  return fetch(url, { headers: { connection: 'close' } })
}

async function readinessOf(town: RunningTown, place: number): Promise<Readiness> {
  const answer = await get(`${urlOf(town, place)}/readyz`)
  const { failing } = (await answer.json()) as Readiness
  return { status: answer.status, failing }
}

/** Where a node serves HTTP. */
function urlOf({ homes }: RunningTown, place: number): string {
  const file = join(homes[place] ?? '', 'node.yaml')
  return `http://${parseSettings(readFileSync(file, 'utf8'), file).httpListen}`
}
