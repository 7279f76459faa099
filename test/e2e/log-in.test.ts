/**
 * Three enrolment servers and a node in this process, and a real identity provider. An exchange hides which
 * credential belongs to which voter. `journeys/log-in.test.ts` runs a server as a process. Requests do
 * what a voter's browser would do: they fill in the provider's form, and open the page to which it leads back.
 */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Entry } from '../../client/api/enrolment-messages.ts'
import { answersFile } from '../support/basics/answers-file.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { type SkipTo, withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import type { LoggedVoter } from '../support/enrolment/forbidden-in-logs.ts'
import {
  aLogInOffice,
  checkArchives,
  checkLogs,
  draftExchanged,
  type EnrollingElection,
  enrolByCommand,
  type LogInOffice,
  type LogInTimes,
  openEnrolmentServers,
  rollOfTickets,
  type SpawnedEnrolmentServer,
  settled,
  signRoll,
} from '../support/enrolment/log-in-office.ts'
import { reservePorts } from '../support/processes/ports.ts'
import { HERE, type ProcessRun, psephos, psephosJson, requireBuild } from '../support/processes/processes.ts'
import { aTownHere, skipToClosing, untilFrozen } from '../support/processes/town.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'

const VOTERS: readonly string[] = ['ada', 'ben', 'cleo', 'dora']
const TIMES: LogInTimes = { enrolled: 3600, exchange: [7200, 10_800], vote: [14_400, 18_000] }

describe('an election whose voters log in', () => {
  before(function () {
    requireBuild()
    requireBeleniosTool(this)
  })

  it('gets an unlinkable roll although a server stops, and counts the votes', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const path = (name: string): string => join(directory, name)
      const town = await aTownHere(directory, 1, ['--registrars', '3'])
      const people = { voters: VOTERS, others: ['stranger'], twins: ['twin'] }
      const office = await aLogInOffice(town, { ...people, port: await reservePorts(3), pages: [], path })
      try {
        await holdElection(office, skipTo)
      } finally {
        await office.provider.stop()
        await town.close()
      }
    }))
})

async function holdElection(office: LogInOffice, skipTo: SkipTo): Promise<void> {
  const { town } = office
  const election = await draftExchanged(office, TIMES)
  const { uuid, exchange, startedAt } = election
  const skipToSecond = (second: number): void => skipTo(startedAt + second * 1000)
  const desks = await openEnrolmentServers(office, election, HERE)
  try {
    const files = await enrolAll(office, election, desks, skipTo)
    skipToSecond(TIMES.enrolled)
    await signRoll(office, exchange, await rollOfTickets(office, election, desks.slice(0, 2)))
    await untilFrozen(town, exchange)
    skipToSecond(TIMES.exchange[0])
    await town.client.waitFor(exchange, ({ voted }) => voted === VOTERS.length, MAX_WAIT_MS)
    skipToSecond(TIMES.exchange[1])
    assert.equal(await settled(office, exchange, 'tallied'), 'tallied')
    const out = office.path(`roll-${uuid}`)
    await psephosJson(['roll', 'exchange', uuid, '--out', out, ...office.home])
    await signRoll(office, uuid, join(out, 'roll.json'))
    await checkRoll(office, uuid, files)
    await untilFrozen(town, uuid)
    skipToSecond(TIMES.vote[0])
    assert.equal(await settled(office, uuid, 'open'), 'open')
    await voteAll(office, uuid, files)
    await skipToClosing(town, uuid, skipTo)
    assert.equal(await settled(office, uuid, 'tallied'), 'tallied')
    const credentials = files.map((file) => readFileSync(file, 'utf8').trim())
    await checkArchives(office, election, credentials)
    checkLogs(office, desks, files.map(loggedVoter))
  } finally {
    await Promise.all(desks.map((desk) => desk.process.stop()))
  }
}

/** Has all voters enrol, and one of them twice. Returns the files of the credentials that count. */
async function enrolAll(
  office: LogInOffice,
  { uuid }: EnrollingElection,
  desks: readonly SpawnedEnrolmentServer[],
  skipTo: SkipTo,
): Promise<readonly string[]> {
  const [own, second, third] = desks.map(({ address }) => address)
  const enrol = (name: string, desk = own, file = `${name}-${uuid}.txt`): Promise<ProcessRun> =>
    enrolByCommand(office, name, ['--election', uuid, '--log-in', desk ?? '', '--out', office.path(file)])
  const lost = await enrol('ada', own, `lost-${uuid}.txt`)
  assert.equal(lost.exitCode, 0, lost.stderr)
  assert.match(lost.stdout, /The registrars cannot see whether you vote/)
  assert.match(lost.stdout, /3 servers have stored your entry/)
  const refused = await Promise.all([enrol('stranger', second), enrol('twin', third)])
  assert.match(refused[0].stderr, /^error: not-on-list: /m)
  assert.match(refused[1].stderr, /^error: several-on-list: /m)
  // A log-in has the time of its second, and only a later one replaces an entry.
  skipTo(Date.now() + 1000)
  await desks[2]!.process.kill()
  const runs = await Promise.all(VOTERS.map((voter) => enrol(voter)))
  for (const run of runs) {
    assert.equal(run.exitCode, 0, run.stderr)
    assert.match(run.stdout, /2 servers have stored your entry/)
    assert.match(run.stderr, /has not stored your entry: .*Most servers have, which is enough/)
  }
  return VOTERS.map((voter) => office.path(`${voter}-${uuid}.txt`))
}

/** Everybody is on the roll. The lost credential is not. */
async function checkRoll({ home, path }: LogInOffice, uuid: string, files: readonly string[]): Promise<void> {
  const check = (file: string): Promise<ProcessRun> =>
    psephos(['credentials', 'check', uuid, '--credential', file, ...home])
  const lost = await check(path(`lost-${uuid}.txt`))
  assert.match(lost.stderr, /unknown-credential: .*show \S+enrolment\.json to .*the town hall/)
  for (const run of await Promise.all(files.map(check))) assert.equal(run.exitCode, 0, run.stderr)
}

/** Has the first half of the voters vote yes, and the others no. */
async function voteAll({ home }: LogInOffice, uuid: string, files: readonly string[]): Promise<void> {
  const runs = await Promise.all(
    files.map((file, i) => {
      const answers = ['--answers', answersFile(i < files.length / 2 ? '[[1,0]]' : '[[0,1]]')]
      return psephos(['vote', uuid, '--credential', file, ...answers, '--keep', `${file}.kept`, ...home])
    }),
  )
  for (const run of runs) assert.equal(run.exitCode, 0, run.stderr)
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
