/**
 * Each part of a real daemon fails in turn. The test learns the parts by watching what a daemon registers on
 * its stack, so it covers a new part by itself.
 */
import { strict as assert } from 'node:assert'
import { existsSync, readdirSync, readFileSync, readlinkSync, rmSync, statSync } from 'node:fs'
import { mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { mock } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { type Daemon, type DaemonOptions, startDaemon } from '../../../node/daemon.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { markHomeRestored } from '../../../node/home/marks.ts'
import { createHome, loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import { hideKeys } from '../../../node/keys/unlocked-keys.ts'
import { planSkippedHeight } from '../../../node/safety/restored-home.ts'
import { NodeError } from '../../../node/system/error.ts'
import { makeClosable } from '../../../node/system/files/closable-files.ts'
import { PART_STOP_MS } from '../../../node/system/limits.ts'
import { type RootLogger, SILENT } from '../../../node/system/log/logger.ts'
import { PartStack } from '../../../node/system/process/part-stack.ts'
import { systemClock } from '../../../node/system/time/clock.ts'
import { Trustee } from '../../../node/trustee/trustee.ts'
import { systemFiles } from '../../../storage/files.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aGenesis, privateKeyOf } from '../../support/ledger/ledger-builders.ts'
import { reservePorts } from '../../support/processes/ports.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { openHomeGuards } from '../../support/storage/guards.ts'

type Stop = () => unknown

interface Fault {
  /** Runs when a part has been registered. */
  afterStart?(part: string, stack: PartStack): void
  /** Runs in place of a part's `stop`. */
  stop?(part: string, stop: Stop): unknown
}

const { defer } = PartStack.prototype
const { setTimer } = systemClock
const FAULT = new NodeError('storage-failed', 'the planted fault')
const NOTE = 'the note of a clean stop'

/** Lists this process's sockets, child processes, timers and threads, and its open files in the home. */
function listOpen(home: string): readonly string[] {
  const files = readdirSync('/proc/self/fd').flatMap((fd) => {
    const path = `/proc/self/fd/${fd}`
    const target = existsSync(path) ? readlinkSync(path) : ''
    return target.startsWith(home) || target.startsWith('socket:') ? [target] : []
  })
  const children = readFileSync(`/proc/self/task/${process.pid}/children`, 'utf8')
  const handles = process.getActiveResourcesInfo().filter((kind) => /Timeout|MessagePort|Process/.test(kind))
  return [...files, children, ...handles].sort()
}

function listFileTimes(home: string): readonly string[] {
  const names = readdirSync(home, { recursive: true, encoding: 'utf8' })
  return names.map((name) => `${name} ${statSync(join(home, name), { bigint: true }).mtimeNs}`)
}

describe('the parts of a daemon', () => {
  let home: string
  let fault: Fault = {}
  let started: string[] = []
  let stopped: string[] = []
  let parts: readonly string[]
  let openBefore: readonly string[]
  /** Lets the time of the part that is stopping run out. */
  let endPatience: () => void

  async function start(planted: Fault = {}, options: Partial<DaemonOptions> = {}): Promise<Daemon> {
    ;[fault, started, stopped] = [planted, [], []]
    return startDaemon({
      home: hideKeys(await loadHomeWithKeys(home)),
      logger: SILENT as RootLogger,
      ...options,
    })
  }

  /** Starts a daemon, and checks that it opens its ports and signs a block. */
  async function startWell(planted?: Fault): Promise<Daemon> {
    const daemon = await start(planted)
    assert.ok(daemon.httpUrl && daemon.pagesUrl && daemon.addresses().length > 0)
    assert.deepEqual(daemon.diagnostics().faults?.closedPorts ?? [], [])
    const { height } = daemon.diagnostics()
    while (daemon.diagnostics().height === height) await wait(10)
    return daemon
  }

  async function requireAllClosed(part: string): Promise<void> {
    assert.deepEqual(stopped, started.toReversed(), part)
    // A closed handle leaves the list one turn of the event loop later.
    for (let turn = 0; turn < 500 && `${listOpen(home)}` !== `${openBefore}`; turn++) await wait(10)
    assert.deepEqual(listOpen(home), openBefore, part)
  }

  before(async () => {
    requireBuild()
    home = join(await mkdtemp(join(tmpdir(), 'psephos-lifetime-')), 'home')
    const port = await reservePorts(3)
    await createHome(home, {
      genesisFile: genesisFile(aGenesis({ validators: 1, heartbeatMs: 100 })),
      settings: {
        name: 'Athens',
        listen: [`/ip4/127.0.0.1/tcp/${port}`],
        peers: [],
        logLevel: 'info',
        httpListen: `127.0.0.1:${port + 1}`,
        pages: { listen: `127.0.0.1:${port + 2}` },
      },
      keys: {
        network: privateKeyOf('network'),
        validator: privateKeyOf('validator 1'),
        trusteeSeed: privateKeyOf('seed'),
      },
    })

    mock.method(PartStack.prototype, 'defer', function (this: PartStack, part: string, stop: Stop) {
      started.push(part)
      defer.call(this, part, () => {
        stopped.push(part)
        return fault.stop ? fault.stop(part, stop) : stop()
      })
      fault.afterStart?.(part, this)
    })
    mock.method(systemClock, 'setTimer', (afterMs: number, callback: () => void) => {
      if (afterMs === PART_STOP_MS) endPatience = callback
      return setTimer(afterMs, callback)
    })

    await (await startWell()).stop()
    parts = started
    assert.ok(
      ['the database', 'the WAL', 'consensus', 'the web server', NOTE].every((part) => parts.includes(part)),
    )
  })

  beforeEach(async () => {
    await wait(0)
    openBefore = listOpen(home)
  })

  after(() => {
    mock.restoreAll()
    rmSync(join(home, '..'), { recursive: true })
  })

  it('stop when one fails to start or to stop, and the next start works', async () => {
    for (const part of parts) {
      const failToStart = (name: string): void => {
        if (name === part) throw FAULT
      }
      await assert.rejects(start({ afterStart: failToStart }), FAULT)
      assert.equal(started.at(-1), part)
      await requireAllClosed(part)

      // This part never ends. When it does stop at last, it changes nothing in the home, unless it closes a file.
      let stopLate: Stop | undefined
      const hang = (name: string, stop: Stop): unknown => {
        if (name !== part) return stop()
        stopLate = stop
        setImmediate(endPatience)
        return new Promise(() => undefined)
      }
      const daemon = await startWell({ stop: hang })
      await assert.rejects(daemon.stop(), { code: 'failed', message: new RegExp(`^${part} did not stop`) })

      const times = listFileTimes(home)
      await Promise.try(stopLate!).catch(() => undefined)
      if (part !== 'the database' && part !== 'the WAL') assert.deepEqual(listFileTimes(home), times, part)
      await requireAllClosed(part)
    }
  })

  it('stop when all of them throw, or one reports a failure during the start', async () => {
    const daemon = await startWell({ stop: (_, stop) => Promise.try(stop).then(() => Promise.reject(FAULT)) })
    await assert.rejects(daemon.stop(), FAULT)
    await assert.rejects(daemon.done, FAULT)
    await requireAllClosed('all')

    await assert.rejects(
      start({ afterStart: (part, stack) => part === parts.at(-1) && stack.fail(FAULT) }),
      FAULT,
    )
    await requireAllClosed('a reported failure')
  })

  it('sign nothing after a failure, although a part above them is slow to stop', async () => {
    const stopTrustee = mock.method(Trustee.prototype, 'stop')
    let stack: PartStack | undefined
    let [stoppedTrustees, failedAt] = [0, 0]
    const failAndLinger = async (name: string, stop: Stop): Promise<unknown> => {
      if (name !== 'the web server') return stop()
      stack!.fail(FAULT)
      stoppedTrustees = stopTrustee.mock.callCount()
      failedAt = daemon.diagnostics().height
      // Ten heartbeats. Only a block that is already signed can still become final.
      await wait(1000)
      return stop()
    }

    const daemon: Daemon = await startWell({ afterStart: (_, own) => (stack = own), stop: failAndLinger })
    await daemon.stop()
    await assert.rejects(daemon.done, FAULT)
    assert.equal(stoppedTrustees, 1)
    assert.ok(daemon.diagnostics().height <= failedAt + 1)
  })

  it('serve no pages after a failure or a stop during the start', async () => {
    const info = mock.fn()
    const logger = { ...(SILENT as RootLogger), info }
    const afterStart = (part: string, stack: PartStack): unknown =>
      part === 'the port opener' && stack.fail(FAULT)
    await assert.rejects(start({ afterStart }, { logger }), FAULT)
    await requireAllClosed('a failure')

    await (await start({}, { logger, signal: AbortSignal.abort() })).done
    await requireAllClosed('a stop')
    const lines = info.mock.calls.map((call) => call.arguments[0])
    assert.deepEqual(
      lines.filter((line) => /^serving/.test(line)),
      ['serving HTTP', 'serving HTTP'],
    )
  })

  it('leave the note of a clean stop only if none has failed, and report the first error', async () => {
    const note = dataPaths(home).cleanStop
    const startWithoutNote = async (planted: Fault): Promise<Daemon> => {
      const daemon = await startWell(planted)
      rmSync(note, { force: true })
      return daemon
    }
    const failLater = async (name: string, stop: Stop): Promise<void> => {
      await stop()
      if (name === 'the chain') throw new Error('a later fault')
    }

    let stack: PartStack | undefined
    const failed = await startWithoutNote({ afterStart: (_, own) => (stack = own), stop: failLater })
    stack!.fail(FAULT)
    await assert.rejects(failed.done, FAULT)
    assert.ok(!existsSync(note))

    await assert.rejects((await startWithoutNote({ stop: failLater })).stop(), { message: 'a later fault' })
    assert.ok(!existsSync(note))

    const sound = await startWithoutNote({})
    await Promise.all([sound.stop(), sound.done])
    assert.ok(existsSync(note))
    await requireAllClosed('a clean stop')
  })
})

describe('a part that goes on after the files of the home have closed', () => {
  it('cannot open the last-signed record again', () =>
    inTemporaryDirectory(async (home) => {
      const files = makeClosable(systemFiles)
      await markHomeRestored(dataPaths(home), 'Restored.')
      const { guards } = await openHomeGuards(home, 0, files)
      await files.close()

      const recorded = { slot: { height: 1, round: 0, step: 3 }, hash: new Uint8Array(32) } as const
      await assert.rejects(guards.unlockSigning(planSkippedHeight(recorded)), { code: 'closed' })
      assert.deepEqual(readdirSync(dataPaths(home).data), ['restored'])
    }))
})
