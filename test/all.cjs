/**
 * Mocha's settings for all tests but those in a browser. `npm run test:long` runs the tests that have `@long`
 * in their title or in the title of their suite, and `npm test` runs all others.
 */
const { readdirSync } = require('node:fs')
const { availableParallelism } = require('node:os')
const { join } = require('node:path')

/** Tests with real processes mostly wait. The others compute. */
const WAITING = /^test\/(?:e2e|release)\//
/** These files take longest, so they begin first. */
const LONGEST =
  /\/(?:together|town|upgrade|simulator|elections-under-attack|limits-of-a-party|long-list|log-in|founding|demo|ceremony|membership|trustees)\./

const files = readdirSync(__dirname, { recursive: true })
  .map((name) => join('test', name).replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.test.ts') && !/^test\/(?:browser|kernel)\//.test(path))
  // This file loads all tests of `test/kernel`.
  .concat('test/kernel/together.ts')
  .sort((one, other) => LONGEST.test(other) - LONGEST.test(one))

const waiting = files.filter((path) => WAITING.test(path))
const computing = files.filter((path) => !WAITING.test(path))

module.exports = {
  ...require('../.mocharc.json'),
  parallel: true,
  jobs: Math.min(availableParallelism() + 2, 8),
  exit: true,
  // The two kinds alternate, so that the processors have work while tests wait.
  spec: computing.flatMap((path, index) => [...waiting.slice(index, index + 1), path]),
}
