/** Elections of each shape that the town declares, and their declarations. */
import { strict as assert } from 'node:assert'
import { mkdirSync } from 'node:fs'
import { atHour, type SetHour } from '../../support/basics/shifted-clock.ts'
import { BARE_TERMS } from '../../support/office/publication.ts'
import { ADMINISTRATOR, HOME, MOTION, SIGNED, voting } from './plan.ts'
import type { ReleaseStage } from './stage.ts'
import { codeOf } from './steps.ts'

export const LANGUAGES: readonly string[] = ['ar', 'de', 'en', 'es', 'fr', 'ja', 'ru']

const ONE = { min: 1, max: 1 }
const PEOPLE = ['Ida <&> "I"', 'يوسف', 'Kim']
const SEAT = { question: 'Who?', answers: PEOPLE, ...ONE, seats: 1 }
const RANKING = { question: 'Where?', answers: ['North', 'East', 'West'] }
const BUDGET = { question: 'What?', answers: ['Park', 'Pool', 'Path'], min: 1, max: 3, currency: 'EUR' }
/** The budget from which those of protocol version 7 begin. */
export const PROJECTS = {
  question: 'Which projects?',
  answers: ['Park', 'Pool', 'Path', 'Kim Hall'] as readonly string[],
  min: 1,
  max: 3,
  budget: 100,
  currency: 'EUR',
  costs: [40, 70, 10, 30] as readonly number[],
  tooCostly: 'skip',
  ties: 'cheaper-first',
}
const GREEN = { name: 'Green', projects: ['Park', 'Path'], budget: 45, choices: { max: 2 }, spending: 50 }
const LISTS = [
  { name: 'Engineers', candidates: ['Ida', 'Jo', 'Lee'] },
  { name: 'Masons', candidates: ['Kim'] },
]
const TIMES = {
  opensAt: atHour(2),
  closesAt: atHour(3),
  timeZone: 'Europe/Athens',
  registrars: ['registrar-1'],
}
/** The town's elections are too small for the default terms, which `club.ts` has. */
const TERMS = { ...BARE_TERMS, ...TIMES, release: true, questions: [MOTION] }

interface Shape {
  readonly draft: object
  /** The answers of the first voters, in each electorate or on each ballot paper. */
  readonly ballots: readonly string[]
  /** Options of `election declare`. */
  readonly declaring?: string
}

