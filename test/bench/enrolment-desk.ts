/**
 * An enrolment server in a process of its own, so that its time and memory can be measured. The measurement
 * controls it by messages.
 */
import { once } from 'node:events'
import { writeEvidence } from '../../apps/enrolment/evidence/file.ts'
import { openLevelDatabase } from '../../storage/index.ts'
import { anEnrolmentServer, anEnrolmentSigner } from '../support/enrolment/enrolment-server.ts'
import { privateKeyOf } from '../support/ledger/ledger-builders.ts'

/** What the process is told at its start. */
export interface DeskOrder {
  readonly issuer: string
  /** The list of voters as CSV. */
  readonly voters: string
  readonly network: string
  /** Where the entries are. */
  readonly database: string
  /** The file for the evidence, which the message `export` writes. */
  readonly evidence: string
}

/** What the server has used until now: a core's time in milliseconds, and memory in megabytes. */
export interface DeskUse {
  readonly address: string
  readonly enrolled: number
  readonly coreMs: number
  readonly memory: number
}

const DAY_MS = 86_400_000

const [order] = (await once(process, 'message')) as [DeskOrder]
const { issuer, voters, network, database, evidence } = order
// Without the time to load the code, which differs between source and package.
const start = process.cpuUsage()
const desk = await anEnrolmentServer({
  provider: { issuer },
  voters,
  network,
  // Most log-ins were made before the server starts.
  settings: { opensAt: Date.now() - DAY_MS },
  dependencies: { database: await openLevelDatabase(database) },
})

function use(): DeskUse {
  const { user, system } = process.cpuUsage(start)
  const memory = process.memoryUsage.rss() / 1e6
  return { address: desk.address, enrolled: desk.book.enrolled, coreMs: (user + system) / 1000, memory }
}

process.on('message', async (message) => {
  const { terms, book } = desk
  if (message === 'export') {
    const key = anEnrolmentSigner(network, terms.election, privateKeyOf('registrar 1'), 4e12)
    await writeEvidence(evidence, { terms, electionName: 'E', registrar: 'R' }, book, key)
  }
  if (message === 'stop') await desk.stop()
  process.send?.(use())
  if (message === 'stop') process.disconnect()
})
process.send?.(use())
