/** What the commands for enrolment accept from servers and from voters' files. */

import { strict as assert } from 'node:assert'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { loadEarlierEntry, writeEnrolmentFile } from '../../../../apps/cli/credentials/enrolment-file.ts'
import { findLogInResult, OTHER_NONCE } from '../../../../apps/cli/credentials/redirect-server.ts'
import type { EvidenceHead } from '../../../../apps/enrolment/evidence/file.ts'
import { LATE_ENTRY_MS } from '../../../../apps/enrolment/limits.ts'
import { enrolmentLine } from '../../../../apps/office/register/codes/enrolments-file.ts'
import type { HandedIn } from '../../../../client/api/enrolment.ts'
import { warningsIn } from '../../../../client/enrolment/receipts.ts'
import { parseNotice, parseReceipt } from '../../../../client/enrolment/responses.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { createCredential } from '../../../../core/election/voters/credentials.ts'
import { createEnrolment } from '../../../../core/election/voters/enrolment.ts'
import { keyOf } from '../../../support/basics/parties.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { withChainCommands } from '../../../support/client/chain-commands.ts'
import { assertFails, assertLacks, assertShows } from '../../../support/doors/outcomes.ts'
import { sharedEnrolment } from '../../../support/enrolment/evidence-files.ts'
import { SERVERS, type TestEnrolment } from '../../../support/enrolment/merged-servers.ts'
import { aNotice, aReceipt } from '../../../support/enrolment/scripted-server.ts'
import { aChain, aDraft, seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { anXlsx } from '../../../support/office/workbooks.ts'
import { type CommandRun, runCommand } from '../../../support/processes/command-line.ts'

describe('psephos credentials enrol, after a log-in at a cheating server', () => {
  it('takes no token, and no reference that was made for another nonce', () => {
    assert.deepEqual(findLogInResult('#log-in-reference=aa.r', 'aa'), { reference: 'r' })
    assert.equal(findLogInResult('#log-in=a.b.c', 'aa'), undefined)
    for (const hash of ['#log-in-reference=bb.r', '#log-in-reference=r'])
      assert.deepEqual(findLogInResult(hash, 'aa'), { refused: OTHER_NONCE }, hash)
  })

  it('repeats its doubt when the voter runs it again', () =>
    withChainCommands(aChain(), async ({ run, path }) => {
      const [election, desk, out] = [aDraft().uuid, 'https://a.example/', path('credential')]
      const receipt = parseReceipt(aReceipt({ network: 'ab'.repeat(32), election }, { tickets: [] }))!
      const entry = { election, hidesWhoVotes: true, nonce: 'aa', entry: { tickets: [] }, registrar: 'a' }
      for (const isInDoubt of [true, false]) {
        await writeEnrolmentFile(out, { ...entry, closesAt: 1, receipts: [{ desk, receipt }], isInDoubt })
        const { exitCode, stderr } = await run(
          'credentials',
          'enrol',
          '--election',
          election,
          '--log-in',
          desk,
          '--out',
          out,
        )
        assert.equal(exitCode, 0, stderr)
        assert.equal(/you may not be enrolled/.test(stderr), isInDoubt)
      }
    }))

  it('takes no time from a server that it cannot write or store', () => {
    const place = { network: 'ab'.repeat(32), election: 'x' }
    // JSON.parse reads 1e999 as infinity, and JSON.stringify writes that as null.
    for (const time of [-1e300, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY]) {
      assert.equal(parseNotice(aNotice(place, { opensAt: time })), undefined)
      assert.equal(parseNotice(aNotice(place, { closesAt: time })), undefined)
      assert.equal(parseReceipt(aReceipt(place, { tickets: [] }, { time })), undefined)
    }
  })

  it('does not count a second address that the server gave for itself as another server', () => {
    const [a, b, c] = ['https://a.example/', 'https://b.example/', 'https://c.example/']
    const receipt = (desk: string, registrar: string): never =>
      ({ desk, receipt: { key: { registrar } } }) as never
    const handed: HandedIn = {
      receipts: [receipt(c, 'c'), receipt(`${c}alias/`, 'c'), receipt(a, 'a')],
      refusals: [{ desk: b, code: 'newer-entry', message: '' }],
      needed: 2,
      hasMajority: true,
    }
    assert.deepEqual(warningsIn(handed, c, [c, a, b]), handed.refusals)
    assert.deepEqual(warningsIn(handed, b, [c, a, b]), handed.refusals)
  })
})

describe('a device whose entry a server has refused', () => {
  it('finds the last entry of the command, also for another --out', () =>
    inTemporaryDirectory(async (directory) => {
      const entry = { tickets: [{ election: 'exchange', credential: '00' }] }
      const file = {
        election: 'E',
        hidesWhoVotes: true,
        nonce: '',
        entry,
        registrar: '',
        closesAt: 1,
        receipts: [],
      }
      await writeFile(join(directory, 'damaged.enrolment.json'), '{')
      await writeEnrolmentFile(join(directory, 'first'), file)
      assert.equal(await loadEarlierEntry(join(directory, 'second'), 'E'), JSON.stringify(entry))
      assert.equal(await loadEarlierEntry(join(directory, 'second'), 'other'), undefined)
    }))
})

const UUID = 'aaaaaaaaaaaaaa'

function line(name: string): string {
  const credential = createCredential(seededRandom(name))
  return enrolmentLine(createEnrolment(UUID, name, credential, seededRandom(`proof ${name}`)))
}

/** Collects Ben's file and that of Mal, whose own name for it turns the text round. */
function collect(directory: string, content: string | Uint8Array, ...more: string[]): Promise<CommandRun> {
  const write = (name: string, bytes: string | Uint8Array): string => {
    writeFileSync(join(directory, name), bytes)
    return join(directory, name)
  }
  const files = [write('ben', line('7777')), write('mal\u202e\n', content)]
  const voters = write('voters.csv', 'name,id\nBen,7777\nCid,4321\nMal,1234\n')
  const options = ['--voters', voters, '--election', UUID, '--out', join(directory, 'roll')]
  return runCommand(['credentials', 'collect', ...files, ...options, '--missing', 'omit', ...more])
}

describe('psephos credentials collect: a file that shows one voter and enrols another', () => {
  it("is listed with the voter from the registrar's own list, until the list is forgotten", () =>
    inTemporaryDirectory(async (directory) => {
      const [, credential, proof] = line('4321').split(',')
      const json = `{"name":"1234","credential":"${credential}","proof":"${proof}","\\u006eame":"4321"}`
      assertShows((await collect(directory, json)).stdout, 'Cid 4321 line 1')
      const out = join(directory, 'roll')
      const table = readFileSync(join(out, 'entries-matched.csv'), 'utf8')
      assertShows(table, 'Cid,4321,"line 1",', 'mal "')
      await runCommand(['credentials', 'forget', out, '--yes'])
      assert.deepEqual(readdirSync(out), ['roll.json'])
    }))

  it('causes a warning that names the voters, if it has a second entry', () =>
    inTemporaryDirectory(async (directory) => {
      const run = await collect(directory, `${line('4321')}\r${line('1234')}\n`, '--json')
      assertShows(run.stderr, '"Cid" (4321)', '"Mal" (1234)')
      const { matches } = JSON.parse(run.stdout) as { matches: { name: string }[] }
      assert.equal(matches.map(({ name }) => name).join(), 'Ben,Cid,Mal')
    }))

  it('is refused for a hidden row, unless the clerk keeps such rows', () =>
    inTemporaryDirectory(async (directory) => {
      const rows = [line('1234').split(','), line('4321').split(',')]
      const workbook = anXlsx([{ name: 'a', rows, hiddenRows: [2] }])
      assertShows((await collect(directory, workbook)).stdout, 'line 2', 'hidden')
      assert.equal((await collect(directory, workbook, '--hidden-rows', 'keep')).exitCode, 0)
    }))

  it('is refused for a name that is turned round, but not for the marks around a copied number', () =>
    inTemporaryDirectory(async (directory) => {
      assertShows((await collect(directory, line('\u202e4321\u202c'))).stdout, 'line 1', 'direction')
      assert.equal((await collect(directory, line('\u202d1234\u202c'))).exitCode, 0)
    }))
})

describe('psephos enrolment roll, with files that can lack entries', () => {
  const names = Object.fromEntries(SERVERS.map((name) => [toHex(keyOf(name)), name]))
  const registrars = Object.keys(names)
  let town: TestEnrolment
  let final: Partial<EvidenceHead>
  before(() => {
    town = sharedEnrolment()
    final = { registrars, names, exportedAt: town.terms.closesAt + LATE_ENTRY_MS + 1 }
  })

  function roll(
    heads: Readonly<Record<string, Partial<EvidenceHead>>>,
    change = (text: string): string => text,
  ): Promise<CommandRun> {
    return inTemporaryDirectory(async (directory) => {
      const entries = [await town.entry('ada', [town.ticket(0)])]
      const files = await Promise.all(
        Object.entries(heads).map(([name, head]) => town.evidence(directory, name, { entries, head })),
      )
      await writeFile(files[0]!, change(await readFile(files[0]!, 'utf8')))
      const voters = join(directory, 'voters.csv')
      await writeFile(voters, 'name,email\nAda,ada@x.example\n')
      return runCommand(['enrolment', 'roll', ...files, '--voters', voters, '--out', join(directory, 'roll')])
    })
  }

  async function warnings(heads: Readonly<Record<string, Partial<EvidenceHead>>>): Promise<string> {
    const { exitCode, stderr } = await roll(heads)
    assert.equal(exitCode, 0, stderr)
    return stderr
  }

  it('names the registrar whose file is missing, although one of two files conceals it', async () => {
    const Sparta = { ...final, registrars: [registrars[0]!, registrars[2]!], names: {} }
    assertShows(await warnings({ Athens: final, Sparta }), 'Corinth')
    assertLacks(await warnings({ Athens: final, Corinth: final, Sparta: final }), 'Corinth')
  })

  it('warns of a file that was exported while entries could come, whatever its settings', async () => {
    for (const terms of [town.terms, { ...town.terms, closesAt: 2_000_000 }]) {
      const Corinth = { ...final, terms, exportedAt: final.exportedAt! - 1 }
      assertShows(await warnings({ Athens: final, Corinth, Sparta: final }), 'warning:', 'Corinth')
    }
  })

  it('counts files of an earlier release, and says what it cannot know', async () => {
    assertShows(await warnings({ Athens: {}, Sparta: {} }), 'Athens', 'Sparta')
  })

  it('refuses a file whose time was changed or removed', async () => {
    for (const time of ['"exportedAt":99999999,', '']) {
      const run = await roll({ Athens: final }, (text) => text.replace(/"exportedAt":\d+,/, time))
      assertFails(run, 'evidence-invalid')
    }
  })
})
