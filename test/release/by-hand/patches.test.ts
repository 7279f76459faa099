/** Each test in the table of the patches to libp2p passes with its patch, and fails without it. */
import { strict as assert } from 'node:assert'
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { ROOT } from '../../../scripts/build/settings.ts'
import { type Libp2pPatch, PATCHES } from '../../support/network/patches.ts'

/** Without its patch, many a test waits for something that never happens. */
const WAIT_MS = 15_000

/** What a function does in place of its patch. All others return their first argument. */
const UNPATCHED: Readonly<Record<string, string>> = {
  directDials: 'return { dial: (...all) => components.connectionManager.openConnection(...all) }',
  forgetOnClockStep: 'return { start() {}, stop() {} }',
  hearKeptCopies: 'return { noteAccepted: () => true, noteOwn() {} }',
  paced:
    'wires.set(connection, { isWaiting: () => false, spend() {}, unsentBytes: () => 0, establish() {} });' +
    'return connection',
  strictNoise: 'return noise()',
  withFrameLimits: 'wireOf(connection.stream).establish(() => {}); return create(connection)',
}

/** Runs a patch's test with `code` at the start of the patch, and counts the tests that pass and fail. */
function run({ file, name, test, title }: Libp2pPatch, code: string): { passes: number; failures: number } {
  const hook = join(import.meta.dirname, 'without-patch.js')
  const options = ['--require', hook, '--exit', '--bail', '--timeout', `${WAIT_MS}`, '--reporter', 'dot']
  const { stdout, stderr } = spawnSync(
    process.execPath,
    ['node_modules/mocha/bin/mocha.js', ...options, '--fgrep', title, test],
    {
      cwd: ROOT,
      encoding: 'utf8',
      env: { ...process.env, PSEPHOS_WITHOUT: JSON.stringify({ file, name, code }) },
    },
  )
  assert.match(stdout, /\d+ passing/, stderr)
  assert.doesNotMatch(stdout, /ReferenceError|SyntaxError/)
  const count = (word: string): number => Number(RegExp(`(\\d+) ${word}`).exec(stdout)?.[1] ?? 0)
  return { passes: count('passing'), failures: count('failing') }
}

describe('a patch to libp2p', () => {
  for (const patch of PATCHES)
    it(`${patch.name} is needed by its test`, () => {
      const { passes, failures } = run(patch, '')
      assert.ok(passes > 0 && failures === 0, 'the test passes with the patch')
      const without = run(patch, UNPATCHED[patch.name] ?? 'return arguments[0]')
      assert.ok(without.failures > 0, 'the test fails without the patch')
    })
})
