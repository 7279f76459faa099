/** `test/e2e/confinement.test.ts` has an intruder in the real web server. */
import { strict as assert } from 'node:assert'
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { type Confinement, PLAN_VARIABLE, REPORT_FD } from '../../../../node/system/sandbox/confinement.ts'
import { type ConfinedOptions, startConfined } from '../../../../node/system/sandbox/start-confined.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { until } from '../../../support/journeys/until.ts'
import { LINUX, skipWithout } from '../../../support/programs/needs.ts'
import { ROOT } from '../../../support/source/source-files.ts'

/** Runs a program beside the file `secret`. Returns its confinement and its output. */
function run(
  code: string,
  choose: (directory: string) => Partial<ConfinedOptions> = () => ({}),
): Promise<readonly [confinement: string, output: string]> {
  return inTemporaryDirectory(async (directory) => {
    const program = join(directory, 'program/main.mjs')
    mkdirSync(join(directory, 'program'))
    // Node.js discards the unread output of a child that has ended, so the program waits for its input.
    writeFileSync(program, `process.stdin.resume();${code}`)
    writeFileSync(join(directory, 'secret'), '')
    const { child, confinement } = await startConfined({
      program,
      nodeOptions: [],
      readable: [],
      outgoingPorts: [],
      niceness: 0,
      secrets: [join(directory, 'secret')],
      ...choose(directory),
    })
    child.stdin.end()
    return [confinement.isConfined ? 'confined' : confinement.reason, (await text(child.stdout)).trim()]
  })
}

/** Runs the sandbox itself, so that variables reach it. They stand in for another build of Node.js. */
function confineWith(variables: NodeJS.ProcessEnv, secret: string): Confinement {
  const plan = {
    command: ['--eval', ''],
    readable: [ROOT],
    outgoingPorts: [],
    niceness: 0,
    secrets: [secret],
    parentPid: process.pid,
  }
  const { output, stderr } = spawnSync(process.execPath, [join(ROOT, 'node/system/sandbox/confine.ts')], {
    env: { ...variables, [PLAN_VARIABLE]: JSON.stringify(plan) },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    encoding: 'utf8',
  })
  return JSON.parse(output[REPORT_FD] || assert.fail(stderr))
}

describe('a confined child', () => {
  before(function () {
    skipWithout(this, LINUX)
  })

  it("has none of the parent's variables, and no capability but that for low ports", async () => {
    const [confinement, output] = await run(`
      import { readFileSync } from 'node:fs'
      const held = BigInt('0x' + /CapPrm:\\s(\\w+)/.exec(readFileSync('/proc/self/status', 'utf8'))[1])
      console.log(process.env.PATH, process.env.PSEPHOS_SANDBOX, held & ~1024n)`)
    assert.deepEqual([confinement, output], ['confined', 'undefined undefined 0n'])
  })

  it('runs, but counts as unconfined, if a secret is readable or missing', async () => {
    for (const choose of [
      (directory: string) => ({ readable: [directory] }),
      (directory: string) => ({ secrets: [join(directory, 'secret'), join(directory, 'missing')] }),
      () => ({ secrets: [] }),
    ])
      assert.deepEqual(await run('console.log(1)', choose), ['unproven', '1'])
  })

  it('runs unconfined if Node.js needs a file that the sandbox denies', async () => {
    const needFile = (directory: string) => ({ nodeOptions: ['--require', join(directory, 'secret')] })
    assert.deepEqual(await run('console.log(1)', needFile), ['failed', '1'])
  })

  it("reads OpenSSL's configuration in any folder, but not the files beside it", () =>
    inTemporaryDirectory(async (directory) => {
      const [OPENSSL_CONF, secret] = [join(directory, 'openssl.cnf'), join(directory, 'secret')]
      for (const path of [OPENSSL_CONF, secret]) writeFileSync(path, '')
      assert.deepEqual(confineWith({ OPENSSL_CONF }, secret), { isConfined: true })
    }))

  it('names node:ffi if Node.js lacks it', () => {
    const confinement = confineWith({ NODE_OPTIONS: '--no-experimental-ffi' }, ROOT)
    assert.match(confinement.isConfined ? '' : confinement.detail, /node:ffi/)
  })

  it('ends with a killed parent, although it ignores its input', () =>
    inTemporaryDirectory(async (directory) => {
      const program = join(directory, 'main.mjs')
      writeFileSync(program, 'setInterval(() => {}, 1000)')
      const options = {
        program,
        nodeOptions: [],
        readable: [],
        outgoingPorts: [],
        niceness: 0,
        secrets: [ROOT],
      }
      const code = `
        const { startConfined } = await import(${JSON.stringify(join(ROOT, 'node/system/sandbox/start-confined.ts'))})
        console.log((await startConfined(${JSON.stringify(options)})).child.pid)
        process.kill(process.pid, 'SIGKILL')`
      const pid = Number(await text(spawn(process.execPath, ['--eval', code]).stdout))
      assert.ok(pid > 0)

      // An ended process has no arguments, even before the system has removed it.
      const readArguments = (): Promise<string> => readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')
      await until('the child has ended', async () => (await readArguments()) === '')
    }))

  it('connects only if it has outgoing ports', async () => {
    await using server = createServer((connection) => connection.end('hello')).listen(0, '127.0.0.1')
    await once(server, 'listening')
    const { port } = server.address() as AddressInfo
    const code = `(await import('node:net')).connect(${port}, '127.0.0.1').pipe(process.stdout)`
    assert.deepEqual(await run(code, () => ({ outgoingPorts: [port] })), ['confined', 'hello'])
    assert.deepEqual(await run(code), ['confined', ''])
  })
})
