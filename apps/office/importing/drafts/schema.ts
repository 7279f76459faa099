/**
 * The fields of draft files, with their names, types, choices and descriptions. The readers and the desk take
 * their shapes from here. `scripts/reference/drafts.ts` turns the same schemas into the JSON Schema, the
 * reference and the declarations that `psephos/office` ships.
 *
 * A schema's input is what a clerk may write. Its output is what a reader gets after `readStructured`, which
 * turns most numbers and booleans into texts. Do not reorder fields: the ids of ballot papers and of elections
 * with exchanges are hashes of parsed fields.
 */
import * as z from 'zod'
import { objectFrom } from '../../../../core/base/collections.ts'
import { METHODS } from '../../../../core/election/counting/count.ts'
import { MISTAKES } from '../../../../core/election/counting/preferences.ts'
import { CHOOSERS } from '../../../../core/election/rules/choice.ts'
import { APPORTIONMENTS } from '../../../../core/election/rules/keywords.ts'
import { MAX_SERIES } from '../../../../core/election/rules/limits.ts'
import { MAX_TOTAL_WEIGHT, MAX_VOTERS } from '../../../../core/ledger/limits.ts'

/** Returns a schema that parses as `read` does, and that editors and the reference describe as `written`. */
function readAs<Read, Written>(
  read: z.ZodType<Read>,
  written: z.ZodType<unknown, Written>,
): z.ZodType<Read, Written> {
  return read.meta({ written }) as z.ZodType<Read, Written>
}

function optional<Schema extends z.ZodType>(schema: Schema, description: string): z.ZodOptional<Schema> {
  return schema.optional().describe(description)
}

function text(description: string) {
  return optional(z.string(), description)
}

/** An optional field that lets any value pass, because its reader checks it and says how to correct it. */
function checked<Written>(written: z.ZodType<unknown, Written>, description: string) {
  return optional(readAs(z.unknown(), written), description)
}

function flag(description: string) {
  return checked(FLAG, description)
}

/** Gives an object its released name in the JSON Schema, and a section in the reference. */
function named<Schema extends z.ZodType>(name: string, schema: Schema, description?: string): Schema {
  return schema.meta({ definition: { name, description } })
}

/** A name. An editor takes the answers 2027 and True for a number and a boolean, but psephos does not. */
const TEXT = readAs(z.string(), z.union([z.boolean(), z.string(), z.number()]))
const POSITIVE = z.int().min(1)
const NUMERAL = z.string().or(z.number())
const FLAG = readAs(z.boolean(), z.union([z.boolean(), z.enum(['no', 'yes'])]))
const ANY_FIELDS = z.record(z.string(), z.unknown())

export const ORGANISER = z.strictObject({
  name: z.string().describe('The name of the institution.'),
  colour: z.string().exactOptional().describe('Its colour, such as `"#1d4f91"`.'),
  logo: z.string().exactOptional().describe('The path of its logo.'),
})

export const PROFILE = z.strictObject({
  name: TEXT.describe('The name on the ballot.'),
  statement: z.string().exactOptional().describe('A text that voters can read before they choose.'),
  picture: z.string().exactOptional().describe('The path of a picture: JPEG, PNG or WebP.'),
})

export const DOCUMENT = z.strictObject({
  file: z.string().describe('The path.'),
  name: z.string().exactOptional().describe('The name that voters see. Default: that of the file.'),
})

/** `splitAppearance` removes these fields and the profiles of answers, before a question is read. */
const PRESENTATION = {
  randomOrder: optional(
    FLAG,
    "Gives each voter another order. Ballots, results and `--answers` keep the draft's order.",
  ),
  document: optional(
    z.string().or(DOCUMENT),
    'The path of a PDF file of at most 4 MB. Voters get it only as a download.',
  ),
}

const ANSWER = z.union([TEXT, named('Profile', PROFILE, 'An answer or a candidate with more than a name.')])
const ANSWERS = z.array(readAs(z.string(), ANSWER)).meta({ minItems: 1 })
const WORDING = {
  question: z.string().describe('The text of the question.'),
  answers: ANSWERS.describe('The answers or candidates.'),
}

