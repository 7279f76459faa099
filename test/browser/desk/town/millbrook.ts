/** The town of the journey: its voters, its ballot papers, and what its people choose. */
import { anXlsx } from '../../../support/office/workbooks.ts'

export const VOSS = 'Katherine Voss'
export const HADDAD = 'Omar Haddad'
const CHEN = 'Mei Chen'
export const MISSPELT = 'Kathrine Voss'

interface Paper {
  readonly name: string
  readonly ward?: string
  readonly question: string
  readonly answers: readonly string[]
}

export const PAPERS: readonly Paper[] = [
  { name: 'Mayor', question: 'Who shall be mayor?', answers: [MISSPELT, HADDAD, CHEN] },
  {
    name: 'North ward',
    ward: 'North',
    question: 'Who shall represent the north?',
    answers: ['Ida Frost', 'Leo Marsh', 'Una Pike'],
  },
  {
    name: 'South ward',
    ward: 'South',
    question: 'Who shall represent the south?',
    answers: ['Rosa Quill', 'Tom Baird', 'Zoe Hart'],
  },
  { name: 'Referendum', question: 'Shall the old library be restored?', answers: ['Yes', 'No'] },
]

const GIVEN = ['Ada', 'Ben', 'Cy', 'Dev', 'Eva', 'Finn', 'Gita', 'Hugo', 'Iris', 'Jonas']

/** The first thirty live in the north. Each ward has a John Smith. */
export const VOTERS: readonly string[] = ['Ashgrove', 'Birch', 'Cole', 'Dunn', 'Ellis', 'Müller']
  .flatMap((family) => GIVEN.map((given) => `${given} ${family}`))
  .map((name, i) => (i === 20 || i === 50 ? 'John Smith' : name))

export const streetOf = (voter: number): string => `${voter + 3} ${voter < 30 ? 'Mill Lane' : 'Quay Road'}`

/** The mail server refuses the last address. */
export const EMAILS: readonly string[] = ['ada@town.example', 'ben@town.example', 'gone@town.example']

/** Returns the town's register as a workbook, with a title and one carelessly typed ward. */
export function aRegister(): Uint8Array {
  const rows = VOTERS.map((name, i) => [
    `${i + 1}`.padStart(4, '0'),
    ...name.split(' ').reverse(),
    `${1940 + i}-03-14`,
    ...streetOf(i).split(/(?<=\d) /),
    'MB1 2AB',
    'Millbrook',
    i === 3 ? 'north ' : i < 30 ? 'North' : 'South',
    EMAILS[i] ?? '',
  ])
  const headings =
    'Voter number,Surname,First name,Date of birth,House number,Street,Postcode,Town,Ward,E-mail'
  return anXlsx([{ name: 'Register', rows: [['Electoral register'], [], headings.split(','), ...rows] }])
}

export type MillbrookChoices = readonly [
  voter: number,
  mayor: readonly string[],
  ward: string,
  referendum: string,
]

/** The first voter has lost her letter. The second one also votes on paper, so this ballot must not count. */
export const ONLINE: readonly MillbrookChoices[] = [
  [0, [VOSS], 'Ida Frost', 'Yes'],
  [1, [VOSS], 'Una Pike', 'No'],
  [2, [HADDAD, CHEN], 'Ida Frost', 'Yes'],
  [3, [CHEN, VOSS], 'Leo Marsh', 'Yes'],
  [30, [HADDAD], 'Rosa Quill', 'No'],
  [31, [VOSS, HADDAD], 'Rosa Quill', 'Yes'],
  [32, [HADDAD], 'Tom Baird', 'No'],
]

export const ON_PAPER: readonly number[] = [1, 40, 50]

/** For each paper, the counting sheet by the labels of its fields. All other fields are 0. */
export const COUNTED: readonly Readonly<Record<string, string>>[] = [
  { 'Paper ballots in the box': '3', 'Ballots, one on each line': '1--\n21-', 'Invalid ballots': '1' },
  { 'Paper ballots in the box': '1', 'Leo Marsh': '1' },
  { 'Paper ballots in the box': '2', 'Rosa Quill': '1', 'Zoe Hart': '1' },
  { 'Paper ballots in the box': '3', Yes: '2', No: '1' },
]

/** The lots favour candidates who were not typed first. */
export const LOTS: readonly string[] = [HADDAD, 'Leo Marsh']

/** The votes that follow from all of the above. The mayor's are those of the last round. */
export const VOTES: Readonly<Record<string, number>> = {
  [VOSS]: 4,
  [HADDAD]: 4,
  'Ida Frost': 2,
  'Leo Marsh': 2,
  'Una Pike': 0,
  'Rosa Quill': 3,
  'Tom Baird': 1,
  'Zoe Hart': 1,
  Yes: 6,
  No: 3,
}
