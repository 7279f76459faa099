/** Lists of voters as people bring them: texts in any encoding, and workbooks. */

import {
  readCandidates,
  readChoice,
  readGrade,
  readPoints,
  readRanking,
} from '../../../../apps/cli/voting/typed-answers.ts'
import { readProjects } from '../../../../apps/office/acts/draft/projects.ts'
import { readKnownBallots } from '../../../../apps/office/counting/ballots/known.ts'
import { readRankings } from '../../../../apps/office/counting/ballots/read.ts'
import { readPabulib } from '../../../../apps/office/counting/budgets/read.ts'
import { readTime } from '../../../../apps/office/importing/tables/times.ts'
import { readStructured } from '../../../../apps/office/importing/tables/yaml-or-json.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { readWeights, weightIn } from '../../../../apps/office/importing/voters/weights.ts'
import { ok, type Result, refuse } from '../../../../core/base/result.ts'
import { aRankedArchive } from '../../../support/counting/ranked-archive.ts'
import { anOds, anXlsx } from '../../../support/office/workbooks.ts'
import { ofText } from '../target.ts'
import type { DecodeOutcome, FuzzTarget } from '../types.ts'

/** The readers of `apps/office/importing` and what makes voters of their cells. */
export function peoplesLists(): readonly FuzzTarget[] {
  const said = (read: Result<unknown, { readonly code: string; readonly detail: string }>): DecodeOutcome =>
    read.ok ? { isTaken: true } : { isTaken: false, why: read.error.detail }
  const rows = [
    ['Name', 'Stimmen'],
    ['Jörg Weiß', '2'],
    ['Mia Rot', '1'],
  ]
  const text = rows.map((cells) => cells.join(';')).join('\r\n')
  return [
    {
      name: 'list of voters in a text',
      covers: [
        'apps/office/importing/tables/read.ts readList',
        'apps/office/base/files/decode-text.ts readTextBytes',
        'apps/office/importing/tables/delimited.ts readDelimited',
        'apps/office/importing/voters/voter-list.ts readVoterList',
      ],
      form: 'text',
      samples: [
        Buffer.from(text, 'utf8'),
        Buffer.from(text, 'latin1'),
        Buffer.from(`\ufeff${text}`, 'utf16le'),
      ],
      take: (input) => {
        const read = readVoterList(input)
        return said(read.ok ? read : readVoterList(input, { encoding: 'windows-1252' }))
      },
    },
    {
      name: 'list of voters in a workbook',
      covers: [
        'apps/office/importing/tables/workbook.ts readWorkbook',
        'apps/office/importing/tables/xlsx.ts readXlsx',
        'apps/office/importing/tables/ods.ts readOds',
        'apps/office/importing/tables/xml.ts readXml',
      ],
      form: 'bytes',
      samples: [anXlsx([{ name: 'A', rows }]), anOds(rows)],
      take: (input) => said(readVoterList(input)),
    },
    {
      name: 'list of projects',
      covers: [
        'apps/office/acts/draft/projects.ts readProjects',
        'apps/office/importing/drafts/budgets/table.ts readProjectTable',
      ],
      form: 'text',
      samples: [
        'Name;Cost;Category\nPark;1.500,50;Green\nPark;7;\nTotal;1507,50\n',
        'META\nkey;value\nbudget;9\nvote_type;approval\nrule;greedy\n' +
          'PROJECTS\nproject_id;cost;category\na;4;x\nb;17;y\nVOTES\nvoter_id;vote\n1;a,b\n',
      ].map((sample) => Buffer.from(sample)),
      take: (input) => said(readProjects(input)),
    },
    {
      name: 'list of ballots',
      covers: [
        'apps/office/counting/ballots/read.ts readRankings',
        'apps/office/counting/ballots/known.ts readKnownBallots',
        'apps/office/counting/ballots/blt.ts readBlt',
        'apps/office/counting/ballots/by-answer.ts readByAnswer',
        'apps/office/counting/ballots/by-rank.ts readByRank',
        'apps/office/counting/ballots/counted-lines.ts readCountedLines',
        'apps/office/counting/ballots/plain-lists.ts readJsonBallots',
        'apps/office/counting/ballots/plain-lists.ts readTallySheet',
        'apps/office/counting/ballots/preflib.ts readPrefLib',
        'apps/office/counting/ballots/sheet.ts readBallotSheet',
        'apps/office/counting/ballots/table.ts readMappedBallots',
      ],
      form: 'text',
      samples: [
        'Ann,Bob\n1,2\n2,\n',
        '1st,2nd\nAnn,Bob\nBob,Ann\n',
        '2 1\n3 1 2 0\n0\n"Ann"\n"Bob"\n',
        '# ALTERNATIVE NAME 1: Ann\n2: 1\n',
        '[[1,2],[2,1]]',
        'V: 21 a0\n',
        '#/Candidates: Ann; Bob\nAnn > Bob * 2\n',
        'Id,Votes,1st,2nd\n1,2,overvote,Bob\n2,1,Ann,Ann\n',
      ].map((text) => new TextEncoder().encode(text)),
      take: (input) => {
        readKnownBallots(input, { answers: ['Ann', 'Bob'], method: 'stv', mistakes: 'skip-empty' })
        return said(readRankings(input))
      },
    },
    {
      name: 'ranked question of an archive',
      covers: ['apps/office/counting/ballots/archive.ts readArchivedRankings'],
      form: 'bytes',
      samples: [aRankedArchive({ question: 'Who?', answers: ['Ann', 'Bob'], rows: [[1, 2]] })],
      take: (input) => said(readRankings(input)),
    },
    ofText(
      {
        name: 'budget of Pabulib',
        covers: 'apps/office/counting/budgets/read.ts readPabulib',
        form: 'text',
        samples: [
          'META\nkey;value\nbudget;9.5\nvote_type;cumulative\nmax_length;2\n' +
            'PROJECTS\nproject_id;cost;score\na;4;3\nb;7;1\nVOTES\nvoter_id;vote;points\n1;a,b;3,1\n',
          'META\nkey;value\nbudget;9\nvote_type;approval\ncategories;x,y\nbudget_per_category;4,5\n' +
            'max_sum_cost_per_category;3,7\nPROJECTS\nproject_id;cost;category\na;4;x\nb;7;y\nVOTES\nvoter_id;vote\n1;a,b\n',
        ],
      },
      (text) => said(readPabulib(text)),
    ),
    ofText(
      {
        name: 'answer that a voter types',
        covers: 'apps/cli/voting/typed-answers.ts readChoice',
        form: 'text',
        samples: ['1, 3', 'Ada; Ben', 'blank', '２'],
      },
      (text) => {
        const choice = readChoice(
          { question: 'Who?', answers: ['Ada', 'Ben', 'Cy'], min: 1, max: 2, blank: true },
          text,
        )
        return typeof choice === 'string' ? refuse('answers-invalid', choice) : ok(choice)
      },
    ),
    ofText(
      {
        name: 'ranking, grade or candidates that a voter types',
        covers: ['readCandidates', 'readRanking', 'readGrade', 'readPoints'].map(
          (name) => `apps/cli/voting/typed-answers.ts ${name}`,
        ),
        form: 'text',
        samples: ['3, 1 = 2', 'Ada > Ben', '2 1', 'Masons, Cy', 'Good', '７', '2=3, Ada: 1'],
      },
      (text) => {
        const names = ['Ada', 'Ben', 'Good']
        const grading = { hasEqualPlaces: true, isBlankAllowed: true, grades: names, most: 255 }
        const lists = { answers: [['Masons', 'Ada', 'Cy'], names] }
        const read = [
          readRanking(names, grading, text),
          readCandidates(lists, text),
          readPoints(names, text),
          readGrade(grading, text),
          readGrade({ ...grading, grades: [] }, text),
        ]
        return read.some((one) => typeof one !== 'string')
          ? ok(read)
          : refuse('answers-invalid', read.join(' '))
      },
    ),
    ofText(
      {
        name: 'number of votes',
        covers: 'apps/office/importing/voters/weights.ts weightIn',
        form: 'text',
        samples: ['1', '1 204', '2,0', '１２', '2E+00'],
      },
      (text) => weightIn(text, 100),
    ),
    ofText(
      {
        name: 'column of weights',
        covers: 'apps/office/importing/voters/weights.ts readWeights',
        form: 'text',
        samples: ['125,50;1.204,5', '0.333;2', '1/3;2/3', '12.5%;87.5%'],
      },
      (text) => readWeights(text.split(';')),
    ),
    {
      name: 'fields that a person writes',
      covers: ['apps/office/importing/tables/yaml-or-json.ts readStructured'],
      form: 'text',
      samples: ['{“name”: “Pool”}', 'name: Pool\nanswers: [Yes, 2027]\n'].map((text) =>
        new TextEncoder().encode(text),
      ),
      take: (input) => said(readStructured(input)),
    },
    ofText(
      {
        name: 'time that a person types',
        covers: 'apps/office/importing/tables/times.ts readTime',
        form: 'text',
        samples: ['2 May 2027, 8 am', '2.5.2027 18:00', '2027年5月2日 8時', '+10m'],
      },
      (text) => readTime(text, 0, 'Europe/Athens'),
    ),
  ]
}