const SEATS = {
  seats: optional(
    POSITIVE,
    'The number of seats. Without a `method`, the answers with the most votes take them.',
  ),
  method: optional(
    z.enum(APPORTIONMENTS),
    'How lists share the seats. In a question with `answers`, each answer is then a list.',
  ),
  threshold: text(
    'The share that a list needs for any seat, such as `at least 5%`. It can end like a `majority`.',
  ),
  cannotWin: optional(
    TEXT.or(z.array(TEXT)),
    'Answers that never win, such as Abstain. Their votes are abstentions.',
  ),
  ties: optional(
    z.enum(['open', 'answer-order', 'cheaper-first']),
    'How ties are settled. `cheaper-first` is for budgets. Default: they stay `open` for a lot.',
  ),
  tieOrder: optional(z.array(TEXT), 'All answers, in the order in which they win ties.'),
}

const LIST_SEATS = {
  candidates: optional(
    z.enum(['personal-votes', 'list-order']),
    "Who takes a list's seats. A question with `seats` needs it.",
  ),
  unfilled: optional(
    z.enum(['stay-empty', 'pass-on']),
    'What happens to the seats for which a list has no candidate. Default: they stay empty.',
  ),
}

export const BALLOT_KINDS = ['ticks', 'points', 'ranks', 'approvals'] as const

const RANGE = z.union([
  NUMERAL,
  named(
    'BallotRange',
    z.strictObject({ min: optional(NUMERAL, 'The least.'), max: optional(NUMERAL, 'The most.') }),
    'A limit of one ballot. A single number is its `max`.',
  ),
])

export const CATEGORY = z.strictObject({
  name: TEXT.describe('The name that voters see.'),
  projects: optional(z.array(TEXT), 'Its projects. Default: those that the imported file gives it.'),
  budget: optional(NUMERAL, 'The most money that these projects can get.'),
  spending: optional(RANGE, 'What these projects on one ballot may cost together.'),
  choices: optional(RANGE, 'How many of them one ballot may have.'),
})

export const PROJECT_COLUMNS = z.strictObject({
  name: optional(TEXT, 'The heading of the names.'),
  cost: optional(TEXT, 'The heading of the costs.'),
  category: optional(TEXT, 'The heading of the categories.'),
  statement: optional(TEXT, 'The heading of the descriptions.'),
  picture: optional(TEXT, "The heading of the pictures' files."),
})

export const PROJECT_FILE = z.strictObject({
  file: z.string().describe('The path of a workbook, a CSV file or a `.pb` file.'),
  sheet: text('The sheet, if several have projects.'),
  encoding: text('The encoding of a text file, such as `windows-1250`.'),
  thousands: flag('The sign in a cost such as `12.500` separates thousands.'),
  columns: optional(
    named('ProjectColumns', PROJECT_COLUMNS),
    'The headings of the columns, if they are unusual.',
  ),
})

export const EQUAL_SHARES = z.strictObject({
  completion: z.enum(['add1', 'none']).describe("`add1` raises the voters' shares while the result fits."),
  comparison: optional(FLAG, 'Funding by votes applies instead if more voters prefer its result.'),
})

