/** Decides by its folder which command runs a test, and makes mocha's settings for that command. */
const { readdirSync } = require('node:fs')
const { availableParallelism } = require('node:os')
const { join } = require('node:path')

/** The folders of `npm test`, besides the files at the top of `test/`. */
const QUICK = [
  'journeys/readme',
  'vectors',
  'unit/base',
  'unit/crypto',
  'unit/election',
  'unit/ledger',
  'unit/consensus',
  'unit/storage',
  'unit/network',
  'unit/client',
  'unit/node',
]
/** These folders have commands of their own. `npm run test:long` runs all remaining folders. */
const SEPARATE = ['browser', 'release/by-hand', 'systemd']
/** Tests with real processes mostly wait. The others compute. */
const WAITING = ['e2e', 'journeys', 'release']
/** These files take longest, so they begin first. */
const LONGEST =
  /^test\/(?:kernel|journeys|property\/orders|unit\/desk\/polling\/corrected|release\/(?:town|installed|container|released|upgrade)|scenarios\/(?:simulator|elections-under|limits-of|long-list)|e2e\/(?:founding|demo|ceremony|membership|trustees|desk-killed))/

const isIn = (folders, path) => folders.some((folder) => path.startsWith(`test/${folder}/`))
const isQuick = (path) => isIn(QUICK, path) || path.split('/').length === 2

const files = readdirSync(join(__dirname, '..'), { recursive: true })
  .map((name) => join('test', name).replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.test.ts') && !isIn([...SEPARATE, 'kernel'], path))
  // This file loads all tests of `test/kernel`.
  .concat('test/kernel/together.ts')
  .sort((one, other) => LONGEST.test(other) - LONGEST.test(one))

/** Mixes waiting and computing tests evenly, so that the processors have work while tests wait. */
function interleave(paths) {
  return [true, false]
    .map((isWaiting) => paths.filter((path) => isIn(WAITING, path) === isWaiting))
    .flatMap((kind) => kind.map((path, index) => ({ path, share: index / kind.length })))
    .sort((one, other) => one.share - other.share)
    .map(({ path }) => path)
}

/** Returns mocha's settings. `waitingJobs` is the number of files that are expected to wait at a time. */
function settings(paths, waitingJobs) {
  const jobs = Math.min(availableParallelism() + waitingJobs, 8)
  return { ...require('../../.mocharc.json'), parallel: true, jobs, exit: true, spec: interleave(paths) }
}

const quick = files.filter(isQuick)
const long = files.filter((path) => !isQuick(path))
module.exports = { quick: settings(quick, 1), long: settings(long, 2) }
