/** Which letters may join the log-ins on the roll of an exchange. */

import { strict as assert } from 'node:assert'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { makeRolls } from '../../../../apps/enrolment/rolls/letters.ts'
import type { MadeRolls } from '../../../../apps/enrolment/rolls/roll.ts'
import { readVoters } from '../../../../apps/office/importing/voters/voters-file.ts'
import { writeRoll } from '../../../../apps/office/register/codes/credentials.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { compareCredentials } from '../../../../core/election/voters/credential-order.ts'
import { MAX_MIXED } from '../../../../core/ledger/limits.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { naming, withCode } from '../../../support/doors/outcomes.ts'
import { sharedEnrolment } from '../../../support/enrolment/evidence-files.ts'
import { SERVERS, type TestEnrolment, type TestTicket } from '../../../support/enrolment/merged-servers.ts'
import { aRoll } from '../../../support/ledger/ledger-builders.ts'
import { aPrompter } from '../../../support/office/prompter.ts'

const LIST =
  'name,votes,email\nAda,1,ada@x.example\nBo,1,bo@x.example\nEve,1,eve@x.example\nMax,5,max@x.example\n'

let town: TestEnrolment
let directory: string

function withTown(): void {
  before(() => {
    town = sharedEnrolment()
    directory = mkdtempSync(join(tmpdir(), 'psephos-test-'))
  })
  after(() => rmSync(directory, { recursive: true }))
}

describe('letters beside log-ins: a registrar who makes the letters', () => {
  withTown()

  let adasTicket: TestTicket | undefined
  let warnings: string[] = []

  /**
   * Makes the rolls with letters: for the number of an exchange, the names of a register or a number of bare
   * tickets.
   */
  async function withLetters(
    letters: Readonly<Record<number, readonly string[] | number>>,
    takesAdasTicket = false,
    reserveRegister?: string,
  ): Promise<MadeRolls> {
    adasTicket ??= town.ticket(0)
    const ticket = adasTicket
    const place = mkdtempSync(join(directory, 'case-'))
    for (const [number, people] of Object.entries(letters)) {
      const folder = join(place, 'letters', town.uuids[Number(number)]!)
      mkdirSync(folder, { recursive: true })
      const roll = aRoll(typeof people === 'number' ? people : people.length)
      await writeRoll(
        folder,
        roll.toSorted((a, b) => compareCredentials(a.credential, b.credential)),
        false,
      )
      if (typeof people === 'number') continue
      const rows = people.map(
        (name, i) => `${name},${takesAdasTicket ? ticket.handed.credential : toHex(roll[i]!.credential)}\n`,
      )
      writeFileSync(join(folder, 'register.csv'), `name,credential\n${rows.join('')}`)
      if (reserveRegister !== undefined)
        writeFileSync(join(folder, 'reserve-register.csv'), `name,credential\n${reserveRegister}`)
    }
    const voters = join(place, 'voters.csv')
    writeFileSync(voters, LIST)
    const file = await town.evidence(place, 'Athens', {
      entries: [await town.entry('ada', [ticket])],
    })
    warnings = []
    const prompter = aPrompter(warnings)
    return makeRolls(
      [file],
      {
        list: await readVoters(voters, { isInUse: true }),
        out: join(place, 'rolls'),
        letters: [join(place, 'letters')],
      },
      prompter,
    )
  }

  it('adds nobody with letters that have no register', () =>
    assert.rejects(withLetters({ 0: 50 }), withCode('letters-invalid', 'register')))

  it('has no more tickets in a reserve than people in the register of its first exchange', async () => {
    assert.equal((await withLetters({ 0: ['Bo'], 2: 1 })).byLetter, 1)
    await assert.rejects(
      withLetters({ 0: ['Bo'], 2: 2 }),
      withCode('letters-invalid', '2 tickets', '1 people'),
    )
    await assert.rejects(
      withLetters({ 0: ['Bo'], 3: 1 }),
      withCode('letters-invalid', '1 tickets', '0 people'),
    )
  })

  const withReserve = (rows?: string): Promise<MadeRolls> =>
    withLetters({ 0: ['Bo', 'Eve'], 2: 2 }, false, rows)
  const [one, two, other] = aRoll(3).map(({ credential }) => toHex(credential))

  it('has the voters with letters named in the register of a reserve, or the others are warned', async () => {
    const rollsOf = ({ rolls }: MadeRolls): readonly string[] =>
      rolls.map(({ roll }) => readFileSync(roll, 'utf8'))
    const made = await withReserve(`Eve,${two}\nBo,${one}\n`)
    assert.match(readFileSync(made.rolls[1]!.register, 'utf8'), new RegExp(`Bo,${one}.*\\s+Eve,${two}`))
    assert.equal(made.byLetter, 2)
    assert.doesNotMatch(warnings.join(), /struck off/)
    assert.deepEqual(rollsOf(await withReserve()), rollsOf(made))
    assert.match(warnings.join(), /lacks 2 of the voters.*cannot be struck off by name/)
  })

  it('names no other people or tickets for a reserve than the letters have', async () => {
    for (const rows of [`Bo,${one}\n`, `Bo,${one}\nAda,${two}\n`])
      await assert.rejects(withReserve(rows), withCode('letters-invalid', /the same people/))
    await assert.rejects(
      withReserve(`Bo,${one}\nEve,${other}\n`),
      withCode('letters-invalid', /the same tickets/),
    )
  })

  it('gives no person a letter for more votes than the list has', () =>
    assert.rejects(withLetters({ 4: ['Eve'] }), withCode('letters-invalid', '"Eve"', 'weight 1')))

  it('puts no ticket of a voter who has logged in into a letter', () =>
    assert.rejects(withLetters({ 0: ['Bo'] }, true), withCode('letters-invalid', '"Ada"')))

  it('gives no person two letters', () =>
    assert.rejects(withLetters({ 0: ['Eve', 'EVE'] }), withCode('letters-invalid', '"Eve"')))
})

describe('a full group of an exchange', () => {
  let town: TestEnrolment
  before(() => {
    town = sharedEnrolment()
  })

  it('keeps the people who logged in when a registrar fills it with letters, also for them', () =>
    inTemporaryDirectory(async (directory) => {
      const entries = [await town.entry('v0', [town.ticket(0), town.ticket(2)])]
      const paths = await Promise.all(SERVERS.map((desk) => town.evidence(directory, desk, { entries })))
      const rows = Array.from({ length: MAX_MIXED + 1 }, (_, i) => `v${i},v${i}@x.example`)
      const voters = join(directory, 'voters.csv')
      await writeFile(voters, ['name,email', ...rows].join('\n'))
      const roll = async (people: readonly string[]): Promise<unknown> => {
        const lines = people.map((row, i) => `${row},${`${i}`.padStart(64, '0')}`)
        await writeFile(join(directory, 'register.csv'), ['name,email,credential', ...lines].join('\n'))
        const letters = [`${town.uuids[0]}=${directory}`]
        return makeRolls(
          paths,
          { list: await readVoters(voters, { isInUse: true }), out: join(directory, 'out'), letters },
          aPrompter(),
        )
      }
      await assert.rejects(roll(rows.slice(0, -1)), withCode('letters-invalid', 'v0'))
      await assert.rejects(roll(rows.slice(1)), naming(16383, 16384))
    }))
})