/** The fields of a budget beyond plain ticks. */
export const CITY_BUDGET = z.strictObject({
  ballot: optional(
    z.enum(BALLOT_KINDS),
    'How voters mark projects. With `points`, `min` and `max` count points. `approvals` are ticks on public ' +
      'ballots. Default: `ticks`.',
  ),
  maxPerProject: optional(POSITIVE, 'The most points for one project. Default: `max`.'),
  placeValues: optional(z.array(z.int()), 'For `ranks`, the votes that each place gives: `[3, 2, 1]`.'),
  publicBallots: optional(
    FLAG,
    'Accepts that each ballot becomes public without a name. Ranks and Equal Shares need it.',
  ),
  spending: optional(RANGE, 'What the projects on one ballot may cost together. Default: no limit.'),
  categories: optional(z.array(named('ProjectCategory', CATEGORY)), 'The categories of the projects.'),
  exclusive: optional(z.array(z.array(TEXT)), 'Groups of projects of which at most one is funded.'),
  minimumPercent: optional(NUMERAL, "The share of all projects' votes that a project needs, such as `1.5%`."),
  minimumAfterSkip: optional(NUMERAL, 'The same, but only for projects after a skipped one.'),
  poolLeftover: optional(FLAG, 'The money that categories leave goes to the other projects by their votes.'),
  partFunding: optional(
    NUMERAL,
    'With `tooCostly: stop`, the first project that does not fit gets the rest if that is this share of its ' +
      'cost, such as `80%`.',
  ),
  equalShares: optional(
    named('EqualShares', EQUAL_SHARES),
    'Funds by the Method of Equal Shares. It needs `ties` or `tieOrder`.',
  ),
})

const MOTION_OR_BUDGET = {
  motion: optional(
    z.strictObject({
      for: TEXT.describe('The answer for the motion.'),
      against: TEXT.describe('The answer against it.'),
    }),
    'Makes the question a motion, which needs a `majority` and `max: 1`. Other answers are abstentions.',
  ),
  majority: optional(
    z.string().or(z.array(z.string())),
    'What a motion or each winner needs: `more than` or `at least`, a fraction or an exact percentage, and ' +
      '`of valid votes`, `of all ballots` or `of eligible voters`. Valid votes can be followed by `per seat`, ' +
      '`plus blank ballots`, `plus invalid ballots` and `plus abstentions`. A motion can have several majorities.',
  ),
  budget: optional(
    NUMERAL,
    'The money that funds projects in the order of their votes, with up to two decimals. Amounts can have ' +
      'separators and a currency sign, unless they have two meanings, as `12.500` has. It needs ' +
      '`currency`, `costs` and `tooCostly`.',
  ),
  currency: text('The currency of the budget, such as `EUR`.'),
  costs: optional(
    z.union([z.record(z.string(), NUMERAL), z.array(NUMERAL)]),
    'The cost of each project, by name or in the order of the answers.',
  ),
  tooCostly: optional(
    z.enum(['skip', 'stop']),
    'Whether the count skips a project that costs more than is left, or stops there.',
  ),
  minimumVotes: optional(NUMERAL, 'The votes that a project needs to be funded.'),
  ...CITY_BUDGET.shape,
}

const MISTAKE_RULE = optional(
  z.enum(MISTAKES),
  'How instant runoff and STV count a ranking with an empty or shared place.',
)

/** The fields of a question that say what its votes decide. `splitRule` separates them from its wording. */
export const RULE = { ...MOTION_OR_BUDGET, ...SEATS, ...LIST_SEATS, mistakes: MISTAKE_RULE }

export const CHOICE = z.strictObject({
  ...WORDING,
  min: z.int().meta({ minimum: 0 }).describe('The least number of answers that a voter chooses.'),
  max: z.int().meta({ minimum: 0 }).describe('The greatest number of answers that a voter chooses.'),
  blank: optional(FLAG, 'Voters can vote blank instead.'),
})

export const RANKED = z.strictObject({
  ...WORDING,
  method: z
    .enum(METHODS, { error: `a method is one of ${[...METHODS, ...APPORTIONMENTS].join(', ')}` })
    .describe('The counting method. `psephos count --help` explains each.'),
  seats: optional(POSITIVE, 'The number of seats, which `stv` and `scottish-stv` need.'),
  grades: optional(z.array(TEXT).meta({ minItems: 2 }), 'For majority judgment, the grades, best first.'),
  points: optional(
    POSITIVE.max(255),
    'For `score`, the most points that a voter can give an answer. Default: 10.',
  ),
  ties: optional(
    z.literal('earlier-rounds'),
    'Settles a tie by earlier rounds first. Otherwise it goes by `lot` or `tieOrder`.',
  ),
  tieOrder: SEATS.tieOrder,
  lot: optional(
    FLAG,
    'Registrars draw a lot for a tie that changes who wins. With `false`, the first answer wins it. ' +
      'Default: `true`, unless there is a `tieOrder`.',
  ),
  blank: FLAG.default(true).describe('Voters can vote blank. Default: `true`.'),
})

