/**
 * Measures an enrolment server that has many entries: what a further one costs its processor, memory and
 * disk, how long the server takes to start with all of them, and how fast a registrar verifies them again for
 * the roll. Devices and provider are in the process of the measurement. They put most entries into the
 * database of the server before it starts, with tokens that take little time to sign; the server takes the
 * last ones over HTTP. Times are those of a core, so other programs change them little.
 */
import { fork } from 'node:child_process'
import { generateKeyPairSync, sign } from 'node:crypto'
import { once } from 'node:events'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { EntryStore } from '../../apps/enrolment/entries/entry-store.ts'
import { readVoterList } from '../../apps/office/index.ts'
import { toHex, unwrap, utf8 } from '../../core/base/index.ts'
import { systemRandom } from '../../node/system/random.ts'
import { openLevelDatabase } from '../../storage/index.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { SERVER_ELECTION } from '../support/enrolment/enrolment-server.ts'
import { anIdentityProvider, type IdentityProvider } from '../support/enrolment/identity-provider.ts'
import { anOpenEntry } from '../support/enrolment/log-in-entries.ts'
import { mergeEvidence } from '../support/enrolment/merge.ts'
import { bytesIn } from './daemons.ts'
import type { DeskOrder, DeskUse } from './enrolment-desk.ts'
import { type BenchOptions, type BenchReporter, progress } from './report.ts'

/** Devices that make or hand in entries at the same time. */
const AT_ONCE = 32
/** Entries that the server takes over HTTP. */
const HANDED_IN = 3000
const PROGRESS_EVERY = 10_000

/** Prints `enrolment.*`. */
export async function run(report: BenchReporter, { voters: count }: BenchOptions): Promise<void> {
  await inTemporaryDirectory(async (directory) => {
    const provider = await anIdentityProvider({})
    const emails = Array.from({ length: count }, (_, i) => `v${i}@town.example`)
    const order: DeskOrder = {
      issuer: provider.issuer,
      network: toHex(systemRandom(32)),
      voters: `name,email\n${emails.map((email, i) => `Voter ${i},${email}`).join('\n')}\n`,
      database: join(directory, 'entries'),
      evidence: join(directory, 'evidence'),
    }
    const early = Math.max(0, count - HANDED_IN)
    await fill(order, emails.slice(0, early))
    const first = await startDesk(order)
    await handInAll(first.before, emails.slice(early), order, provider)
    const after = await first.ask('use')
    const entry = (after.coreMs - first.before.coreMs) / (count - early)
    report('enrolment.entry', entry, 'ms', { note: `a core's time for an entry; ${early} were there before` })
    report('enrolment.memory', after.memory, 'MB', { note: `with ${after.enrolled} entries` })
    await first.ask('export')
    await first.ask('stop')
    report('enrolment.disk', bytesIn(order.database) / count, 'bytes', { note: 'an entry on disk' })
    const second = await startDesk(order)
    const { coreMs, enrolled, memory } = second.before
    const note = `a core's time to start with ${enrolled} entries; ${Math.round(memory)} MB of memory`
    report('enrolment.start', coreMs / 1000, 's', { note })
    await second.ask('stop')
    await provider.stop()
    const start = process.cpuUsage()
    const merged = await mergeEvidence([order.evidence], unwrap(readVoterList(utf8(order.voters))))
    const { user, system } = process.cpuUsage(start)
    if (merged.enrolled !== count) throw new Error(`only ${merged.enrolled} of ${count} entries count`)
    report('enrolment.roll', (user + system) / 1e6, 's', {
      note: `a core's time to verify ${merged.enrolled} entries for the roll`,
    })
  })
}

/** Starts a server, and says what it has used when it is open. */
async function startDesk(order: DeskOrder): Promise<{
  readonly before: DeskUse
  readonly ask: (what: 'use' | 'export' | 'stop') => Promise<DeskUse>
}> {
  const child = fork(fileURLToPath(new URL('enrolment-desk.ts', import.meta.url)), {
    execArgv: ['--import', 'tsx/esm'],
  })
  const answer = async (): Promise<DeskUse> => ((await once(child, 'message')) as [DeskUse])[0]
  child.send(order)
  const before = await answer()
  return {
    before,
    ask: (what) => {
      child.send(what)
      return answer()
    },
  }
}

/**
 * Makes entries, and puts them into the database of a server that is not running. An elliptic curve signs
 * their tokens, which is faster than RSA, and slower to verify.
 */
async function fill({ database, network, issuer }: DeskOrder, emails: readonly string[]): Promise<void> {
  const { book } = await EntryStore.open(await openLevelDatabase(database), () => undefined)
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  await book.keepKeys([{ ...publicKey.export({ format: 'jwk' }), kty: 'EC', kid: 'fast' }])
  const at = Math.floor(Date.now() / 1000)
  const partOf = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url')
  await forEach(emails, 'entries made', async (email, place) => {
    const { nonce, with: withToken } = anOpenEntry({ network, election: SERVER_ELECTION })
    const claims = {
      iss: issuer,
      iat: at,
      auth_time: at,
      sub: email,
      email,
      email_verified: true,
      aud: 'desk-1',
      nonce,
    }
    const signed = `${partOf({ alg: 'ES256', kid: 'fast' })}.${partOf(claims)}`
    const signature = sign('sha256', Buffer.from(signed), { key: privateKey, dsaEncoding: 'ieee-p1363' })
    const entry = withToken(`${signed}.${signature.toString('base64url')}`)
    await book.enter({ entry, nonce, place, at, isTold: false })
  })
  await book.close()
}

async function handInAll(
  { address }: DeskUse,
  emails: readonly string[],
  { network }: DeskOrder,
  provider: IdentityProvider,
): Promise<void> {
  await forEach(emails, 'entries handed in', async (email) => {
    const { nonce, with: withToken } = anOpenEntry({ network, election: SERVER_ELECTION })
    const entry = withToken(await provider.token({ sub: email, email, aud: 'desk-1', nonce }))
    const answer = await fetch(`${address}entries`, { method: 'POST', body: JSON.stringify(entry) })
    const text = await answer.text()
    if (answer.status !== 200) throw new Error(text)
  })
}

/** Calls `use` for each e-mail address, some at the same time. */
async function forEach(
  emails: readonly string[],
  what: string,
  use: (email: string, place: number) => Promise<void>,
): Promise<void> {
  const waiting = emails.entries()
  const device = async (): Promise<void> => {
    for (const [i, email] of waiting) {
      await use(email, i)
      if (i > 0 && i % PROGRESS_EVERY === 0) progress(`${what}: ${i} of ${emails.length}`)
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, device))
}
