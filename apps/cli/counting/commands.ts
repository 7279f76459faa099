/** Defines the commands `count` and `print`. */
import { InvalidArgumentError } from 'commander'
import { tabulate } from '../../../core/base/lists.ts'
import { METHODS } from '../../../core/election/counting/count.ts'
import { MISTAKES } from '../../../core/election/counting/preferences.ts'
import { MAX_SUPPORT_PERCENT } from '../../../core/election/rules/limits.ts'
import { FUNDINGS } from '../../office/counting/budgets/fundings.ts'
import type { Command } from '../command.ts'
import { addMappingOptions } from '../mapping-options.ts'

const SEATS_MAX = 256
const ELECTORATES_MAX = 256
const POINTS_MAX = 1_000_000
const VOTES_MAX = 999_999_999

export function defineCounting(program: Command): void {
  const count = program
    .subcommand(
      'count',
      'count ballots that rank or grade answers, and explain the result',
      'count rankings, grades or points by the method that you choose',
    )
    .argument('<file...>', 'spreadsheets, CSV, BLT, PrefLib, JSON or .bel archives; or one Pabulib .pb file')
    .choice('--method <name>', 'how to count; the files of psephos name their method themselves', METHODS)
    .number('--seats <n>', 'how many answers win (default: 1, or what the file says)', { max: SEATS_MAX })
    .option(
      '--grades <names>',
      'the grades, best first, such as "Good, Fair, Poor", or their number',
      parseGrades,
    )
    .number('--points <n>', 'score: the most points for an answer (default: no limit)', { max: POINTS_MAX })
    .choice(
      '--ties <rule>',
      'in methods with rounds, what decides ties: only --tie-order (default), or first the votes in earlier rounds',
      ['order', 'earlier-rounds'],
    )
    .option(
      '--tie-order <names>',
      'all answers in the order in which they win ties, such as one drawn by lot; without it, a deciding tie stays open',
      parseNames,
    )
    .option('--withdraw <names>', 'answers that are left out of the count', appendNames)
    .option('--none-withdrawn', 'no candidate withdrew, although the draft allowed it')
    .option('--no-paper', 'there are no paper ballots, although the draft allowed them')
    .number(
      '--electorates <n>',
      'how many electorates the poll has, if no file beside its archives says so',
      {
        min: 2,
        max: ELECTORATES_MAX,
      },
    )
    .choice('--mistakes <rule>', 'in methods with rounds, what an empty or shared place does', MISTAKES)
    .number('--skip-at-most <n>', 'a ballot ends at more than n empty places in a row', {
      min: 0,
      max: SEATS_MAX,
    })
    .option('--marks <grades>', 'approval: the grades that count as a mark', appendNames)
    .choice('--funding <rule>', 'budget: how projects are funded (default: what the file says)', FUNDINGS)
    .number('--minimum-votes <n>', 'budget: the votes that a project needs', { min: 0, max: VOTES_MAX })
    .option('--minimum-percent <n>', 'budget: the percentage of all votes that a project needs', parsePercent)
    .option('--minimum-after-skip <n>', 'budget: the same, but only once a project was skipped', parsePercent)
    .number('--part-funding <n>', 'budget: a project gets the rest, if that is n percent of its cost', {
      min: 0,
      max: 99,
    })
    .option(
      '--exclusive <ids>',
      'budget: projects of which at most one is funded; repeat it for each group',
      appendGroup,
    )
    .option('--out <file>', 'also write the ballots to a new .blt, .csv or .pb file, for a recount')
    .option('--answers <names>', 'all answers; other columns are left out, other names refused', appendNames)
    .option('--places <columns>', 'the columns that name answers, from first to last place', appendNames)
    .option('--leave-out <columns>', 'columns that are no part of a ballot', appendNames)
    .option('--copies <column>', 'the column that says how many equal ballots a row stands for', appendNames)
  addMappingOptions(count)
    .question('the question of an archive, if several are ranked or graded')
    .option('--sheet <name>', 'the sheet of a workbook')
    .option('--encoding <name>', 'the encoding of a text file, such as windows-1252')
    .yes('count without asking whether the file was understood')
    .explain(HELP)
    .examples(
      'psephos count board.csv --method instant-runoff',
      'psephos count board.xlsx --method stv --seats 3',
      'psephos count grades.csv --method majority-judgment --grades "Good, Fair, Poor"',
      'psephos count scans.xlsx --method instant-runoff --mistakes skip-empty --withdraw Bob',
      'psephos count election.bel paper.csv --out all.blt',
      'psephos count town.pb --funding greedy-no-skip --part-funding 80 --exclusive "4, 17"',
      'psephos count election.bel --json',
    )
    .runs(async () => (await import('./count.ts')).runCount)

  program
    .subcommand(
      'print',
      'write the ballots of a ranked or graded question, each on a page of its own',
      'print ranked or graded ballots, to count them by hand',
    )
    .argument('<file>', 'a .bel archive of an election with a result')
    .requiredOption('--out <file>', 'an HTML file, which any browser prints')
    .question('the number of the question, if several are ranked or graded')
    .explain(PRINT_HELP)
    .examples(
      'psephos export UUID --out election.bel --home ./town/node-1',
      'psephos print election.bel --out ballots.html',
    )
    .runs(async () => (await import('./print.ts')).runPrint)
}