const CANDIDATES = ANSWERS.describe('The candidates, in the order of the list.')
const CANDIDATE_LIST = readAs(
  z.strictObject({ name: TEXT, candidates: CANDIDATES.default([]) }),
  named('CandidateList', PROFILE.extend({ candidates: CANDIDATES })),
)

export const LISTS = z.strictObject({
  question: WORDING.question,
  lists: z.array(CANDIDATE_LIST).meta({ minItems: 2 }).describe('The lists.'),
  blank: optional(readAs(z.boolean(), z.literal(false)), 'A question with lists has no blank vote.'),
})

const BELENIOS = z.strictObject({
  type: z.enum(['NonHomomorphic', 'Lists']).describe("Belenios' name for the kind of question."),
  value: ANY_FIELDS.describe('The question and its answers.'),
  extra: optional(z.unknown(), 'The counting method, as Belenios states it.'),
})

const QUESTION = z.union([
  named(
    'ChoiceQuestion',
    CHOICE.extend({ ...MOTION_OR_BUDGET, ...SEATS, ...PRESENTATION }),
    'Voters choose some of the answers. With `seats`, `motion` or `budget`, the result has a verdict.',
  ),
  named(
    'ImportedBudget',
    z.looseObject({
      projects: z
        .union([z.string(), named('ProjectFile', PROJECT_FILE)])
        .describe('The file with the projects, in place of `answers` and `costs`.'),
    }),
    'A `ChoiceQuestion` with a budget whose projects come from a file. A `.pb` file also proposes the other ' +
      'fields. A written field replaces a proposal, and an empty one removes it.',
  ),
  named(
    'RankedQuestion',
    RANKED.extend({ mistakes: MISTAKE_RULE, ...PRESENTATION }),
    'Voters rank or grade the answers. The ballots become public without names, and all voters must have ' +
      'the same weight.',
  ),
  named(
    'ListsQuestion',
    LISTS.extend({ ...SEATS, ...LIST_SEATS, ...PRESENTATION }),
    'Voters choose a list, and then candidates of that list.',
  ),
  named(
    'BeleniosQuestion',
    BELENIOS.extend({ mistakes: MISTAKE_RULE, ...SEATS, ...LIST_SEATS, ...PRESENTATION }),
    "A question in Belenios' own format.",
  ),
])

export const EXCHANGE_TIMES = z.strictObject({
  opensAt: text(
    'When the exchange opens. Default: up to three days before the election, and for the reserve a day later.',
  ),
  closesAt: text('When it closes. The default is at most an hour later, which only suits log-ins.'),
})

const VOTERS = POSITIVE.max(MAX_VOTERS)
const VOTES = z.string().regex(/^\d+(?:[.,/]\d+)?$/)
const WEIGHT = z.union([z.number().positive().max(Number(MAX_TOTAL_WEIGHT)), VOTES])

export const EXCHANGE_SIZE = z.strictObject({
  voters: optional(VOTERS, 'The number of voters, if all have the same weight.'),
  weights: optional(
    readAs(
      z.union([z.array(WEIGHT).min(1), z.record(VOTES, VOTERS)]),
      z.union([z.record(z.string(), z.number()), z.array(NUMERAL)]),
    ),
    'The weights, or how many voters have each: `{ 1: 200, 5: 40 }`.',
  ),
})

export const EXCHANGE = EXCHANGE_TIMES.extend({
  ...EXCHANGE_SIZE.shape,
  reserve: optional(
    FLAG.or(named('ExchangeTimes', EXCHANGE_TIMES)),
    'A second exchange, in case the first is abandoned. `false` drafts none.',
  ),
})

