/** One person's text in a file must not change how the lines of other people are read. */

import { strict as assert } from 'node:assert'
import { createHash } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { openPaperFile } from '../../../../apps/cli/roll/strike.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { enrolmentLine, readEnrolments } from '../../../../apps/office/register/codes/enrolments-file.ts'
import { readRegister } from '../../../../apps/office/register/codes/register.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { csvLine } from '../../../../core/base/csv.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { createCredential, publicCredential } from '../../../../core/election/voters/credentials.ts'
import { createEnrolment } from '../../../../core/election/voters/enrolment.ts'
import { createPaperCode, paperCodeText } from '../../../../core/election/voters/paper-code.ts'
import { runsByDepth } from '../../../support/basics/depth.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { aDraft, secretOf, seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { anXlsx } from '../../../support/office/workbooks.ts'

const UUID = 'WnyhTPYF4WmyKH'
const NAMES = ['Ada', 'Ben Rot', 'Cy', 'Dora']
const DESK = { show() {}, include() {}, confirms: async () => true, warn: assert.fail }

const hash = (kind: string, text: string): string => createHash(kind).update(text).digest('hex')
const entryOf = (name: string) => ({ name, credential: hash('sha256', name), proof: hash('sha512', name) })
const lineOf = (name: string): string => csvLine(Object.values(entryOf(name)))
const codeOf = (name: string) =>
  createPaperCode(UUID, '1', createCredential(seededRandom(name)), seededRandom('proof'))

const MARKS = ['"', '"total (', ')"', 'Mal,"', '",x', 'Total', 'name', 'name,email', 'name|id|email', 'sep=;']

/** Files of honest lines with up to three hostile texts between them. */
function mixed(honest: readonly string[], texts: readonly string[], from = 0): fc.Arbitrary<Buffer> {
  const hostile = fc.record({
    at: fc.integer({ min: from, max: honest.length }),
    text: fc.constantFrom(...texts),
    end: fc.constantFrom('\n', '\r\n', '\r'),
  })
  return fc.array(hostile, { minLength: 1, maxLength: 3 }).map((all) => {
    const before = (i: number): string =>
      all.flatMap(({ at, text, end }) => (at === i ? [text, end] : [])).join('')
    return Buffer.from([...honest, ''].map((line, i) => `${before(i)}${line}\n`).join(''))
  })
}

/** Also varies the bytes: marks of byte order, UTF-16 and missing line ends. */
function joined(honest: readonly string[], texts: readonly string[]): fc.Arbitrary<Buffer> {
  const odd = texts.flatMap((text) => [
    Buffer.from(`\ufeff${text}\n`),
    Buffer.from(`${text}\n`, 'utf16le'),
    Buffer.from(`${text},`),
  ])
  const parts = fc.tuple(
    mixed(honest.slice(0, 2), texts),
    fc.constantFrom(...odd),
    mixed(honest.slice(2), texts),
  )
  const rest = Buffer.from(`${honest.slice(2).join('\n')}\n`)
  const start = Buffer.from(`${honest.slice(0, 2).join('\n')}\n`)
  return fc.oneof(
    mixed(honest, texts),
    parts.map((all) => Buffer.concat(all)),
    fc.constantFrom(...odd).map((one) => Buffer.concat([start, one, rest])),
  )
}

/** Checks that `read` returns all honest values, or throws an error that names a line. */
function keepsAll(
  files: fc.Arbitrary<Buffer>,
  honest: readonly string[],
  read: (bytes: Buffer, file: string) => Promise<readonly string[]>,
  numRuns = 400,
): Promise<void> {
  return inTemporaryDirectory((directory) =>
    fc.assert(
      fc.property(files, async (bytes) => {
        const found = await read(bytes, join(directory, 'file.csv')).catch((error: Error) => error)
        const text = JSON.stringify(bytes.toString())
        if (found instanceof Error) assert.match(found.message, /\b(?:lines?|entry) \d|not in UTF-8/i, text)
        else for (const one of honest) assert.ok(found.includes(one), `${one} is lost in ${text}`)
      }),
      { numRuns: runsByDepth(numRuns) },
    ),
  )
}