const SHAPES: Readonly<Record<string, Shape>> = {
  simple: {
    draft: { questions: [{ question: 'Which?', answers: ['Tea', 'Milk'], ...ONE, blank: true }] },
    ballots: ['[[0,1,0]]', '[[0,0,1]]', '[[1,0,0]]'],
  },
  poll: { draft: { electorates: ['North', 'South'], timeZone: 'Asia/Kathmandu' }, ballots: ['[[0,1]]'] },
  papers: {
    draft: {
      questions: undefined,
      papers: [
        { name: 'Bridge', questions: [MOTION] },
        { name: 'Wall', questions: [MOTION], quorum: 'at least 3 voters' },
      ],
    },
    ballots: ['[[1,0]]'],
  },
  lot: {
    draft: {
      organiser: 'Town hall',
      questions: [SEAT, { ...SEAT, question: 'Deputy?', ties: 'answer-order' }],
    },
    ballots: ['[[0,1,0],[1,0,0]]', '[[0,0,1],[0,1,0]]'],
    declaring: '--lot Kim يوسف --reason "Drawn <b>openly</b>"',
  },
  paper: {
    draft: {
      paper: true,
      withdrawals: true,
      eligible: 12_345,
      questions: [MOTION, { ...SEAT, seats: 2, majority: 'more than 1/2 of all ballots' }],
    },
    ballots: ['[[1,0],[1,0,0]]', '[[1,0],[1,0,0]]'],
    declaring: '--accept-difference',
  },
  rankings: {
    draft: {
      questions: [
        { ...RANKING, method: 'instant-runoff', mistakes: 'skip-all', ties: 'earlier-rounds' },
        { ...RANKING, question: 'Which two?', method: 'stv', seats: 2, tieOrder: ['West', 'East', 'North'] },
        { ...RANKING, question: 'How good?', method: 'majority-judgment', grades: ['Good', 'Fair', 'Bad'] },
      ],
    },
    ballots: ['[[1,2,3],[1,2,3],[1,2,3]]', '[[3,1,2],[3,1,2],[1,3,2]]', '[[2,3,1],[2,3,1],[2,1,3]]'],
    declaring: '--lot North East West --reason Drawn',
  },
  budgets: {
    draft: {
      questions: [
        { ...BUDGET, budget: 12_000.5, costs: [4000, 9000.25, 500], tooCostly: 'skip', minimumVotes: 1 },
        { ...BUDGET, question: 'And then?', budget: 100, costs: [60, 70, 10], tooCostly: 'stop' },
        SEAT,
      ],
    },
    ballots: ['[[1,1,0],[1,1,0],[1,0,0]]', '[[1,0,1],[1,1,1],[0,1,0]]'],
    declaring: '--leave-tie',
  },
  lists: {
    draft: {
      questions: [
        {
          question: 'Council?',
          lists: LISTS,
          seats: 3,
          method: 'sainte-lague',
          candidates: 'personal-votes',
        },
        { ...SEAT, seats: 23, method: 'dhondt', threshold: 'at least 2.5%', cannotWin: 'Kim' },
      ],
    },
    ballots: ['[[1,0,1,0,0,0],[1,0,0]]', '[[1,1,1,1,0,0],[1,0,0]]', '[[0,0,0,0,1,1],[0,0,1]]'],
  },
  weights: {
    draft: { weightScale: 100, quorum: 'more than 50% of total weight' },
    ballots: ['[[1,0]]', '[[0,1]]'],
  },
  // Its direction mark needs layout 4.
  marks: {
    draft: { questions: [{ ...SEAT, answers: ['Kim', 'דנה\u200f כהן'] }] },
    ballots: ['[[0,1]]'],
  },
  // These four budgets need layout 5.
  limits: {
    draft: {
      questions: [
        {
          ...PROJECTS,
          spending: { min: 20, max: 100 },
          categories: [GREEN],
          poolLeftover: true,
          exclusive: [['Pool', 'Kim Hall']],
        },
        { ...PROJECTS, question: 'And then?', tooCostly: 'stop', partFunding: '80%' },
        { ...PROJECTS, question: 'And last?', minimumPercent: '1.5%', minimumAfterSkip: '20%' },
      ],
    },
    ballots: [
      '[[1,0,1,0],[1,1,0,0],[1,1,0,0]]',
      '[[1,0,0,1],[1,1,0,0],[1,1,0,0]]',
      '[[1,0,1,1],[1,0,1,0],[1,0,1,0]]',
    ],
  },
  points: {
    draft: { questions: [{ ...PROJECTS, ballot: 'points', max: 5, maxPerProject: 3 }] },
    ballots: ['[[3,2,0,0]]', '[[0,3,0,2]]', '[[1,0,3,0]]'],
  },
  places: {
    draft: { questions: [{ ...PROJECTS, ballot: 'ranks', publicBallots: true, placeValues: [3, 2, 1] }] },
    ballots: ['[[1,2,3,0]]', '[[1,0,0,2]]', '[[0,2,0,1]]'],
  },
  equal: {
    draft: {
      questions: [
        { ...PROJECTS, publicBallots: true, equalShares: { completion: 'none' } },
        {
          ...PROJECTS,
          question: 'And then?',
          publicBallots: true,
          equalShares: { completion: 'add1', comparison: true },
        },
      ],
    },
    ballots: ['[1,0,0,0]', '[1,0,1,0]', '[0,0,0,1]', '[0,1,0,1]'].map((ticks) => `[${ticks},${ticks}]`),
  },
  // Its online ballots stayed sealed in protocol version 6. Now its roll accepts their disclosure.
  sealed: {
    draft: { paper: true, reconcile: true, leastBallots: 3 },
    ballots: ['[[0,1]]'],
    declaring: '--accept-difference --reason "The committee has ruled so"',
  },
}

type Parts = readonly { readonly election: string }[]

interface Published {
  /** The id of the election, poll or series. */
  readonly id: string
  /** Each election, with the folder that has its codes. */
  readonly parts: readonly { readonly election: string; readonly folder: string }[]
}

/** Drafts an election, a poll or a series, publishes its rolls, and waits for its keys. */
export async function publish(stage: ReleaseStage, name: string, draft: object): Promise<Published> {
  stage.write(`${name}.json`, { name, ...TERMS, ...draft })
  const { election, poll, electorates, papers } = await stage.run<{
    election: string
    poll?: string
    electorates?: Parts
    papers?: Parts
  }>(`election draft ./${name}.json ${ADMINISTRATOR}`, name)
  const list = 'weightScale' in draft ? 'shares.csv --weight-column Share --decimal-sign ,' : 'members.csv'
  const rolls = electorates?.map((one, i) => ({ ...one, folder: `${name}-${i}` })) ?? [
    { election, folder: name },
  ]
  for (const { election, folder } of rolls)
    await makeRoll(stage, folder, election, list, papers ? 'registers.zip' : 'roll.json')
  const parts = papers?.map((one) => ({ ...one, folder: name })) ?? rolls
  await stage.reach(HOME, 'key', ...parts.map((one) => one.election))
  return { id: poll ?? election, parts }
}