/** The provisions that are either on or off. The ledger, the copies and the desk's form use the same names. */
const SWITCHES = {
  withdrawals: flag('Candidates can withdraw.'),
  oneBallot: flag("A code's first ballot is final. A coerced voter then cannot vote again with it."),
}
export const SWITCH_NAMES = z.object(SWITCHES).keyof().options

/** The fields that say what registrars may change, and how the election ends. */
export const PROVISIONS = {
  earliestClosing: checked(
    z.string(),
    'The earliest time to which registrars can move the closing. Default: `closesAt`.',
  ),
  latestClosing: checked(
    z.string().or(z.literal(false)),
    'The latest time to which registrars can move the closing. With `false`, voting cannot reopen after an ' +
      'outage. Default: a day after `closesAt`.',
  ),
  reopenWithin: checked(
    z.string(),
    'How long after a standstill the count waits, so that registrars can reopen: such as `2h`, at most `7d`. ' +
      'Default: `releaseWithin`.',
  ),
  leastVoters: checked(z.int().min(3), 'How many ballots must count before an early closing. Default: 10.'),
  spares: checked(
    z.int().min(0),
    'The greatest number of spare codes. With 0, a lost letter cannot be replaced. Default: the limit of 2,000, ' +
      'with which the roll gets one for 20 voters, and at least 5. Exchanges and log-ins have none.',
  ),
  ...SWITCHES,
  returnCodes: flag(
    'Letters have check numbers, with which voters notice a device that cheats. It includes `oneBallot`, and ' +
      'needs `spares` or `paper`.',
  ),
  votingOnPaper: flag('Deprecated: write `paper`.'),
  paper: flag(
    'With `true`, the result needs paper totals, even if they are zero. With `false`, the ledger takes no ' +
      'strikes and no paper totals. Default: `true` with a `paperPlace`, and otherwise both are possible.',
  ),
  release: flag(
    'The count waits until the registrars release it. Default: as `paper`, but true in the copy of a ballot ' +
      'paper or of an election with a revoked code.',
  ),
  reconcile: flag(
    'The release needs agreed paper totals, and no deadline begins the count. Default: `true` with `paper`, ' +
      'unless the draft has `releaseWithin` or `release: false`.',
  ),
  releaseWithin: checked(
    z.string(),
    'How long the count waits at most while the network runs: up to `90d`. Default: `1d`.',
  ),
  countWithin: checked(
    z.string(),
    'How long the count may take before it fails: up to `90d`. Default: `30d`.',
  ),
  keepDays: checked(
    POSITIVE,
    'For how many days after the end the records must be kept. Registrars cannot dispose of them earlier, and ' +
      'nothing is deleted by itself.',
  ),
  leastBallots: checked(
    POSITIVE,
    'The fewest online ballots that are counted without an acceptance of the registrars. Commands and desk ' +
      'refuse a shorter roll, unless `paper` is `true`. 1 means `countEveryBallot`. Default: 3.',
  ),
  countEveryBallot: flag(
    'Every ballot is counted, even if the result then shows how somebody voted. Letters, e-mails and the ' +
      "voters' page say so. Otherwise a part of the result with fewer than ten ballots stays sealed.",
  ),
  maker: checked(
    z.boolean().or(z.string()),
    'The only registrar who may make the codes, or `true` for the printer. With `false`, any registrar may. ' +
      'Default: `true` if there are several registrars. Exchanges and log-ins have no maker.',
  ),
}

const SHORT_CARD = z.strictObject({ name: z.string(), publicKey: z.string() })
const TRUSTEE = z.union([z.string(), SHORT_CARD, z.looseObject({ office: z.literal('validator') })], {
  error:
    'a trustee is a name that the network knows (psephos governance show), or a card {"name": ' +
    '"...", "publicKey": "..."}',
})
const TRUSTEES = z.array(readAs(TRUSTEE, z.string().or(ANY_FIELDS)))

