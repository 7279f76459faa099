/** The plan of a publication, and the differences of a corrected copy. */
import { strict as assert } from 'node:assert'
import { type PublicationPlan, planPublication } from '../../../../apps/office/acts/draft/plan.ts'
import { hashOfPlan } from '../../../../apps/office/acts/plan.ts'
import { problemLine } from '../../../../apps/office/base/diagnostics/problem.ts'
import { compareWithOriginal } from '../../../../apps/office/importing/drafts/differences.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { draftBody } from '../../../../core/ledger/record/companion.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { aChain, aGenesis, aTrustee } from '../../../support/ledger/ledger-builders.ts'
import { aPlanContext } from '../../../support/office/publication.ts'

const chain = aChain(
  aGenesis({ trustees: [1, 2, 3].map((i) => aTrustee(`trustee ${i}`)), validators: 4, registrars: 2 }),
)
const NOW = Date.parse('2027-03-01T12:00Z')
const QUESTION = { question: 'Who?', answers: ['Ann', 'Kathrine', 'Cy'], min: 1, max: 1, seats: 1 }
const FILE = {
  name: 'Council',
  questions: [QUESTION],
  timeZone: 'UTC',
  opensAt: '2027-03-09 08:00',
  closesAt: '2027-03-12 18:00',
}

async function planOf(more: object = {}, now = NOW): Promise<PublicationPlan> {
  return unwrap(await planPublication({ ...FILE, ...more }, aPlanContext(chain, now)))
}

describe('the plan of a publication', () => {
  const codesOf = async (more: object): Promise<readonly string[]> =>
    (await planOf(more)).problems.map(({ code }) => code)

  it('has a problem for each real risk', async () => {
    const digits = { returnCodes: true, spares: 5 }
    assert.deepEqual(await codesOf(digits), [])
    assert.deepEqual(await codesOf({ ...digits, opensAt: '2027-03-08 08:00' }), ['return-key-late'])
    assert.deepEqual(await codesOf({ closesAt: '2027-03-12 00:00' }), ['midnight'])
    assert.deepEqual(await codesOf({ trusteeThreshold: 1 }), ['lone-trustee'])
    assert.deepEqual(await codesOf({ exchange: { voters: 3 } }), ['few-alike'])
  })

  it('warns of old data about time zones, unless the times are in UTC', async () => {
    const later = { opensAt: '2090-03-14 08:00', closesAt: '2090-03-16 18:00' }
    const codesIn = async (timeZone: string): Promise<readonly string[]> =>
      (await planOf({ ...later, timeZone }, Date.parse('2090-03-01'))).warnings!.map(({ code }) => code)
    assert.deepEqual(await codesIn('Europe/Athens'), ['old-time-zones'])
    assert.deepEqual(await codesIn('UTC'), [])
  })

  it('questions times that are rarely meant', async () => {
    const doubts = async (opensAt: string, closesAt: string, more: object = {}): Promise<string> =>
      (await planOf({ opensAt, closesAt, timeZone: 'Europe/Athens', ...more }))
        .warnings!.filter(({ code }) => code === 'times-unusual')
        .map(problemLine)
        .join()
    assert.equal(await doubts('2027-05-03 08:00', '2027-05-07 18:00'), '')
    for (const more of [{ logIn: true }, { exchange: true }]) {
      assert.match(await doubts('2027-05-03 08:00', '2027-05-07 18:00', more), /Safari/)
      assert.equal(await doubts('2027-03-03 08:00', '2027-03-05 18:00', more), '')
    }
    // A Sunday with a change of the clocks, a start in two days, and a start at midnight.
    assert.equal(await doubts('2027-03-28 08:00', '2027-03-28 18:00'), '')
    assert.equal(await doubts('2027-03-03 00:00', '2027-03-07 00:00'), '')
    assert.match(await doubts('2027-05-03 08:00', '2027-05-03 13:59'), /^People have less than a day/)
    assert.match(await doubts('2027-05-03 08:00', '2027-05-07 05:00'), /at night/)
  })

  it('warns of an electorate that one of two registrars can run alone', async () => {
    const { warnings } = await planOf({ electorates: ['North', { name: 'South', registrarThreshold: 1 }] })
    assert.match(warnings!.map(problemLine).join(), /One registrar alone could falsify the result of "South"/)
  })

  it('names the electorate that alone has a risk', async () => {
    const { problems } = await planOf({ electorates: ['North', { name: 'South', trusteeThreshold: 1 }] })
    assert.deepEqual(
      problems.map((one) => problemLine(one).split(':')[0]),
      ['South'],
    )
  })

  it('has a hash that follows the content, but not the clock', async () => {
    const papers = ['Mayor', 'Ward'].map((name) => ({ name, questions: [QUESTION] }))
    for (const kind of [
      {},
      { exchange: true },
      { electorates: ['North', 'South'] },
      { papers, questions: undefined },
    ]) {
      const hash = hashOfPlan(await planOf(kind))
      assert.equal(hashOfPlan(await planOf(kind, NOW + 60_000)), hash)
      assert.notEqual(hashOfPlan(await planOf({ ...kind, withdrawals: true })), hash)
    }
  })
})

const OAK = { name: 'Oak', candidates: ['Bo', 'Cy'] }
const withList = (name: string, candidates?: readonly string[], more: object = {}): object => ({
  questions: [{ question: 'Who?', lists: [OAK, { name, candidates }], ...more }],
})

