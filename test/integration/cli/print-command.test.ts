import { strict as assert } from 'node:assert'
import { existsSync, readFileSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ARCHIVE_BYTES_MAX, BALLOTS_IN_FILE_MAX } from '../../../apps/office/base/limits.ts'
import { streamBallots } from '../../../apps/office/documents/report/ballots-page.ts'
import { METHODS } from '../../../core/election/counting/count.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { htmlErrors } from '../../support/desk/html.ts'
import { assertFails, assertShows } from '../../support/doors/outcomes.ts'
import { aCountedArchive } from '../../support/election/counted-election.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const ARCHIVE = aCountedArchive()
/** Numbers of its questions. */
const [BOARD, CHAIR, GRADES, NUMBERS] = [1, 2, 3, 5] as const

interface Printed {
  readonly run: CommandRun
  readonly html: string
  /** The text of each ballot. */
  readonly ballots: readonly string[]
}

const textOf = (html: string): string =>
  html
    .replace(/<[^>]+>/g, '')
    .replace(/\s+/g, ' ')
    .trim()

const print = (question: number): Promise<Printed> =>
  inTemporaryDirectory(async (directory) => {
    const [file, out] = [join(directory, 'election.bel'), join(directory, 'ballots.html')]
    writeFileSync(file, ARCHIVE)
    const run = await runCommand(['print', file, '--out', out, '--question', `${question}`])
    const html = existsSync(out) ? readFileSync(out, 'utf8') : ''
    return { run, html, ballots: html.split('<section>').slice(1).map(textOf) }
  })

describe('psephos print', () => {
  it('writes each ballot on a page of its own, in the order of the record, after instructions', async () => {
    const { run, html, ballots } = await print(BOARD)
    assert.equal(run.exitCode, 0, run.stderr)
    assertShows(run.stdout, '8 ballots')
    assert.deepEqual(await htmlErrors(html), [])
    assert.equal(ballots.length, 8)
    assert.ok(ballots.every((ballot, i) => ballot.startsWith(`Ballot ${i + 1} of 8 Who shall sit`)))
    const all = ballots.join('\n')
    for (const expected of [
      '1 Ada 2 Bo Without a place: Cy, Di',
      '1 Ada = Bo 2 Cy 3 Di',
      'This ballot is empty.',
    ])
      assert.equal(all.split(expected).length, 2, `${expected}\n${all}`)
  })

  it('names grades, and shows plain numbers if the question states no method', async () => {
    const { ballots, html } = await print(GRADES)
    assert.ok(ballots.some((ballot) => ballot.includes('Ada Excellent Bo Good Cy Fair Di Poor')))
    assertShows(textOf(html), 'psephos count election.bel --question 3')
    const plain = await print(NUMBERS)
    assert.ok(
      plain.ballots.some((ballot) => ballot.includes('Ada 17 Bo 2 Cy – Di –')),
      plain.ballots.join('\n'),
    )
  })

  it('refuses an archive that is too large before it audits it', () =>
    inTemporaryDirectory(async (directory) => {
      const file = join(directory, 'election.bel')
      writeFileSync(file, '')
      truncateSync(file, ARCHIVE_BYTES_MAX + 1)
      const run = await runCommand(['print', file, '--out', join(directory, 'ballots.html')])
      assertFails(run, 'file-too-large', '2147483648')
    }))

  it('asks which question if there are several, and refuses an archive that does not prove its result', () =>
    inTemporaryDirectory(async (directory) => {
      const [file, out] = [join(directory, 'election.bel'), join(directory, 'ballots.html')]
      writeFileSync(file, ARCHIVE)
      const several = await runCommand(['print', file, '--out', out])
      assertFails(several, 'rankings-invalid', 'Who shall chair it?', '--question')
      const text = Buffer.from(ARCHIVE).toString('latin1')
      const changed = Buffer.from(text.replace('[1,2,3,4]', '[2,1,3,4]'), 'latin1')
      writeFileSync(file, changed)
      const run = await runCommand(['print', file, '--out', out, '--question', `${CHAIR}`])
      assert.equal(run.exitCode, 1)
      assertFails(run, 'audit-failed')
      assert.ok(!existsSync(out))
    }))

  it('divides many ballots into files, of which the first has the instructions', () => {
    const ballots = Array.from({ length: BALLOTS_IN_FILE_MAX + 1 }, () => [1, 2])
    const content = { ...CONTENT, answers: ['<b>Ada</b>', 'Bo'], ballots }
    const last = [...streamBallots(content, BALLOTS_IN_FILE_MAX, ballots.length)].join('')
    assert.deepEqual([last.match(/<section>/g)?.length, last.includes('<header>')], [1, false])
    assertShows(textOf(last), '501 of 501')
    assert.ok(last.includes('&lt;b&gt;Ada'))
  })

  it('says for each method how people count', () => {
    for (const method of METHODS) {
      const content = { ...CONTENT, answers: ['Ada', 'Bo'], ballots: [[1, 0]], method }
      const [head = ''] = streamBallots(content, 0, 1)
      assert.ok((head.match(/<li>/g)?.length ?? 0) >= 2, method)
    }
  })
})

const CONTENT = { election: 'Board', uuid: 'aaaaaaaaaaaaaa', question: 'Who?', record: '00' }