async function makeRoll(
  stage: ReleaseStage,
  name: string,
  id: string,
  list: string,
  roll: string,
): Promise<void> {
  stage.write(`${name}-shown.json`, await stage.run<object>(`election show ${id} ${HOME}`, `new ${name}`))
  const from = `--voters ./${list} --election ${id} --draft ./${name}-shown.json`
  await stage.run(`credentials generate ${from} --out ./${name} --yes`, name)
  const register = roll === 'roll.json' ? `--register ./${name}/register.csv` : ''
  // Only this election has a small roll, and does not count every ballot.
  const options = name === 'sealed' ? `${register} --accept-disclosure` : register
  await stage.run(`roll publish ${id} ./${name}/${roll} --voters ./${list} ${options} ${SIGNED}`, name)
}

/** Goes from hour 0 to hour 4, and writes each declaration in each language into `declarations/`. */
export async function declareEachShape(
  stage: ReleaseStage,
  setHour: SetHour,
): Promise<Record<string, string>> {
  const all = await Promise.all(
    Object.entries(SHAPES).map(async ([name, shape]) => {
      return { name, ...shape, ...(await publish(stage, name, shape.draft)) }
    }),
  )
  stage.write('meeting.json', { name: 'meeting', ...TIMES, motions: 1 })
  const { meeting, roster } = await stage.run<{ meeting: string; roster: string }>(
    `meeting draft ./meeting.json ${ADMINISTRATOR}`,
  )
  await makeRoll(stage, 'roster', roster, 'members.csv', 'roll.json')
  await stage.run(`meeting prepare ${meeting} ./roster ${HOME}`)
  const ids: Record<string, string> = {
    meeting,
    ...Object.fromEntries(all.map(({ name, id }) => [name, id])),
  }

  setHour(2)
  await stage.reach(HOME, 'open', ids.simple!)
  const casting = all.map(async ({ parts, ballots }) => {
    for (const { election, folder } of parts) {
      await stage.reach(HOME, 'open', election)
      for (const [voter, answers] of ballots.entries())
        await stage.run(voting(election, codeOf(stage, `${folder}/credentials.csv`, voter), answers))
    }
  })
  await Promise.all([holdMotion(stage, meeting), ...casting])
  await stage.run(`meeting declare ${meeting} ${SIGNED}`)
  stage.write('on-paper.csv', 'name\nCy\n')
  for (const name of ['paper', 'sealed'])
    await stage.run(`roll strike ${ids[name]} ./on-paper.csv --register ./${name}/register.csv ${SIGNED}`)
  await stage.run(`change withdraw ${ids.paper} Kim --reason Ill ${SIGNED}`)

  setHour(4)
  stage.write('count.json', '{"ballots":2,"result":[[0,1],[1,1,0]],"invalid":[1,0]}')
  stage.write('sealed-count.json', '{"ballots":1,"result":[[1,0]]}')
  const ending = all.map(async ({ name, id, parts, declaring = '' }) => {
    const uuids = parts.map(({ election }) => election)
    await stage.reach(HOME, 'closed', ...uuids)
    if (name === 'sealed')
      await stage.run(`election paper ${id} ./sealed-count.json --accept-disclosure --reason Law ${SIGNED}`)
    await stage.run(`election release ${id} ${SIGNED}`)
    await stage.reach(HOME, 'tallied', ...uuids)
    if (name === 'paper') await stage.run(`election paper ${id} ./count.json ${SIGNED}`)
    const reason = name === 'paper' ? '--reason "One voter was missed"' : ''
    await stage.run(`election declare ${id} ${declaring} ${reason} ${SIGNED}`)
  })
  await Promise.all(ending)
  mkdirSync(stage.path('declarations'))
  const writing = LANGUAGES.map(async (language) => {
    for (const [name, id] of Object.entries(ids)) {
      const file = `./declarations/${name}-${language}.html`
      await stage.run(`records ${id} --declaration ${file} --language ${language} ${HOME}`, 'declaration')
    }
  })
  await Promise.all(writing)
  return ids
}

async function holdMotion(stage: ReleaseStage, meeting: string): Promise<void> {
  const { motions } = await stage.run<{ motions: Parts }>(
    `meeting word ${meeting} Adjourn? --majority "more than 1/2 of valid votes" ${ADMINISTRATOR}`,
  )
  const { election } = motions[0]!
  await stage.run(`meeting sign ${meeting} 1 --motions ./roster/motions.json ${SIGNED}`)
  await stage.reach(HOME, 'key', election)
  await stage.run(`meeting open ${meeting} 1 --motions ./roster/motions.json ${SIGNED}`)
  for (const member of [0, 1, 2])
    await stage.run(voting(election, codeOf(stage, 'roster/credentials.csv', member), '[[1,0,0]]'))
  await stage.run(`meeting close ${meeting} 1 ${SIGNED}`)
  await stage.reach(HOME, 'tallied', election)
  assert.deepEqual(await stage.outcome(HOME, election, 'motion'), [[3, 0, 0]])
}
