/**
 * Runs at the start of every test process. Makes mocha load TypeScript files correctly, and property tests
 * repeatable.
 */
import { rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { buildLocales } from '../../scripts/build/locales.ts'
import { SEED } from './basics/depth.ts'
import { memoizeScrypt } from './basics/memoized-scrypt.ts'

// The source imports the compiled translations, which are not in git.
await buildLocales()

memoizeScrypt()

// `psephos vote` stores a ballot until it is final, and sends it again before the voter's next one. Each test
// process stores ballots in its own directory, because many tests use the same election and credential.
const state = join(tmpdir(), `psephos-test-state-${process.pid}`)
process.env.XDG_STATE_HOME = state
process.on('exit', () => rmSync(state, { recursive: true, force: true }))

// The programs that tests start must not find a developer's own node.
delete process.env.PSEPHOS_HOME

// mocha first tries `require`, which runs a TypeScript file without removing its types if it happens to be
// valid JavaScript: `f<{ a: boolean }>(b)` is a comparison then. mocha imports the files that it cannot
// require.
createRequire(import.meta.url).extensions['.ts'] = (_module, file) => {
  throw new SyntaxError(`${file} is imported`)
}

// Another seed searches elsewhere: PSEPHOS_SEED=2 npx mocha FILE
fc.configureGlobal({ seed: SEED })