const PRINT_HELP = `
The command first makes every check of psephos audit. The ballots are in the order of the result, into which the trustees
have shuffled them, so no page shows whose ballot it is. The first page says how to count them by hand. More than 500
ballots go into several files beside it: ballots-001.html, ballots-002.html and so on.

Ballots with simple choices or lists cannot be printed. The trustees decrypt only their sum, never a single ballot.`

const HELP = `
A list has a row for each ballot. Its columns are the answers, with the place of each:

  Ann,Bob,Cy
  1,2,3
  2,,1

or the places, with an answer in each:

  1st,2nd,3rd
  Ann,Bob,Cy
  Cy,Ann,

Several files are counted together; their answers are matched by name. An unclear file is refused, with the
option that settles it. If a name has a comma, end each name with a semicolon: --withdraw "Lund, Ann;"
Options name a column by its heading or number, or by its letter unless a heading is a single letter.

A file for --mapping says what the columns mean, so that none is guessed. It has "answer" or "place":

  {"columns": {"answer": ["Ann", "Bob", "Cy"], "copies": ["Pile"]}}
  {"columns": {"place": ["Best", "Next"]}, "answers": ["Ann", "Bob", "Cy"]}

Mistakes (a scanner's "undervote" is an empty place, its "overvote" a shared one):
  invalid              the ballot does not count (default, except for scottish-stv)
  count-until          it counts up to its first empty or shared place
  skip-empty           it passes over empty places, and counts up to a shared one
  skip-all             it passes over both

Methods:
  instant-runoff       one winner: the last answer drops out until one has a majority
  stv                  several seats in proportion to the votes, as Belenios counts
  scottish-stv         the same by the rules of Scotland's local elections
  schulze              one winner, who beats each other answer (Condorcet)
  majority-judgment    grades: the best middle grade wins
  majority-judgment-belenios   the same, as Belenios counts
  borda                places, 1 is best: a point for each answer that is ranked lower
  score, approval      points or marks: the greatest sum wins`

function parseNames(text: string): readonly string[] {
  const names = text
    .replace(/;\s*$/, '')
    .split(text.includes(';') ? ';' : ',')
    .map((name) => name.trim())
  if (names.includes(''))
    throw new InvalidArgumentError('Write names with commas or semicolons between them.')
  return names
}

/** Parses an option that can be repeated, so that no earlier value is lost. */
function appendNames(text: string, earlier: readonly string[] = []): readonly string[] {
  return [...earlier, ...parseNames(text)]
}

function appendGroup(
  text: string,
  earlier: readonly (readonly string[])[] = [],
): readonly (readonly string[])[] {
  return [...earlier, parseNames(text)]
}

function parsePercent(text: string): number {
  if (/^\d+(\.\d\d?)?$/.test(text) && Number(text) > 0 && Number(text) <= MAX_SUPPORT_PERCENT)
    return Number(text)
  throw new InvalidArgumentError(`Write a number from 0.01 to ${MAX_SUPPORT_PERCENT}.`)
}

/** Parses `--grades`: a list of names, or a number N for the grades 1 to N. */
function parseGrades(text: string): readonly string[] {
  return /^\d{1,3}$/.test(text.trim()) ? tabulate(Number(text), (i) => String(i + 1)) : parseNames(text)
}
