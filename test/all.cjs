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
  /^test\/(?:kernel|release\/town|scenarios\/(?:simulator|elections-under|limits-of|long-list)|e2e\/(?:founding|demo|ceremony|membership|trustees|desk-killed))/

const files = readdirSync(__dirname, { recursive: true })
  .map((name) => join('test', name).replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.test.ts') && !/^test\/(?:browser|kernel)\//.test(path))
  // This file loads all tests of `test/kernel`.
  .concat('test/kernel/together.ts')
  .sort((one, other) => LONGEST.test(other) - LONGEST.test(one))

/** Gives each file its place between 0 and 1 in the order of its kind. */
const placed = (paths) => paths.map((path, index) => ({ path, place: index / paths.length }))
const waiting = placed(files.filter((path) => WAITING.test(path)))
const computing = placed(files.filter((path) => !WAITING.test(path)))

module.exports = {
  ...require('../.mocharc.json'),
  parallel: true,
  jobs: Math.min(availableParallelism() + 2, 8),
  exit: true,
  // The two kinds are mixed evenly, so that the processors have work while tests wait.
  spec: [...waiting, ...computing].sort((one, other) => one.place - other.place).map(({ path }) => path),
}