async function entriesIn(bytes: Buffer): Promise<readonly string[]> {
  const read = readEnrolments(bytes)
  if (!read.ok) throw new Error(read.error.detail)
  return read.value.map(({ place, enrolment }) => toHex((enrolment ?? assert.fail(place)).credential))
}

async function registered(bytes: Buffer, file: string): Promise<readonly string[]> {
  await writeFile(file, bytes)
  return (await readRegister(UUID, file)).map((one) => toHex(one.credentialOf()))
}

async function scanned(bytes: Buffer, file: string): Promise<readonly string[]> {
  await writeFile(file, bytes)
  const { findVoters } = await openPaperFile(UUID, file, { station: '1' }, DESK)
  const { voters } = await findVoters([], {})
  return voters.map(({ credential }) => toHex(credential))
}

async function namesIn(bytes: Buffer): Promise<readonly string[]> {
  const read = readVoterList(bytes)
  if (!read.ok) throw new Error(read.error.detail)
  return read.value.voters.map(({ name }) => name)
}

describe('a file with hostile lines', () => {
  const credentials = NAMES.map((name) => entryOf(name).credential)
  const mal = lineOf('Mal')
  const entries = [...MARKS, mal, `${mal},"`, `name,credential,proof\n${mal}`, lineOf('credential')]

  it('keeps every scanned code, or is refused by line', () => {
    const codes = NAMES.map(codeOf)
    const own = paperCodeText(codeOf('Mal'))
    const files = joined(codes.map(paperCodeText), [...MARKS, own, `name\n${own}`])
    const honest = codes.map(({ credential }) => toHex(credential))
    return keepsAll(files, honest, scanned, 60)
  })

  it('is refused with all bad scans, so that the clerk can go on', () =>
    inTemporaryDirectory(async (directory) => {
      const code = paperCodeText(codeOf('Ada'))
      const scans = Buffer.from(`${code}\n${'x\n'.repeat(12)}x${code}\n`)
      await assert.rejects(scanned(scans, join(directory, 'codes.txt')), {
        message: /lines 2, 3, .*, 13: this is not the code.*line 14: .*keep the code/,
      })
      const saved = Buffer.from(`\ufeff"${code}"\r\n`, 'utf16le')
      assert.equal((await scanned(saved, join(directory, 'codes.txt'))).length, 1)
    }))

  for (const [what, read] of [
    ['entries', entriesIn],
    ['a register', registered],
  ] as const) {
    it(`keeps every voter of ${what} in CSV, or is refused by line`, () =>
      keepsAll(joined(NAMES.map(lineOf), entries), credentials, read))

    it(`keeps every voter of ${what} in JSON, or is refused by line`, () => {
      const own = JSON.stringify(entryOf('Mal'))
      const lines = NAMES.map((name) => JSON.stringify(entryOf(name)))
      const wrapped = Buffer.from(`[${own.slice(0, -1)},"x":\n${lines[0]}\n}]`)
      const files = fc.oneof(joined(lines, [own, '[', ']', '{"x":', '}', '"']), fc.constant(wrapped))
      return keepsAll(files, credentials, read, 100)
    })

    it(`is refused if a workbook or UTF-16 at the start of ${what} hides the rest`, async () => {
      const workbook = anXlsx([{ name: 'A', rows: [Object.values(entryOf('Mal'))] }])
      const rest = Buffer.from(`${lineOf('Ada')}\n\n`)
      const wide = Buffer.from(`\ufeff${mal},`, 'utf16le')
      const files = [workbook, wide, Buffer.concat([wide, Buffer.from(' ')])].map((one) =>
        Buffer.concat([one, rest]),
      )
      await keepsAll(fc.constantFrom(...files), credentials.slice(0, 1), read, 10)
    })
  }

  it('keeps every voter of a list, or is refused by line', async () => {
    const wide = NAMES.map((name, i) => `${name},${i}@town.example`)
    await keepsAll(mixed(['name', ...NAMES], MARKS, 1), NAMES, namesIn)
    await keepsAll(mixed(['name,email', ...wide], MARKS, 1), NAMES, namesIn)
  })

  it('may be a register in which the numbers of voters look like credentials', () =>
    inTemporaryDirectory(async (directory) => {
      for (const credential of [credentials[0], createCredential(seededRandom('Ada'))]) {
        const text = `name,credential,number\n${hash('sha256', '1')},${credential},${hash('sha512', '1')}\n`
        assert.equal((await registered(Buffer.from(text), join(directory, 'register.csv'))).length, 1)
      }
    }))

  it('is refused if voters with addresses stand above its heading', () =>
    assert.rejects(
      namesIn(Buffer.from('Ada,a@town.example\nBen,b@town.example\nname,email\nCy,c@town.example')),
      /Line 1/,
    ))

  it('does not take a voter for a sum', async () => {
    const read = (text: string) => namesIn(Buffer.from(text))
    assert.deepEqual(await read('name,email\nAda,a@town.example\nSuma,s@town.example'), ['Ada', 'Suma'])
  })

  it('may still have a title, sums, and addresses of several lines', () => {
    for (const text of [
      'Rowing club\n\nname\nAda\nBen\nTotal: 2',
      'Rowing club\nBoard\nname\nAda\nBen\nTotal',
      'name,address\nAda,"Flat 2\n1 Mill Lane, Hill\nTown"\nBen,Town',
      'Rowing club\nname,votes\nAda,2\nSubtotal,2\nBen,3\nSubtotal,3\nTotal,5',
      'name,id,address\nAda,1,"Flat 2\n1 Mill Lane, Hill\nTown"\nBen,2,Town',
    ])
      assert.equal(unwrap(readVoterList(Buffer.from(text))).voters.length, 2, text)
  })
})

