/**
 * `node test/tools/patches/main.ts [PATCH...]` runs each test in the table of the patches to libp2p twice. It
 * must pass with its patch, and fail without it. Exits with 1 if one does not.
 */
import { strict as assert } from 'node:assert'
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { ROOT } from '../../../scripts/build/settings.ts'
import { type Libp2pPatch, PATCHES, UNPATCHED } from '../../support/network/patches.ts'

/** Without its patch, many a test waits for something that never happens. */
const WAIT_MS = 15_000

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

/** Returns what is wrong with a patch's test, if anything. */
function faultOf(patch: Libp2pPatch): string | undefined {
  const { passes, failures } = run(patch, '')
  if (passes === 0 || failures > 0) return 'its test does not pass with it'
  const without = run(patch, UNPATCHED[patch.name] ?? 'return arguments[0]')
  return without.failures === 0 ? 'its test passes without it' : undefined
}

const names = PATCHES.map(({ name }) => name)
const chosen = process.argv.length > 2 ? process.argv.slice(2) : names
for (const name of [...chosen, ...Object.keys(UNPATCHED)])
  assert.ok(names.includes(name), `network/patches/README.md has no patch ${name}`)

for (const patch of PATCHES.filter(({ name }) => chosen.includes(name))) {
  const fault = faultOf(patch)
  process.stdout.write(`${patch.name}: ${fault ?? 'needed'}\n`)
  if (fault !== undefined) process.exitCode = 1
}
