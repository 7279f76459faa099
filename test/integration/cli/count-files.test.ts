import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { withCompanionLine } from '../../../core/election/rules/companion.ts'
import { electorateUuid } from '../../../core/ledger/record/poll.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aDescribedArchive, anArchiveOf, aRankedArchive } from '../../support/counting/ranked-archive.ts'
import { assertFails, assertShows, failure } from '../../support/doors/outcomes.ts'
import { anOds } from '../../support/office/workbooks.ts'
import { runCommand } from '../../support/processes/command-line.ts'

/** Runs `psephos count` among these files. Returns its JSON, with the text of the file that it wrote. */
function count(files: Readonly<Record<string, string | Uint8Array>>, line: string) {
  return inTemporaryDirectory(async (directory) => {
    for (const [name, content] of Object.entries(files)) writeFileSync(join(directory, name), content)
    const args = line.split(' ').map((word) => (word.includes('.') ? join(directory, word) : word))
    const json = JSON.parse((await runCommand(['count', ...args, '--json', '--yes'])).stdout)
    return { ...json, written: json.out && readFileSync(json.out, 'utf8') }
  })
}

const CHAIR = {
  question: 'Chair',
  answers: ['Cy', 'Ann', 'Bob'],
  extra: { type: 'PreferentialVoting', method: 'InstantRunoff' },
  rows: [
    [0, 1, 2],
    [1, 3, 0],
    [1, 3, 0],
  ],
}
const FILES = {
  'a.bel': aRankedArchive(CHAIR),
  'copy.bel': aRankedArchive(CHAIR),
  'paper.csv': 'Ward,1st,2nd\nHill,bob,Ann\nHill,Bob,\nHill,overvote,Ann\n',
  'typo.csv': '1st\nBop\n',
  'ward.csv': 'Ward,Ann,Bob\n1,1,2\n1,2,1\n',
  'yes.csv': 'Ann,Bob\nYes,No\nYes,No\nNo,Yes\n',
  'gone.blt': '2 1\n-1\n1 1 2 0\n0\n"Ann"\n"Bob"\n"Chair"\n',
  'rows.json': '[[1,0,0],[1,0,0]]',
  'town.pb':
    'META\nkey;value\nbudget;10\nvote_type;approval\nrule;greedy\n' +
    'PROJECTS\nproject_id;cost\n1;8\n2;7\nVOTES\nvoter_id;vote\n1;2\n2;1,2\n',
}