describe('a file of entries', () => {
  const other = toHex(publicCredential(secretOf(1)))

  it('has no row that a register would read as another name or credential', () => {
    const mal = createEnrolment(UUID, 'Mal', createCredential(seededRandom('Mal')), seededRandom('proof'))
    const [line, own] = [enrolmentLine(mal), toHex(mal.credential)]
    const isEntry = (row: string): boolean =>
      unwrap(readEnrolments(Buffer.from(`name,credential,proof\n${row}\n`)))[0]?.enrolment !== undefined
    assert.equal(isEntry(`Mal,${other},"${line}"`), false)
    assert.equal(isEntry(`Ben,${own},"${line}"`), false)
    assert.equal(isEntry(`Mal,${own},"${line}"`), true)
  })

  it('gives a register the name and the credential that were collected', () =>
    inTemporaryDirectory(async (folder) => {
      const mal = createEnrolment(UUID, 'Mal', createCredential(seededRandom('Mal')), seededRandom('proof'))
      const own = toHex(mal.credential)
      const sheets = anXlsx([
        { name: 'a', rows: [['Mal', own, toHex(mal.proof)]] },
        {
          name: 'b',
          rows: [
            ['name', 'credential'],
            ['Mal', other],
          ],
        },
      ])
      for (const content of [sheets, `x,y,credential,proof\nCid,${enrolmentLine(mal)}\n`]) {
        await writeFile(join(folder, 'mal.csv'), content)
        const register = await readRegister(UUID, join(folder, 'mal.csv'))
        assert.deepEqual(
          register.map((one) => [one.name, toHex(one.credentialOf())]),
          [['Mal', own]],
        )
      }
    }))
})

const { uuid } = aDraft()

describe('a registrar', () => {
  it("reads a voter's entry in a register as it was collected, also if the name has an unseen mark", () =>
    inTemporaryDirectory(async (folder) => {
      const mal = createEnrolment(uuid, 'Mal', createCredential(seededRandom('Mal')), seededRandom('p'))
      const file = join(folder, 'mal.csv')
      await writeFile(
        file,
        `x,y,credential,proof\nBen,M\u00adal,${toHex(mal.credential)},${toHex(mal.proof)}\n`,
      )
      for (const election of [uuid, '']) assert.match((await readRegister(election, file))[0]!.name, /^M/)
    }))
})
