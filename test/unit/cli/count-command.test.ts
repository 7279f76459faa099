import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aRankedArchive } from '../../support/counting/ranked-archive.ts'
import { aPerson, type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const BOARD = 'Ann,Bob,Cy\n1,2,3\n1,,2\n2,1,\n3,1,2\n,2,1\n1,1,2\n'

/** Counts a list with these options. */
const count = (list: string, ...options: readonly string[]): Promise<CommandRun> =>
  inTemporaryDirectory((directory) => {
    const file = join(directory, 'list.csv')
    writeFileSync(file, list)
    return runCommand(['count', file, ...options])
  })

describe('psephos count', () => {
  it('elects nobody by the order of the columns, but by --tie-order', async () => {
    for (const columns of ['Zorn,Adler', 'Adler,Zorn'])
      for (const method of ['instant-runoff', 'schulze']) {
        const tied = async (...more: readonly string[]) =>
          JSON.parse(
            (await count(`${columns}\n1,2\n2,1\n1,2\n2,1\n`, '--method', method, '--json', ...more)).stdout,
          )
        const open = await tied()
        assert.deepEqual([open.winners, open.tied.sort()], [[], ['Adler', 'Zorn']])
        assert.deepEqual((await tied('--tie-order', 'Zorn,Adler')).winners, ['Zorn'])
      }
  })

  it('shows five stars as 5 in the table and the chart, not as the first grade', async () => {
    const stars = ['--method', 'majority-judgment', '--grades', '5,4,3,2,1']
    const { stdout } = await count('Ann,Bob\n5,1\n4,1\n5,2\n', ...stars)
    assert.match(stdout, /^Grades: 5, 4, 3, 2, 1$/m)
    assert.match(stdout, /middle grade {2}5 {2}4 {2}3 {2}2 {2}1\n.*\n.*Ann +5 +2 {2}1 {2}0 {2}0 {2}0$/m)
    assert.match(stdout, /Ann +5+\[5\]5+4+$/m)
  })

  it('reads and shows a scale with signs by its numbers, also if a spreadsheet has dropped the plus', async () => {
    const scale = ['--method', 'majority-judgment', '--grades', '+2,+1,0,-1,-2']
    const { stdout, stderr } = await count('Ann,Bob\n2,1\n2,-1\n2,1\n', ...scale)
    assert.match(stdout, /^Winner: Ann$.*middle grade {2}\+2 {2}\+1 {2}0 {2}-1 {2}-2$/ms)
    assert.match(stdout, /Bob +(\+1 )+\[\+1\]( \+1)+( -1)+$/m)
    assert.doesNotMatch(stderr, /best grade/)
  })

  it('refuses a number that is in the name of one grade, and the position of another', async () => {
    const stars = ['--method', 'majority-judgment', '--grades', '3 stars,2 stars,1 star']
    const { stderr } = await count('Ann,Bob\n3,1\n2,1\n', ...stars)
    assert.match(stderr, /"3" can mean the grade "3 stars".*--grades "3, 2, 1"/)
  })

  it('refuses to count some numbers by the names of grades, and others by their positions', async () => {
    const graded = async (grades: string): Promise<string> =>
      (await count('Ann,Bob\n1,2\n1,2\n4,3\n', '--method', 'majority-judgment', '--grades', grades)).stderr
    assert.match(await graded('+2,+1,-1,-2'), /"1" would count as the grade "\+1", but "4" as a position/)
    assert.match(await graded('Top,3,2,Poor'), /would count as the grade/)
    assert.doesNotMatch(await graded('Top,2,3,Poor'), /error/)
    assert.doesNotMatch(await graded('5,4,3 (fair),2,1'), /error/)
  })

  it('refuses an unclear number of a grade, however the number is written', async () => {
    const graded = async (row: string, grades: string): Promise<string> =>
      (await count(`Ann,Bob\n${row}\n${row}\n`, '--method', 'majority-judgment', '--grades', grades)).stderr
    for (const row of ['３,１', '٣,١', '3.,1.'])
      assert.match(await graded(row, '3 stars,2 stars,1 star'), /can mean the grade "3 stars"/)
    for (const row of ['１,４', '1.0,4.0'])
      assert.match(await graded(row, '+2,+1,-1,-2'), /would count as the grade "\+1"/)
    assert.match(await graded('３,１', 'Good,Fair,Poor'), /warning: 1 counts as the best grade/)
  })

  it('refuses an unclear number of a grade, also if another grade has no number', async () => {
    const graded = (grades: string): Promise<CommandRun> =>
      count('Ann,Bob\n2,1\n2,1\n', '--method', 'majority-judgment', '--grades', grades)
    const { stderr } = await graded('2 stars,1 star,None')
    assert.match(stderr, /"2" can mean the grade "2 stars".*--grades "2, 1, None"/)
    assert.match((await graded('2, 1, None')).stdout, /^Winner: Ann$/m)
    assert.match((await graded('C2,C1,B2,B1')).stdout, /^Winner: Bob$/m)
  })

  it('does not overlook a possible number of equal ballots in wide digits', async () => {
    const piles = '1st,2nd,Pile\nAnn,Bob,１２\nBob,Ann,３\nBob,,２\n'
    assert.match((await count(piles, '--method', 'stv')).stderr, /error.*"Pile" has numbers/)
    assert.match(
      (await count(piles, '--method', 'stv', '--answers', 'Ann,Bob')).stderr,
      /each row counts once/,
    )
    assert.match((await count(piles, '--method', 'stv', '--copies', 'Pile')).stdout, /^Winner: Ann$/m)
  })

  it('takes row numbers in wide digits neither for points nor for equal ballots', async () => {
    const rows = ',Ann,Bob\n１,1,2\n２,1,2\n３,1,2\n４,2,1\n５,2,1\n'
    assert.match((await count(`Seq${rows}`, '--method', 'score', '--points', '5')).stdout, /^Winner: Bob$/m)
    assert.match((await count(`Voters${rows}`, '--method', 'stv')).stderr, /"Voters" is unclear/)
  })

  it('never counts a heading that has the answers in other digits as a ballot', async () => {
    const scored = (corner: string): Promise<CommandRun> =>
      count(`${corner},٢,٥,٧\nAli,٥,٤,٢\nSara,٤,٤,٣\nOmar,٥,٥,٤\n`, '--method', 'score', '--answers', '٢,٥,٧')
    assert.match((await scored('Name')).stdout, /^Winner: ٢$/m)
    assert.match((await scored('Judge')).stderr, /can be a heading or a ballot/)
  })

  it('does not overlook a possible number of equal ballots with a separator or a decimal point', async () => {
    for (const heading of ['Pile', 'Total'])
      for (const amount of ['"1,204"', '1.204', '1 204', '12.0']) {
        const piles = `1st,2nd,${heading}\nAnn,Bob,${amount}\nBob,Ann,3\nBob,,2\n`
        assert.match((await count(piles, '--method', 'stv')).stderr, /^error.*--copies/)
      }
  })

  it('asks whether a total counts equal ballots, also if each ward has the same ballots', async () => {
    const wards = 'N,Ann,120\nN,Bob,80\nS,Ann,20\nS,Bob,30\nE,Bob,3\n'
    for (const heading of ['Total', 'Number']) {
      const counted = (...options: readonly string[]): Promise<CommandRun> =>
        count(`Ward,Candidate,${heading}\n${wards}`, '--method', 'approval', ...options)
      assert.match((await counted()).stderr, /^error.*is unclear.*--copies/)
      assert.match((await counted('--answers', 'Ann,Bob')).stderr, /each row counts once/)
      assert.match((await counted('--copies', heading)).stdout, /^Winner: Ann$/m)
    }
    const onlyPiles = 'Ranking,Total\nAnn>Bob,12\nBob>Ann,\nBob,\n'
    assert.match((await count(onlyPiles, '--method', 'stv')).stderr, /"Total" is unclear/)
  })

  it('does not overlook a possible number of equal ballots because a pile is empty', async () => {
    for (const heading of ['Pile', 'Total', 'Number'])
      for (const none of ['-', '']) {
        const piles = `1st,2nd,${heading}\nAnn,Bob,12\nBob,Ann,3\nBob,,2\nCy,,${none}\n`
        assert.match((await count(piles, '--method', 'stv')).stderr, new RegExp(`^error.*"${heading}"`))
        const { stderr } = await count(piles, '--method', 'stv', '--answers', 'Ann,Bob,Cy')
        assert.match(stderr, /each row counts once/)
      }
  })

  it('warns of amounts that it leaves out, whatever their heading, until an option names them', async () => {
    const wards = 'Ward,1st,2nd,No\nEast,Ann,Bob,12\nWest,Ann,Bob,9\nEast,Bob,Ann,3\nWest,Bob,Ann,4\n'
    assert.match((await count(wards, '--method', 'stv')).stderr, /each row counts once. If column "No"/)
    const { stderr } = await count(wards, '--method', 'stv', '--leave-out', 'No')
    assert.doesNotMatch(stderr, /each row counts once/)
  })

  it('warns of consecutive amounts that are not in the order of the rows', async () => {
    const piles = 'Number,1st,2nd\n6,Bob,Ann\n5,Bob,Cy\n4,Ann,Bob\n3,Ann,Cy\n2,Ann,\n'
    assert.match((await count(piles, '--method', 'stv')).stderr, /each row counts once. If column "Number"/)
    const slips = 'Number,1st,2nd\n2,Bob,Ann\n3,Bob,Cy\n4,Ann,Bob\n5,Ann,Cy\n6,Ann,\n'
    assert.doesNotMatch((await count(slips, '--method', 'stv')).stderr, /each row counts once/)
  })

  it('warns that it multiplies points, which can be totals already, until an option settles it', async () => {
    const precincts = 'Precinct,Ballots,Ann,Bob\nNorth,300,200,100\nSouth,100,20,80\nEast,100,25,75\n'
    const scored = (...options: readonly string[]): Promise<CommandRun> =>
      count(precincts, '--method', 'score', ...options)
    for (const options of [[], ['--answers', 'Ann,Bob']])
      assert.match((await scored(...options)).stderr, /^warning: .* multiplied .*--leave-out "Ballots"/m)
    assert.match((await scored('--leave-out', 'Ballots')).stdout, /^Winner: Bob$/m)
    assert.doesNotMatch((await scored('--copies', 'Ballots')).stderr, /warning/)
  })

  it('takes no places for points, even if most ballots are blank or have only a first place', async () => {
    const rankings = 'Ann,Bob,Cy\n1,,2\n1,,2\n,1,2\n'
    for (const short of ['1,,\n', '-\n']) {
      const list = rankings + short.repeat(3)
      assert.match((await count(list, '--method', 'score')).stderr, /it has places.*--points/)
      assert.match((await count(list, '--method', 'score', '--points', '2')).stdout, /^Winner: Cy$/m)
    }
    assert.match((await count('Ann,Bob\n1,\n,1\n1,\n', '--method', 'score')).stdout, /^Winner: Ann$/m)
  })

  it('warns that points count as places, even if most ballots are blank', async () => {
    const { stderr } = await count(`Ann,Bob,Cy\n5,0,2\n4,1,2\n${'-\n'.repeat(3)}`, '--method', 'schulze')
    assert.match(stderr, /warning: most ballots share or skip places/)
  })

  it('takes a column for invalid ballots as an answer only if --answers names it', async () => {
    for (const word of ['Invalid', 'ungültig', 'Nul', '無効']) {
      const sheet = `Ann,Bob,${word}\nx,,\n,x,x\n,x,x\n`
      assert.match((await count(sheet, '--method', 'approval')).stderr, /an answer or something else/)
      assert.equal((await count(sheet, '--method', 'approval', '--answers', `Ann,Bob,${word}`)).exitCode, 0)
    }
    assert.equal((await count('Ann,Bob,Nul\n1,0,0\n', '--method', 'approval')).exitCode, 0)
  })

  it('ends each sentence of a refusal with one full stop', async () => {
    const { stderr } = await count('Unit,Vote,Share\n1,Yes,30\n2,No,12\n3,No,10\n', '--method', 'approval')
    assert.match(stderr, /best place first\. If column "Share" has the votes/)
  })

  it('leaves out the numbers of the rows, also if a blank ballot has none', async () => {
    for (const heading of ['Slip', 'Number']) {
      const slips = `${heading},1st,2nd\n1,Ann,Bob\n-\n3,Bob,Ann\n4,Ann,\n`
      assert.match((await count(slips, '--method', 'stv')).stdout, /^4 ballots: 3 valid, 1 blank/m)
    }
  })

  it('asks about a total with a fraction or a word', async () => {
    for (const amount of ['12.5', '12 ballots', '"1,20,400"']) {
      const piles = `1st,2nd,Total\nAnn,Bob,${amount}\nBob,Ann,3\nBob,,2\n`
      assert.match((await count(piles, '--method', 'stv')).stderr, /"Total" is unclear/)
    }
  })

  it('takes a few consecutive numbers for those of the rows only if they begin with 0 or 1', async () => {
    const counted = (first: number): Promise<CommandRun> =>
      count(`Ranking,Number\nAnn>Bob,${first}\nBob>Ann,${first + 1}\n`, '--method', 'stv')
    assert.match((await counted(30)).stderr, /"Number" is unclear/)
    assert.match((await counted(1)).stdout, /^2 ballots/m)
  })

  it('leaves out a total that adds up its row', async () => {
    const { stdout } = await count('1st,2nd,Total\nAnn,Bob,2\nAnn,Bob,2\nBob,,1\n-,,-\n', '--method', 'stv')
    assert.match(stdout, /^Winner: Ann$/m)
  })

  it('refuses a wide cross beside a tick', async () => {
    assert.match((await count('Ann,Bob\nＸ,✓\nＸ,\n', '--method', 'approval')).stderr, /can mean yes or no/)
  })

  it('explains each round, and says why ballots are invalid', async () => {
    const run = await count(BOARD, '--method', 'instant-runoff')
    assert.equal(run.exitCode, 0, run.stderr)
    assert.match(run.stdout, /^6 ballots: 5 valid, 0 blank, 1 invalid$/m)
    assert.match(run.stdout, /^Winner: Bob$/m)
    assert.match(run.stdout, /^ {2}Cy {6}out in 1 {6}1$/m)
    assert.match(
      run.stdout,
      /^Round 1: Cy has the fewest votes and drops out\. These votes move on: 1 to Bob\.$/m,
    )
    assert.match(run.stdout, /^ {2}line 7: Ann and Bob share place 1$/m)
  })

  it('says in every mode which answers it inferred, unless they were given', async () => {
    const said = /inferred as the answers: "Ann", "Bob" and "Cy"\. .* --answers/
    for (const list of [BOARD, '1st,2nd\nAnn,Bob\nCy,Ann\n']) {
      const run = (...options: string[]) => count(list, '--method', 'stv', ...options)
      assert.match((await run()).stderr, said)
      assert.match((await run('--yes')).stderr, said)
      assert.match(JSON.parse((await run('--json')).stdout).files[0].understood.join(), said)
      assert.doesNotMatch((await run('--answers', 'Ann,Bob,Cy')).stderr, /inferred/)
    }
  })

  it('explains pairs and a circle of victories', async () => {
    const circle = 'Ann,Bob,Cy\n1,2,3\n1,2,3\n1,2,3\n3,1,2\n3,1,2\n2,3,1\n2,3,1\n'
    const run = await count(circle, '--method', 'schulze')
    assert.match(run.stdout, /^Winner: Ann$/m)
    assert.match(run.stdout, /Cy beats Ann by 4 to 3, but a chain of victories leads from Ann back to Cy/)
    assert.match(run.stdout, /^ {2}2 Bob {3}2 {2}– {2}5$/m)
  })

  it('shows grades as a table and as a picture', async () => {
    const grades = 'Park,Pool\nGood,Fair\nGood,Poor\nPoor,Good\n'
    const run = await count(grades, '--method', 'majority-judgment', '--grades', 'Good, Fair, Poor')
    assert.match(run.stdout, /^ {2}1 {6}Park {4}Good {10}2 {2}0 {2}1$/m)
    assert.match(run.stdout, /^ {2}Park {4}1{20}\[1\]1{7}3{13}$/m)
  })

  it('says which ties it decided, by the order that was given', async () => {
    const tied = 'Ann,Bob,Cy\n1,,\n,1,\n'
    const byQuestion = await count(tied, '--method', 'approval')
    assert.match(byQuestion.stdout, /^A tie is open.*between Ann and Bob.*--tie-order/s)
    const drawn = await count(tied, '--method', 'approval', '--tie-order', 'Cy, bob, Ann')
    assert.match(drawn.stdout, /^Tie between Ann and Bob: Bob won, by the order that was given for ties\.$/m)
    const wrong = await count(tied, '--method', 'approval', '--tie-order', 'Cy, Bob')
    assert.equal(wrong.exitCode, 2)
    assert.match(wrong.stderr, /--tie-order: Ann missing; name every answer once: Ann, Bob, Cy/)
  })

  it('gives programs names, and numbers in the order of the answers', async () => {
    const run = await count(BOARD, '--method', 'stv', '--seats', '2', '--json')
    const { answers, winners, ballots, rounds, quota } = JSON.parse(run.stdout) as Record<string, unknown>
    assert.deepEqual([answers, winners, quota], [['Ann', 'Bob', 'Cy'], ['Ann', 'Bob'], 2])
    assert.deepEqual(ballots, { all: 6, valid: 5, blank: 0, invalid: 1 })
    assert.deepEqual((rounds as { votes: unknown }[])[0]!.votes, [2, 2, 1])
  })

  it('asks a person first if a column was left out, and counts nothing after a no', () =>
    inTemporaryDirectory(async (directory) => {
      const file = join(directory, 'list.csv')
      writeFileSync(file, 'Comment,Ann,Bob\nnice,1,2\nwell,2,1\nso,1,\n')
      const args = ['count', file, '--method', 'borda']
      const no = await runCommand(args, '', aPerson('no'))
      assert.deepEqual([no.exitCode, no.stdout], [1, ''])
      assert.match(no.stderr, /left out: column "Comment"\nerror: not-confirmed: nothing was counted/)
      assert.match((await runCommand(args, '', aPerson('yes'))).stdout, /Winner: Ann/)
    }))

  it('says what is missing: a method, grades', async () => {
    assert.match((await count(BOARD)).stderr, /^error: usage: say with --method how to count/m)
    assert.match((await count(BOARD, '--method', 'majority-judgment')).stderr, /--grades "Excellent, Good/)
    assert.match((await count(BOARD, '--method', 'stv', '--seats', '4')).stderr, /only 3 answers/)
  })
})

describe('psephos count with the archive of an election', () => {
  for (const { title, extra, rows, winner } of [
    {
      title: 'does not count a ballot with more points than the election allows',
      extra: { type: 'ScoreVoting', method: 'Score', points: 5 },
      rows: [
        [5, 0],
        [0, 255],
      ],
      winner: 'Ann',
    },
    {
      title: "decides a tie by the election's order",
      extra: { type: 'PreferentialVoting', method: 'InstantRunoff', tieOrder: [1, 0] },
      rows: [
        [1, 2],
        [2, 1],
      ],
      winner: 'Bob',
    },
  ])
    it(title, () =>
      inTemporaryDirectory(async (directory) => {
        const file = join(directory, 'election.bel')
        writeFileSync(file, aRankedArchive({ question: 'Mayor', answers: ['Ann', 'Bob'], extra, rows }))
        assert.equal(/Winner: (\w+)/.exec((await runCommand(['count', file])).stdout)?.[1], winner)
      }),
    )
})
