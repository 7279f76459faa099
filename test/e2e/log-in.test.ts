/**
 * An election whose voters log in at a real identity provider. It has three enrolment desks and two daemons.
 * An exchange hides which credential belongs to which voter. The voters use the command. Requests do what
 * their browser would do: they fill in the provider's form, and open the page to which it leads back.
 */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import type { Entry } from '../../client/index.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import type { LoggedVoter } from '../support/enrolment/forbidden-in-logs.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'
import { inTime } from './in-time.ts'
import {
  aLogInOffice,
  checkArchives,
  checkLogs,
  draftExchanged,
  type Enrolling,
  enrolByCommand,
  type LogInOffice,
  type LogInTimes,
  type OpenDesk,
  openDesks,
  rollOfTickets,
  settled,
  signRoll,
} from './log-in-office.ts'
import { reservePorts } from './ports.ts'
import { type CommandRun, psephos, psephosJson, requireBuild } from './processes.ts'
import { aTown } from './town.ts'

const VOTERS: readonly string[] = ['ada', 'ben', 'cleo', 'dora']
/**
 * How much longer everything takes than on a quiet machine, tried one after the other: if the roll is late,
 * an election is abandoned.
 */
const PATIENCE: readonly number[] = [1, 3, 9]

const timesFor = (patience: number): LogInTimes => ({
  enrolled: 36 * patience,
  exchange: [50 * patience, 64 * patience],
  vote: [88 * patience, 98 * patience],
})

describe('an election whose voters log in @long', function () {
  this.timeout(900_000)
  before(function () {
    requireBuild()
    requireBeleniosTool(this)
  })

  it('gets a roll that nobody can link to names, although a desk dies, and counts the votes', () =>
    inTemporaryDirectory(async (directory) => {
      const path = (name: string): string => join(directory, name)
      const town = await aTown(directory, 2, ['--registrars', '3'])
      const people = { voters: VOTERS, others: ['stranger'], twins: ['twin'] }
      const office = await aLogInOffice(town, { ...people, port: await reservePorts(3), pages: [], path })
      try {
        await inTime(PATIENCE, (patience) => isHeld(office, timesFor(patience)))
      } finally {
        await office.provider.stop()
        await town.close()
      }
    }))
})

/** Holds the election. Returns false if this machine was too slow for its times. */
async function isHeld(office: LogInOffice, times: LogInTimes): Promise<boolean> {
  const election = await draftExchanged(office, times)
  const { uuid, exchange, startedAt } = election
  const desks = await openDesks(office, election)
  try {
    // Key ceremonies and desks took too long: voters could not enrol in time.
    if (Date.now() - startedAt > times.enrolled * 700) return false
    const files = await enrolAll(office, election, desks).catch((error: unknown) => {
      if (Date.now() - startedAt < times.enrolled * 1000) throw error
      return undefined
    })
    // Enrolment ended before all voters had logged in.
    if (files === undefined) return false
    await signRoll(office, exchange, await rollOfTickets(office, election, desks.slice(0, 2)))
    if ((await settled(office, exchange, 'tallied')) !== 'tallied') return false
    const out = office.path(`roll-${uuid}`)
    await psephosJson(['roll', 'exchange', uuid, '--out', out, ...office.home])
    await signRoll(office, uuid, join(out, 'roll.json'))
    await checkRoll(office, uuid, files)
    if ((await settled(office, uuid, 'open')) !== 'open') return false
    if (!(await voteAll(office, uuid, files))) return false
    assert.equal(await settled(office, uuid, 'tallied'), 'tallied')
    const credentials = files.map((file) => readFileSync(file, 'utf8').trim())
    await checkArchives(office, election, credentials)
    checkLogs(office, desks, files.map(loggedVoter))
    return true
  } finally {
    await Promise.all(desks.map((desk) => desk.process.stop()))
  }
}

/** Has all voters enrol, and one of them twice. Returns the files of the credentials that count. */
async function enrolAll(
  office: LogInOffice,
  { uuid }: Enrolling,
  desks: readonly OpenDesk[],
): Promise<readonly string[]> {
  const [own, second, third] = desks.map(({ address }) => address)
  const enrol = (name: string, desk = own, file = `${name}-${uuid}.txt`): Promise<CommandRun> =>
    enrolByCommand(office, name, ['--election', uuid, '--log-in', desk ?? '', '--out', office.path(file)])
  const lost = await enrol('ada', own, `lost-${uuid}.txt`)
  assert.equal(lost.exitCode, 0, lost.stderr)
  assert.match(lost.stdout, /The registrars cannot see whether you vote/)
  assert.match(lost.stdout, /3 desks have stored your entry/)
  const refused = await Promise.all([enrol('stranger', second), enrol('twin', third)])
  assert.match(refused[0].stderr, /^error: not-on-list: /m)
  assert.match(refused[1].stderr, /^error: several-on-list: /m)
  // A log-in has the time of its second, and only a later one replaces an entry.
  await wait(1100)
  await desks[2]!.process.kill()
  const runs = await Promise.all(VOTERS.map((voter) => enrol(voter)))
  for (const run of runs) {
    assert.equal(run.exitCode, 0, run.stderr)
    assert.match(run.stdout, /2 desks have stored your entry/)
    assert.match(run.stderr, /has not stored your entry: .*Most desks have, which is enough/)
  }
  return VOTERS.map((voter) => office.path(`${voter}-${uuid}.txt`))
}

/** Everybody is on the roll. The lost credential is not. */
async function checkRoll({ home, path }: LogInOffice, uuid: string, files: readonly string[]): Promise<void> {
  const check = (file: string): Promise<CommandRun> =>
    psephos(['credentials', 'check', uuid, '--credential', file, ...home])
  const lost = await check(path(`lost-${uuid}.txt`))
  assert.match(lost.stderr, /unknown-credential: .*show \S+enrolment\.json to .*the town hall/)
  for (const run of await Promise.all(files.map(check))) assert.equal(run.exitCode, 0, run.stderr)
}

/**
 * Everybody votes: the first half yes, the others no. Returns false if the vote was over before, because this
 * machine is too busy.
 */
async function voteAll({ home }: LogInOffice, uuid: string, files: readonly string[]): Promise<boolean> {
  const runs = await Promise.all(
    files.map((file, i) => {
      const answers = ['--answers', i < files.length / 2 ? '[[1,0]]' : '[[0,1]]']
      return psephos(['vote', uuid, '--credential', file, ...answers, '--keep', `${file}.kept`, ...home])
    }),
  )
  const failed = runs.filter((run) => run.exitCode !== 0)
  for (const run of failed) assert.match(run.stderr, /^error: not-open: /m)
  return failed.length === 0
}

/** What must be in no log of a voter who has enrolled by the command. */
function loggedVoter(file: string, i: number): LoggedVoter {
  const { entry, nonce } = JSON.parse(readFileSync(`${file}.enrolment.json`, 'utf8')) as {
    readonly entry: Omit<Entry, 'token'>
    readonly nonce: string
  }
  const name = VOTERS[i]!
  return { called: [`${name} ${i}`, `${name}@town.example`], nonce, entry: { ...entry, token: '' } }
}