const ELIGIBLE = z.strictObject({
  people: z.int().describe('The number of people.'),
  weight: NUMERAL.describe('The sum of their weights.'),
})
const DESCRIPTION = text('The text that introduces the election.')

export const ELECTION = z.strictObject({
  uuid: text('The id of the election: 14 or more base58 characters. Default: a new one.'),
  name: z.string().describe('The name that voters see.'),
  description: DESCRIPTION.default(''),
  telephone: optional(readAs(z.string(), NUMERAL), 'A number that voters can call. It ends the description.'),
  translations: optional(
    z.record(z.string(), z.record(z.string(), z.string())),
    'For each language, the translation of each original text: `{ de: { "Yes": "Ja" } }`.',
  ),
  questions: z
    .array(readAs(z.unknown(), QUESTION))
    .meta({ minItems: 1 })
    .describe('The questions, in the order in which voters see them.'),
  quorum: checked(
    z.string(),
    'The turnout that all questions need: `at least 1/4 of eligible voters`, `at least 30 voters`, ' +
      '`more than 50% of total weight` or `at least 500 weight`.',
  ),
  eligible: checked(
    z.number().or(ELIGIBLE),
    'How many people may vote, if the roll has only some of them. Default: the list of `--voters` with ' +
      '`logIn` or `exchange`, and otherwise the roll.',
  ),
  weightScale: checked(
    POSITIVE,
    'The parts of one vote, if weights are not whole: 100 for two decimal places, 3 for thirds. All numbers ' +
      'of votes are then written as in the list of voters. Default: that of `--voters`.',
  ),
  opensAt: z
    .string()
    .describe(
      'When voting opens: `2027-05-02 08:00`, `2027-05-02T08:00:00+02:00`, or from now on, such as `+10m` ' +
        '(s, m, h, d).',
    ),
  closesAt: z.string().describe('When voting closes, written like `opensAt`.'),
  timeZone: text('The zone of the voters and of times without an offset, such as `Europe/Athens`.'),
  ...PROVISIONS,
  paperPlace: text('Where and until when people vote on paper. Letters that are made from this file say so.'),
  corrects: text('The uuid of the cancelled or failed election that this one corrects.'),
  registrars: optional(
    z.array(z.string()),
    'The names of the registrars, as `psephos governance show` lists them. Default: all.',
  ),
  registrarThreshold: optional(
    z.int().meta({ minimum: 1 }),
    'How many of them must sign. Default: more than half.',
  ),
  printer: text('The registrar who makes the codes and letters with `returnCodes`. Default: the first.'),
  trustees: optional(
    TRUSTEES,
    'The trustees who make the key together: names, or the cards that `psephos trustee init` or ' +
      '`psephos init` made. Default: all trustees of the network.',
  ),
  trusteeThreshold: optional(
    z.int().meta({ minimum: 0 }),
    'How many of them must decrypt together. Default: a quorum, such as 3 of 4.',
  ),
  mandatoryTrustees: optional(
    TRUSTEES,
    'Trustees who must always decrypt, each with a key of its own. Do not list them in `trustees`.',
  ),
  administrator: text(
    "The administrator's name in the archive. Readers mark a name that is not the certified one.",
  ),
  credentialAuthority: text(
    "The registrars' name in the archive. Readers mark a name that is not the certified one.",
  ),
  organiser: checked(
    z.string().or(named('Organiser', ORGANISER)),
    'The institution at the top of pages and letters.',
  ),
  exchange: optional(
    FLAG.or(named('Exchange', EXCHANGE)),
    'Voters exchange a ticket for a credential of their own, so that not even registrars learn who votes.',
  ),
  logIn: optional(
    FLAG,
    'Voters log in or hand in credentials of their own, so the election has no `spares` and no `maker`.',
  ),
})

function electionFields<Name extends keyof typeof ELECTION.shape>(
  names: readonly Name[],
): Pick<typeof ELECTION.shape, Name> {
  return objectFrom(names, (name) => ELECTION.shape[name]) as never
}