describe('a label that a draft has twice', () => {
  const graded = { question: 'How?', answers: ['A', 'B'], method: 'majority-judgment' }
  const papers = (name: string, questions: readonly object[]): object => ({
    questions: undefined,
    papers: [
      { name: 'Ward', questions: [QUESTION] },
      { name, questions },
    ],
  })
  for (const [what, more, line] of [
    ['questions', { questions: [QUESTION, QUESTION, QUESTION] }, /^"Who\?" .* the questions/],
    ['answers', { questions: [{ ...QUESTION, answers: ['Ann', 'Ann\ufe0f'] }] }, /answers of question 1/],
    ['candidates of two lists', withList('Elm', ['Bo']), /^"Bo" /],
    ['a list and its leader', withList('Ada', ['Ada', 'Di']), /^"Ada" /],
    ['grades', { questions: [QUESTION, { ...graded, grades: ['Good', 'good'] }] }, /grades of question 2/],
    ['ballot papers', papers('WARD', [QUESTION]), /^"WARD" .* ballot papers/],
    ['the questions of one paper', papers('Mayor', [QUESTION, QUESTION]), /^Mayor: "Who\?" /],
    ['electorates', { electorates: ['North End', 'NorthEnd'] }, /the groups/],
    ['translations', { translations: { de: { Ann: 'Cy' }, fr: { Ann: 'Anne' } } }, /translation "de", "Cy" /],
    ['translated namesakes', { ...withList('Elm', ['Bo']), translations: { ru: { Bo: 'Бо' } } }, /^"Bo" /],
  ] as const)
    it(`gets one warning among ${what}`, async () => {
      const { problems } = await planOf(more)
      assert.deepEqual(
        problems.map(({ code }) => code),
        ['label-twice'],
      )
      assert.match(problemLine(problems[0]!), line)
    })
})

describe('a question with lists', () => {
  it('can have an independent whose list has her name, in every language', async () => {
    const file = { ...withList('Ada', ['Ada'], { blank: false }), translations: { ru: { Ada: 'Ада' } } }
    const { content, problems } = await planOf(file)
    assert.deepEqual(content.drafts[0]!.questions[0]!.answers[1], ['Ada', 'Ada'])
    assert.deepEqual(problems, [])
  })

  it('cannot have one name for two lists, or for two candidates of a list', async () => {
    for (const file of [withList('Oak', ['Di']), withList('Elm', ['Di', 'Di'])])
      await assert.rejects(planOf(file), /are the same/)
  })

  it('says why it has no blank vote and no vote for a list alone, and its remedies work', async () => {
    for (const file of [
      withList('Elm', ['Di'], { blank: true }),
      withList('Elm', ['Di'], { min: 0 }),
      withList('Elm', []),
      withList('Elm'),
    ])
      await assert.rejects(planOf(file), /Belenios.*ordinary answers/)
    await planOf({ questions: [{ ...QUESTION, blank: true, seats: 5, method: 'dhondt' }] })
    const rule = { seats: 2, method: 'dhondt', candidates: 'list-order', cannotWin: ['Blank'] }
    assert.deepEqual((await planOf(withList('Blank', ['Blank'], rule))).problems, [])
  })
})

describe('the differences of a corrected copy', () => {
  async function placesOf(more: object, both: object = {}): Promise<readonly string[]> {
    const [original, copy] = [
      await planOf(both),
      await planOf({ uuid: 'CopyCopyCopyCo', ...both, ...more }),
    ].map(({ content }) => draftBody(content.drafts[0]!, new Uint8Array(32)))
    return compareWithOriginal(original as unknown as ElectionRecord, copy!).map(({ path }) => path.join('.'))
  }

  const asking = (more: object): object => ({ questions: [{ ...QUESTION, ...more }] })
  for (const [what, more, places] of [
    ['nothing but the id', {}, []],
    ['a name', asking({ answers: ['Ann', 'Katherine', 'Cy'] }), ['questions.0.answers.1']],
    ['a removed candidate', asking({ answers: ['Kathrine', 'Cy'] }), ['questions.0.answers.0']],
    ['a rule', asking({ tieOrder: ['Cy', 'Ann', 'Kathrine'] }), ['rules.questions.0.tieOrder']],
    ['a time', { closesAt: '2027-03-12 19:00' }, ['closesAt', 'provisions.closing.latest']],
    ['a power', { spares: 9 }, ['provisions.spares']],
    ['a translation', { translations: { de: { Ann: 'Cy' } } }, ['translations.de.Ann']],
    ['the maker of the codes', { printer: 'registrar 2' }, ['registrars.0', 'registrars.1']],
    ['a claimed name', { administrator: 'Mayor' }, ['administratorName']],
  ] as const)
    it(`are exact if ${what} differs`, async () => assert.deepEqual(await placesOf(more), places))

  it('name an earliest end only if one election can end early', async () => {
    const both = { latestClosing: '2027-03-13 18:00' }
    assert.deepEqual(await placesOf({ closesAt: '2027-03-12 19:00' }, both), ['closesAt'])
    assert.ok(
      (await placesOf({ earliestClosing: '2027-03-11 18:00' }, both)).includes('provisions.closing.earliest'),
    )
  })
})
