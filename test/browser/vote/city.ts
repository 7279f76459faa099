/** An invented city's budget of 100 projects, with categories, texts and pictures, as the trial page gets it. */
import { trialQuestion } from '../../../apps/desk/pages/trial/draft.ts'
import { compress } from '../../../apps/office/importing/drafts/appearance/convert.ts'
import { paint } from '../../../apps/office/importing/drafts/appearance/scale.ts'
import type { TrialElection } from '../../../apps/pages/trial/file.ts'
import { tabulate } from '../../../core/base/lists.ts'
import { memoize } from '../../../core/base/memoize.ts'
import { unwrap } from '../../../core/base/result.ts'
import { encodeBooklet } from '../../../core/election/files/booklet.ts'
import { decodePicture } from '../../../core/election/files/picture.ts'
import { referenceTo } from '../../../core/election/files/pieces.ts'
import { buildBudgetQuestion } from '../../../core/election/rules/budget-question.ts'
import type { BudgetBallot, BudgetRule } from '../../../core/election/rules/types.ts'
import type { LoopbackSite } from '../site.ts'
import { CLUB } from './club.ts'
import { serveTrial } from './trial-site.ts'

const CATEGORIES = ['Green space', 'Sport', 'Streets', 'Children', 'Culture']
const WORKS = [
  ...['Fifty new trees', 'An outdoor gym', 'A safe cycle lane', 'A playground', 'An open-air stage'],
  ...['A wildflower meadow', 'A skate ramp', 'Better street lights', 'A paddling pool', 'A summer cinema'],
]
const PLACES = [
  ...['by the river', 'in Mill Park', 'on Łąkowa Street', 'at the old harbour', 'near Café Zürich'],
  ...['on Station Road', 'in Oak Square', 'behind the library', 'on Castle Hill', 'at the market'],
]

export const PROJECTS: readonly string[] = tabulate(
  100,
  (i) => `${WORKS[i % 10]} ${PLACES[(i + Math.floor(i / 10)) % 10]}`,
)
export const COSTS: readonly number[] = tabulate(100, (i) => 10_000 + ((i * 7 + 6) % 23) * 5000)
export const QUESTION = 'Which projects shall Millbrook pay for?'

const SKIES = [
  [150, 205, 240],
  [250, 205, 150],
  [200, 190, 235],
  [160, 220, 215],
  [245, 190, 185],
].map((sky, seed) => ({ sky, seed }))

/** Draws hills with trees under a sun. */
const drawLandscape = memoize(({ sky, seed }: (typeof SKIES)[number]) => {
  const hill = (x: number, row: number): number =>
    150 + 45 * row + 18 * Math.sin(x / (60 + 25 * row) + 2 * seed + row)
  const colourAt = (x: number, y: number): readonly number[] => {
    const trunk = 110 * Math.floor(x / 110) + 45 + 5 * seed
    const foot = hill(trunk, 1) + 8
    if (Math.hypot(x - trunk, (y - foot + 52) * 0.8) < 27) return [40 + 25 * seed, 120, 70]
    if (Math.abs(x - trunk) < 4 && y < foot && y > foot - 30) return [105, 75, 50]
    const row = [0, 1, 2].findLastIndex((one) => y > hill(x, one))
    if (row >= 0) return [160 - 30 * row, 205 - 18 * row, 130 - 20 * row]
    return Math.hypot(x - 70 - 85 * seed, y - 60) < 28
      ? [255, 245, 190]
      : sky.map((part) => part + ((255 - part) * y) / 220)
  }
  return unwrap(
    decodePicture(
      compress(
        'picture',
        paint({ width: 480, height: 270 }, (x, y) => [...colourAt(x, y), 255]),
      ),
    ),
  )
})

/** Serves the budget. Without `kind`, voters tick any number of projects, or vote blank. */
export function serveCity(
  more: Partial<BudgetRule>,
  kind?: Omit<BudgetBallot, 'projects'>,
  changes: object = {},
): Promise<LoopbackSite> {
  const all = [...PROJECTS.keys()]
  const ballot = kind && { ...kind, projects: PROJECTS }
  const ticks = { question: QUESTION, answers: PROJECTS, blank: true, min: 1, max: all.length }
  const categories = CATEGORIES.map((name, k) => ({ name, projects: all.filter((i) => i % 5 === k) }))
  const rule = {
    kind: 'budget',
    amount: 900_000,
    currency: 'EUR',
    costs: COSTS,
    tooCostly: 'skip',
    categories,
  } as const

  const profiles = all.map((i) => ({
    picture: drawLandscape(SKIES[i % 5]!),
    statement: `Proposed by neighbour${i}.`,
  }))
  const booklet = encodeBooklet({ profiles: [profiles], translations: {} })
  const election: TrialElection = {
    ...CLUB.elections[0]!,
    name: 'Millbrook’s budget 2027',
    questions: [trialQuestion(ballot ? buildBudgetQuestion(QUESTION, ballot) : ticks)],
    rules: { questions: [{ ...rule, ...more, ...(ballot && { ballot }) }] },
    appearance: {
      organiser: { name: 'Millbrook' },
      booklet: referenceTo(booklet),
      questions: [{ statements: all, pictures: all, randomOrder: true }],
    },
    ...changes,
  }
  return serveTrial(
    { ...CLUB, elections: [election] },
    { [`/booklet?election=${election.uuid}`]: { type: 'application/octet-stream', content: booklet } },
  )
}