/** The fields of an election that an electorate may set for itself. */
export const OFFICES = [
  'registrars',
  'registrarThreshold',
  'maker',
  'printer',
  'trustees',
  'trusteeThreshold',
  'mandatoryTrustees',
  'credentialAuthority',
] as const

const ELECTORATE = z.strictObject({
  name: TEXT.describe('The name of the electorate.'),
  ...electionFields(OFFICES),
  exchange: optional(named('ExchangeSize', EXCHANGE_SIZE), 'Its size, so that its shuffles get enough time.'),
})

const ANY_ID = ELECTION.omit({ uuid: true, corrects: true })

export const POLL = ANY_ID.extend({
  electorates: z
    .array(TEXT.or(named('Electorate', ELECTORATE)))
    .describe(
      'Each electorate gets an election with its own roll, key and result. Rules, `quorum` and `eligible` ' +
        'apply to their sum.',
    ),
})

const VALUE = NUMERAL.transform(String)
const FOR_ADVICE = 'name one column of the list of voters and its values, such as { Ward: [3, 4] }'
const AUDIENCE = z
  .record(z.string(), z.union([VALUE, z.array(VALUE)], FOR_ADVICE), FOR_ADVICE)
  .transform((columns) =>
    Object.entries(columns).map(([column, values]) => ({ column, values: [values].flat() })),
  )
  .refine((audiences) => audiences.length === 1, FOR_ADVICE)

const PAPER = named(
  'BallotPaper',
  z.strictObject({
    name: z.string().describe('The name of the paper.'),
    for: optional(
      readAs(
        z.preprocess(
          (written) => (written === 'choice' ? { [CHOOSERS.column]: CHOOSERS.values } : written),
          AUDIENCE,
        ),
        z.union([z.record(z.string(), TEXT.or(z.array(TEXT))), z.literal('choice')]),
      ),
      'One column of the list of voters, and the values that get this paper: `{ Ward: [3, 4] }`. ' +
        'With `logIn`, each voter can instead choose one of the papers that have `choice`. Default: all voters.',
    ),
    description: DESCRIPTION,
    ...electionFields(['questions', 'quorum', 'eligible']),
  }),
  'One ballot paper. Its `description` and `quorum` replace those at the top of the file.',
)
const COUNT_ADVICE = `write from 2 to ${MAX_SERIES} ballot papers`

export const PAPERS = ANY_ID.omit({ questions: true, eligible: true, exchange: true }).extend({
  papers: z
    .array(PAPER)
    .min(2, COUNT_ADVICE)
    .max(MAX_SERIES, COUNT_ADVICE)
    .describe('The ballot papers. Each is an election of its own.'),
  nonce: optional(VALUE, 'Any value. It gives new uuids to a file that was drafted before.'),
})

/** The fields that a meeting's file shares with an election's file. `readDraft` checks them. */
export const MEETING_FIELDS = [
  'description',
  'organiser',
  'opensAt',
  'closesAt',
  'timeZone',
  'spares',
  'weightScale',
  'oneBallot',
  'countEveryBallot',
  'keepDays',
  'registrars',
  'registrarThreshold',
  'maker',
  'trustees',
  'trusteeThreshold',
  'mandatoryTrustees',
] as const

export const MEETING = z.strictObject({
  ...electionFields(['name', ...MEETING_FIELDS]),
  motions: optional(POSITIVE, 'The greatest number of motions. Default: 50.'),
  leastVoters: optional(
    z.int().min(3),
    'How many ballots a motion needs before it can be closed early. Default: 3.',
  ),
})

export const DRAFT_FILE = z.union([
  named('ElectionFile', ELECTION, 'The file of one election, for `psephos election draft`.'),
  named('PollFile', POLL, 'The file of one poll over several rolls, for `psephos election draft`.'),
  named(
    'PapersFile',
    PAPERS,
    'The file of several ballot papers with one voting code, for `psephos election draft`.',
  ),
  named('MeetingFile', MEETING, 'The file of a meeting, for `psephos meeting`.'),
])