describe('psephos count with several files and options', () => {
  it('adds paper ballots to an archive by name, and tells programs what it left out', async () => {
    const { answers, winners, ballots, files } = await count(FILES, 'paper.csv a.bel')
    assert.deepEqual([answers, winners], [CHAIR.answers, ['Bob']])
    assert.deepEqual(ballots, { all: 6, valid: 3, blank: 0, invalid: 3 })
    assert.deepEqual([files[1].ballots, files[1].leftOut], [3, ['column "Ward"']])
    assert.deepEqual((await count(FILES, 'a.bel rows.json --answers Bob,Ann,Cy')).winners, ['Bob'])
  })

  it('asks about a column that only a later file has, and takes an option for it', async () => {
    const files = { 'a.csv': 'Ann,Bob\n1,2\n', 'b.csv': 'Qty,Ann,Bob\n3,2,1\n' }
    const line = 'a.csv b.csv --method stv'
    assertFails((await count(files, line)).error, 'rankings-invalid', '--leave-out "Qty"', '--copies "Qty"')
    assert.equal((await count(files, `${line} --leave-out Qty`)).ballots.all, 2)
    const json = await count(files, `${line} --copies Qty`)
    assert.deepEqual([json.ballots.all, json.files[0].warnings], [4, ['it has no column "Qty"']])
  })

  it('withdraws answers, and counts a ballot up to its mistake', async () => {
    assert.deepEqual((await count(FILES, 'a.bel --withdraw ann --tie-order Cy,Bob --withdraw Cy')).winners, [
      'Bob',
    ])
    assert.deepEqual((await count(FILES, 'a.bel --mistakes count-until')).winners, ['Cy'])
  })

  it('withdraws only one of two namesakes', async () => {
    const files = { 'a.blt': '3 1\n-2\n2 2 3 0\n1 1 0\n0\nAnn\nAnn\nCy\nChair' }
    const { answers, winners } = await count(files, 'a.blt --method stv')
    assert.deepEqual([answers, winners], [['Ann', 'Cy'], ['Cy']])
  })

  it('finds the same mistakes as if a withdrawn answer were not on the ballot', async () => {
    for (const rule of ['invalid', 'count-until', 'skip-empty --skip-at-most 1', 'skip-all'])
      for (const row of [
        'Bob,Bob,Ann',
        'Bob=Ann,Cy,Cy',
        'Bob,overvote,Ann',
        ',Bob,,Ann',
        'Bob,,Ann',
        'Bob,Bob,-',
      ]) {
        const counted = async (ballot: string) => {
          const line = `a.csv --method stv --answers Ann,Bob,Cy --withdraw Bob --mistakes ${rule}`
          const { ballots, winners } = await count({ 'a.csv': `1st,2nd,3rd,4th\n${ballot}\n` }, line)
          assert.equal(ballots.all, 1)
          return { ballots, winners }
        }
        assert.deepEqual(await counted(row), await counted(row.replace(/Bob[,=]/g, '')), `${rule}: ${row}`)
      }
  })

  it('names the sheet that it counts', async () => {
    const { files } = await count({ 'a.ods': anOds([['1st'], ['Ann']]) }, 'a.ods --method stv')
    assert.ok(files[0].understood.includes('only the sheet "Liste" is counted'))
  })

  it("takes the rule for mistakes from an archive's companion, and does not count without it", async () => {
    const questions = [{ kind: 'none' }, { kind: 'ranked', mistakes: 'count-until' }]
    const companion = JSON.stringify({ format: 1, rules: { questions } })
    const files = { 'a.bel': aDescribedArchive(withCompanionLine('', companion), CHAIR) }
    assert.deepEqual((await count({ ...files, 'a.companion': companion }, 'a.bel')).winners, ['Cy'])
    assertFails((await count(files, 'a.bel')).error, 'rankings-invalid', '--mistakes')
    const { error } = await count(files, 'a.bel --method schulze')
    assertFails(error, 'rankings-invalid', '--none-withdrawn', '--no-paper')
    const stated = await count(files, 'a.bel --mistakes invalid --none-withdrawn --no-paper')
    assert.deepEqual(stated.winners, ['Ann'])
  })

  it('names no winner of an archive until a file has the paper ballots that it lacks', async () => {
    const companion = JSON.stringify({ format: 1, provisions: { paper: true } })
    const archive = aDescribedArchive(withCompanionLine('', companion), CHAIR)
    const files = { ...FILES, 'a.bel': archive, 'a.companion': companion }
    const { winners, withheld, written } = await count(files, 'a.bel --out all.blt')
    assert.deepEqual([winners, withheld], [[], 'paper'])
    const saved = { ...FILES, 'all.blt': written }
    assert.equal((await count(saved, 'all.blt')).withheld, 'paper')
    assert.deepEqual((await count(saved, 'all.blt paper.csv')).winners, ['Bob'])
    assertFails((await count(saved, 'a.bel all.blt')).error, 'usage', 'all.blt')
    assert.deepEqual((await count(files, 'a.bel paper.csv')).winners, ['Bob'])
    assert.deepEqual((await count(files, 'a.bel --no-paper')).winners, ['Ann'])
    assertFails((await count(files, 'town.pb --no-paper')).error, 'usage', '--no-paper')
  })

  it('names no winner of an archive whose status has paper ballots, a voided result or other electorates', async () => {
    const countWith = (stated: object, line = 'a.bel') => {
      const status = { uuid: 'aaaaaaaaaaaaaa', isVoided: false, hasPaper: false, ...stated }
      return count({ ...FILES, 'a.status': JSON.stringify(status) }, line)
    }

    assert.deepEqual((await countWith({})).winners, ['Ann'])
    assert.equal((await countWith({ hasPaper: true })).withheld, 'paper')
    assert.deepEqual((await countWith({ hasPaper: true }, 'a.bel paper.csv')).winners, ['Bob'])
    assert.equal((await countWith({ electorates: 2 })).withheld, 'part-of-poll')
    assertFails((await countWith({ isVoided: true })).error, 'rankings-invalid', 'voided')
    assertFails((await countWith({ uuid: 'bbbbbbbbbbbbbb' })).error, 'rankings-invalid', 'a.status')
  })

  it('names no winner if the archives show that an electorate of their poll is missing', async () => {
    const uuid = (number: number) => electorateUuid('a'.repeat(28), number)
    const ward = (number: number) => anArchiveOf({ uuid: uuid(number), name: `Town: ${number}` }, CHAIR)
    const companion = JSON.stringify({ format: 1, corrects: uuid(1) })
    const files = {
      'paper.csv': FILES['paper.csv'],
      ...Object.fromEntries([0, 1, 2].map((number) => [`${number}.bel`, ward(number)])),
      'copy.bel': aDescribedArchive(withCompanionLine('', companion), CHAIR),
      'copy.companion': companion,
      'plain.bel': anArchiveOf({ uuid: uuid(0) }, CHAIR),
    }
    for (const line of [
      '0.bel --no-paper',
      '0.bel paper.csv',
      '0.bel 2.bel',
      '1.bel 2.bel',
      '1.bel copy.bel',
      '0.bel 1.bel',
      '0.bel 1.bel --electorates 3',
      '0.bel 2.bel --electorates 2',
    ]) {
      const { winners, withheld } = await count(files, line)
      assert.deepEqual([winners, withheld], [[], 'part-of-poll'], line)
    }
    for (const line of [
      '2.bel 0.bel 1.bel --electorates 3',
      '0.bel copy.bel 2.bel --electorates 3',
      'plain.bel',
    ]) {
      const counted = await count(files, line)
      assert.deepEqual(counted.winners, ['Ann'], line)
      assert.doesNotMatch(JSON.stringify(counted), /only one electorate/, line)
    }
    const corrected = await count(files, '0.bel 1.bel copy.bel 2.bel --electorates 3')
    assert.deepEqual([corrected.winners, corrected.ballots.all], [['Ann'], 9])
    assertShows(corrected.files[1].understood.join(), '1.bel')

    const poll = 'a'.repeat(28)
    const place = JSON.stringify({ poll, electorates: 3, electorate: electorateUuid(poll, 1) })
    const sized = { ...files, '1.poll': place }
    const twiceCopied = await count({ ...files, 'plain.poll': place }, 'plain.bel')
    assert.equal(twiceCopied.withheld, 'part-of-poll', 'only this file shows that a copy of a copy is a part')
    const { winners, withheld } = await count(sized, '0.bel 1.bel')
    assert.deepEqual([winners, withheld], [[], 'part-of-poll'], 'the last electorate is missing')
    assert.deepEqual((await count(sized, '0.bel 1.bel 2.bel')).winners, ['Ann'])
    assert.equal((await count(sized, '0.bel 1.bel --electorates 2')).withheld, 'part-of-poll')

    const saved = {
      'two.blt': (await count(files, '0.bel 1.bel --out out.blt')).written,
      'last.csv': (await count(files, '2.bel --out out.csv')).written,
    }
    for (const line of ['two.blt', 'two.blt last.csv', 'two.blt --electorates 3'])
      assert.equal((await count(saved, line)).withheld, 'part-of-poll', line)
    assert.deepEqual((await count(saved, 'two.blt last.csv --electorates 3')).winners, ['Ann'])
    assertFails(
      (await count({ ...files, '1.poll': '{}' }, '0.bel 1.bel')).error,
      'rankings-invalid',
      '1.poll',
    )
  })

  it('names a winner only if the ballots of all files reach the quorum', async () => {
    const half = { comparison: 'at-least', numerator: 1, denominator: 2 }
    const countWith = async (needs: number | object, voters: number, line = 'a.bel') => {
      const questions = [{ kind: 'none' }, { kind: 'ranked', mistakes: 'invalid' }]
      const companion = JSON.stringify({
        format: 1,
        rules: { questions, quorum: { counts: 'people', needs } },
      })
      const archive = anArchiveOf({ description: withCompanionLine('', companion), voters }, CHAIR)
      const first = await count({ ...FILES, 'a.bel': archive, 'a.companion': companion }, line)
      const { winners, withheld, error } = first.out
        ? await count({ 'out.blt': first.written }, 'out.blt')
        : first
      return error ?? withheld ?? winners.join()
    }

    assert.equal(await countWith(3, 9), 'Ann')
    assert.equal(await countWith(4, 9), 'no-quorum')
    assert.equal(await countWith(4, 9, 'a.bel --out out.blt'), 'changes', 'nor does a recount of its file')
    assert.equal(await countWith(6, 9, 'a.bel paper.csv'), 'Bob')
    assert.equal(await countWith(half, 6), 'Ann')
    assert.equal(await countWith(half, 7), 'changes', 'the registrars may have removed a voter')
  })

  it('leaves the tie of an archive open until it is given the lot', async () => {
    const rows = [
      [1, 0, 0],
      [0, 1, 0],
    ]
    const files = { 'a.bel': aRankedArchive({ ...CHAIR, extra: { ...CHAIR.extra, lot: true }, rows }) }
    const { winners, tied, written } = await count(files, 'a.bel --out out.blt')
    assert.deepEqual([winners, tied], [[], ['Cy', 'Ann']])
    assert.deepEqual((await count({ 'out.blt': written }, 'out.blt')).tied, tied)
    assert.deepEqual((await count(files, 'a.bel --tie-order Ann,Cy,Bob')).winners, ['Ann'])
  })

  it('asks who has withdrawn if the election of an archive allowed that', async () => {
    const companion = JSON.stringify({ format: 1, provisions: { withdrawals: true } })
    const files = {
      'a.bel': aDescribedArchive(withCompanionLine('', companion), CHAIR),
      'a.companion': companion,
    }
    assertFails((await count(files, 'a.bel')).error, 'usage', '--none-withdrawn')
    assert.deepEqual((await count(files, 'a.bel --none-withdrawn')).winners, ['Ann'])
    assert.ok(!(await count(files, 'a.bel --withdraw Ann')).winners.includes('Ann'))
    assertFails(
      (await count(files, 'a.bel --withdraw Ann --none-withdrawn')).error,
      'usage',
      '--withdraw',
      '--none-withdrawn',
    )
  })

  it('gives programs the same lists as if a withdrawn answer had never stood', async () => {
    const files = {
      'with.blt': '3 2\n-2\n3 2 1 3 0\n2 3 1 0\n0\nAnn\nBob\nCy\nChair',
      'without.blt': '2 2\n3 1 2 0\n2 2 1 0\n0\nAnn\nCy\nChair',
    }
    for (const method of ['instant-runoff', 'stv', 'schulze', 'borda']) {
      const json = await count(files, `with.blt --method ${method}`)
      const plain = await count(files, `without.blt --method ${method}`)
      assert.deepEqual(json, { ...plain, withdrawn: ['Bob'], files: json.files })
    }
  })

  it('writes the ballots for a recount', async () => {
    const blt = await count(FILES, 'a.bel --mistakes skip-empty --withdraw Bob --out all.blt')
    const note = 'psephos ballot: method=instant-runoff answers=3 seats=1 elections=aaaaaaaaaaaaaa'
    assert.equal(blt.written, `3 1\n-3\n2 1 2 0\n1 2 0\n0\n"Cy"\n"Ann"\n"Bob"\n"Chair"\n# ${note}\n`)
    const csv = await count(FILES, 'a.bel --out all.csv')
    assert.equal(csv.written, `"${note}",Cy,Ann,Bob\r\n1,,1,2\r\n2,1,3,\r\n3,1,3,\r\n`)
    assertShows((await count(FILES, 'town.pb --out all.pb')).written, 'META', 'selected')
  })

  it('repeats a count from the file that it wrote, without any option', async () => {
    const files = {
      ...FILES,
      'tie.csv': 'Ann,Bob,Cy\n1,2,\n2,1,\n',
      'earlier.blt': '4 1\n5 1 0\n3 2 3 0\n4 3 0\n1 4 2 3 0\n0\nAnn\nBob\nCy\nDi\nChair',
      'points.csv': 'Ann,Bob,Cy\n1,2,\n1,2,\n9,,\n',
      'grades.csv': 'Ann,Bob\n50%,A/B=1\n50%,A/B=1\n',
    }
    for (const line of [
      'tie.csv --method instant-runoff --tie-order Bob,Cy,Ann --out out.blt',
      'tie.csv --method schulze --tie-order Bob,Cy,Ann --out out.csv',
      'earlier.blt --method stv --ties earlier-rounds --out out.blt',
      'earlier.blt --method borda --seats 2 --withdraw Cy --out out.csv',
      'a.bel --mistakes count-until --out out.csv',
      'points.csv --method score --points 2 --out out.csv',
      'grades.csv --method majority-judgment --grades A/B=1,50% --out out.csv',
    ]) {
      const { written, out, files: _, title, ...first } = await count(files, line)
      assert.ok(first.winners.length > 0, line)
      const again = await count({ 'saved.txt': written }, 'saved.txt')
      assert.deepEqual(again, { ...again, ...first }, line)
    }
  })

  it('refuses a saved file whose note no longer fits, and files with different orders for ties', async () => {
    const saved = (order: string) =>
      `"psephos ballot: method=stv answers=2 tie-order=${order}",Ann,Bob\n1,1,2\n`
    for (const order of ['2/2', '3/1', '2', 'x', '2/1 colour=red'])
      assertFails((await count({ 'a.csv': saved(order) }, 'a.csv')).error, 'rankings-invalid', 'a.csv')
    const files = { 'a.csv': saved('1/2'), 'b.csv': saved('2/1') }
    assertFails((await count(files, 'a.csv b.csv')).error, 'usage', '--tie-order')
  })

  it("takes a city's rules for a budget as options", async () => {
    const options = '--funding greedy-no-skip --part-funding 30 --minimum-percent 5'
    const { funded, projects } = await count(FILES, `town.pb ${options}`)
    assert.deepEqual([funded, projects[1].reason, projects[1].lacksMoney], [['2', '1'], 'part-funded', 5])
    assert.equal((await count(FILES, `town.pb ${options} --exclusive 1,2`)).projects[1].rival, '2')
  })

  it('repeats the count of a budget from the file that it wrote', async () => {
    const files = { 'town.pb': `${FILES['town.pb']}3;1\n` }
    for (const [option, funded] of [
      ['--withdraw 1', '2'],
      ['--tie-order 2,1', '2'],
      ['--tie-order 1,2', '1'],
    ]) {
      const { written } = await count(files, `town.pb ${option} --out out.pb`)
      assert.deepEqual((await count({ 'out.pb': written }, 'out.pb')).funded, [funded], option)
    }
  })

  it('names each option that it does not use', async () => {
    const unused = async (line: string): Promise<string> =>
      (await count(FILES, line)).files[0].warnings
        .join()
        .match(/--[a-z-]+(?= is not used)/g)
        ?.join(' ') ?? ''
    for (const [line, flags] of [
      ['yes.csv --method approval --marks Yes --points 2 --ties earlier-rounds', '--marks --points --ties'],
      ['yes.csv --method approval --question 2 --sheet Votes --encoding utf-8', '--question --sheet'],
      ['yes.csv --method approval --grades Yes,No --marks No --ties order', ''],
      ['a.bel --answers Ann,Bob --encoding utf-8 --question 2 --ties earlier-rounds', '--answers --encoding'],
      ['gone.blt --method scottish-stv --ties order --none-withdrawn', '--ties --none-withdrawn'],
      ['rows.json --method approval --grades Yes,Maybe,No --marks Yes,Maybe', '--marks --grades'],
      ['rows.json --method borda --grades 3,2,1 --no-paper', '--grades --no-paper'],
    ] as const)
      assert.equal(await unused(line), flags, line)
  })

  for (const [line, cause] of [
    ['a.bel typo.csv', failure('rankings-invalid', 'typo.csv', 'line 2', '"Bop"')],
    ['a.bel paper.csv paper.csv', failure('usage', 'paper.csv')],
    ['a.bel copy.bel', failure('usage', 'copy.bel')],
    ['a.bel rows.json', failure('usage', '--answers')],
    ['ward.csv --method schulze', failure('rankings-invalid', '--leave-out', '"Ward"')],
    ['a.bel --method score', failure('rankings-invalid', 'score')],
    ['a.bel --seats 2', failure('usage', 'instant-runoff')],
    ['a.bel --withdraw Di', failure('usage', '"Di"')],
    ['a.bel --leave-out Ann', failure('usage', '--withdraw')],
    ['a.bel --method borda --mistakes skip-all', failure('usage', 'instant-runoff')],
    ['a.bel --method borda --points 3', failure('usage', '--method score')],
    ['rows.json --method score --grades 5,4,3,2,1', failure('usage', '--grades')],
    ['yes.csv --method approval --marks No', failure('usage', '--grades "Yes, No"', '--marks')],
    ['a.bel --skip-at-most 1', failure('usage', '--mistakes')],
    ['a.bel --out paper.csv', failure('file-exists', 'paper.csv')],
    ['a.bel --out all.txt', failure('usage', '.blt', '.csv')],
    ['rows.json --method approval --out all.blt', failure('usage', '--out')],
    ['a.bel --minimum-votes 1', failure('usage', '--minimum-votes')],
    ['town.pb --seats 2', failure('usage', '--seats')],
  ] as const)
    it(`refuses ${line}, also for a program`, async () => {
      assertShows((await count(FILES, line)).error, cause)
    })
})
