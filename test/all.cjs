/**
 * Mocha's settings for all tests but those in a browser and in `release/by-hand`. `npm run test:long` runs the
 * tests that have `@long` in their title or in the title of their suite, and `npm test` runs all others.
 */
const { existsSync, readdirSync, readFileSync } = require('node:fs')
const { availableParallelism } = require('node:os')
const { dirname, join } = require('node:path')

/** Tests with real processes mostly wait. The others compute. */
const WAITING = /^test\/(?:e2e|release)\//
/** These files take longest, so they begin first. */
const LONGEST =
  /^test\/(?:kernel|release\/(?:town|installed|container|released|upgrade)|scenarios\/(?:simulator|elections-under|limits-of|long-list)|e2e\/(?:founding|demo|ceremony|membership|trustees|desk-killed))/

const isOnlyLong =
  process.argv.includes('@long') && !process.argv.some((word) => /^(?:-i|--invert)$/.test(word))

/** Whether the tag is in a file, or in any file of `test/` that it imports, also indirectly. */
function mayHaveLongTests(path) {
  const reached = new Set([join(__dirname, '..', path)])
  for (const file of reached) {
    const text = readFileSync(file, 'utf8')
    if (text.includes('@long')) return true
    for (const [, name] of text.matchAll(/'(\.[^'\n]+\.ts)'/g)) {
      const imported = join(dirname(file), name)
      if (imported.startsWith(__dirname) && existsSync(imported)) reached.add(imported)
    }
  }
  return false
}

const files = readdirSync(__dirname, { recursive: true })
  .map((name) => join('test', name).replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.test.ts') && !/^test\/(?:browser|kernel|release\/by-hand)\//.test(path))
  // Many files build chains and elections as soon as they are loaded.
  .filter((path) => !isOnlyLong || mayHaveLongTests(path))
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
