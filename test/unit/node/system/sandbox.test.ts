/** `test/e2e/confinement.test.ts` has an intruder in the real web server. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { type ConfinedOptions, startConfined } from '../../../../node/system/sandbox/start-confined.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { LINUX, skipWithout } from '../../../support/programs/needs.ts'

/** Runs a program beside the file `secret`. Returns its confinement and its output. */
function run(
  code: string,
  choose: (directory: string) => Partial<ConfinedOptions> = () => ({}),
): Promise<readonly [confinement: string, output: string]> {
  return inTemporaryDirectory(async (directory) => {
    const program = join(directory, 'program/main.mjs')
    mkdirSync(join(directory, 'program'))
    writeFileSync(program, code)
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
    return [confinement.isConfined ? 'confined' : confinement.reason, (await text(child.stdout)).trim()]
  })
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

  it('connects only if it has outgoing ports', async () => {
    await using server = createServer((connection) => connection.end('hello')).listen(0, '127.0.0.1')
    await once(server, 'listening')
    const { port } = server.address() as AddressInfo
    const code = `(await import('node:net')).connect(${port}, '127.0.0.1').pipe(process.stdout)`
    assert.deepEqual(await run(code, () => ({ outgoingPorts: [port] })), ['confined', 'hello'])
    assert.deepEqual(await run(code), ['confined', ''])
  })
})
