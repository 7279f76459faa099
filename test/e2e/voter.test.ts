/** The commands of docs/guides/voting-by-command.md, as they stand there, on real daemons. */
import { strict as assert } from 'node:assert'
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { type SkipTo, withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { ROOT } from '../support/source/source-files.ts'
import { type CommandRun, psephos, psephosJson, requireBuild } from './processes.ts'
import { aTownHere, DRAFT, draft, publish, type Town, untilFrozen } from './town.ts'

/**
 * Ways to get a credential that need an enrolment desk or an exchange: `log-in.test.ts` and
 * `paper-tickets.test.ts` have them.
 */
const OTHER_WAYS = / --log-in | credentials exchange /

describe('a voter who follows the document', () => {
  let directory: string
  let town: Town
  let uuid: string
  before(requireBuild)

  /** Runs a command of the document in the test's directory. */
  const run = (line: string, commitment: string): Promise<CommandRun> => {
    const [first = '', second = ''] = town.addresses
    const values: Readonly<Record<string, string>> = { UUID: uuid, COMMITMENT: commitment }
    const peers = [first, second]
    const words = line.split(/\s+/).map((word) => word.replace(/^'|'$/g, ''))
    const args = words
      .slice(1)
      .map((word) => (word === 'PEER' ? (peers.shift() ?? '') : (values[word] ?? word)))
    return psephos(args, { cwd: directory })
  }

  /** A registrar takes in what the voter made, beside a letter for somebody else, and the roll is signed. */
  const enrol = async (entry: string, skipTo: SkipTo): Promise<void> => {
    const path = (name: string): string => join(directory, name)
    writeFileSync(path('voters.csv'), 'Ada\nBen\n')
    writeFileSync(path('entries.csv'), entry)
    const args = [
      '--voters',
      path('voters.csv'),
      '--election',
      uuid,
      '--out',
      path('roll'),
      '--missing',
      'issue',
    ]
    const collect = ['credentials', 'collect', path('entries.csv'), ...args]
    const { roll } = await psephosJson<{ roll: string }>(collect)
    await publish(town, uuid, roll)
    await untilFrozen(town, uuid)
    skipTo((await town.client.election(uuid)).record.draft.opensAt)
    await town.client.waitFor(uuid, ({ phase }) => phase === 'open', MAX_WAIT_MS)
  }

  const followDocument = async (skipTo: SkipTo): Promise<void> => {
    const lines = readFileSync(join(ROOT, 'docs/guides/voting-by-command.md'), 'utf8')
      .split('\n')
      .filter((line) => line.startsWith('    psephos ') && !OTHER_WAYS.test(line))
      .map((line) => line.trim())
    assert.ok(lines.length >= 10)
    const [first = '', ...others] = lines
    const made = await run(first, '')
    assert.equal(made.exitCode, 0, made.stderr)
    copyFileSync(join(directory, 'credential.txt'), join(directory, 'letter.txt'))
    await enrol(made.stdout.trim().split('\n').at(-1) ?? '', skipTo)
    const early = await run('psephos export UUID --out yesterday.bel --genesis genesis.json --peer PEER', '')
    assert.equal(early.exitCode, 0, early.stderr)
    const said: string[] = []
    let commitment = ''
    for (const line of others) {
      const done = await run(line, commitment)
      assert.equal(done.exitCode, 0, `${line}\n${done.stderr}`)
      commitment = /commitment is (\S+)/.exec(done.stderr)?.[1] ?? commitment
      said.push(done.stdout + done.stderr)
    }
    const [enrolled, vote, receipt, check, challenge, opened, verify, , compare] = said
    assert.match(enrolled ?? '', /This credential is on the roll/)
    assert.match(vote ?? '', /Your ballot is final/)
    assert.match(vote ?? '', /taken by \S+ \(1 so far\)/)
    assert.match(receipt ?? '', /The receipt is genuine/)
    assert.match(check ?? '', /is the one that counts for its credential/)
    assert.match(challenge ?? '', /was opened and not cast/)
    assert.match(opened ?? '', /the device told the truth.*Shall it be built\?\n {4}Yes/s)
    assert.match(verify ?? '', /All checks passed: 1 ballot, 1 counted.*a quorum of the 2 validators/s)
    assert.match(compare ?? '', /today\.bel extends yesterday\.bel/)
  }

  it('makes a credential, votes, checks, challenges, verifies and compares with every command that it gives (T27, T39)', () =>
    withDirectoryAndClock(async (temporary, skipTo) => {
      directory = temporary
      town = await aTownHere(join(directory, 'town'), 2)
      try {
        uuid = await draft(town, { ...DRAFT, opensAt: '+1h', closesAt: '+2h' })
        copyFileSync(town.genesis, join(directory, 'genesis.json'))
        await followDocument(skipTo)
      } finally {
        await town.close()
      }
    }))
})
