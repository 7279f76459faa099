/**
 * Mocha's settings for `npm run test:slow`. Tests with real processes mostly wait, and the others compute, so the two kinds take turns: both are under way
 * at any time, and neither processors nor waiting tests are left at the end. Those that take a minute or more begin first.
 */
const { readdirSync } = require('node:fs')
const { join } = require('node:path')

const LONGEST =
  /\/(?:kernel\/together|scenarios\/(?:simulator|exchange|elections-under-attack)\.test|e2e\/(?:log-in|repair|faults|health|founding|demo|ceremony|membership)\.test)\.ts$/

/** Returns the tests below some folders. */
const testsIn = (...folders) =>
  folders
    .flatMap((folder) =>
      readdirSync(join(__dirname, folder), { recursive: true }).map((name) => join(__dirname, folder, name)),
    )
    .filter((path) => path.endsWith('.test.ts'))

/** Returns tests, each with its place from 0 to 1 in the order of all of them. */
const placed = (paths) =>
  paths
    .sort((one, other) => LONGEST.test(other) - LONGEST.test(one))
    .map((path, index, { length }) => ({ path, place: (index + 0.5) / length }))

module.exports = {
  ...require('../.mocharc.json'),
  parallel: true,
  jobs: 4,
  exit: true,
  spec: [
    ...placed(testsIn('e2e')),
    ...placed([
      ...testsIn('scenarios', 'simulator', 'property', 'interop'),
      join(__dirname, 'kernel/together.ts'),
    ]),
  ]
    .sort((one, other) => one.place - other.place)
    .map(({ path }) => path),
}
