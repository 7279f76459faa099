/**
 * A club with its own network, two registrars and the default terms. Its validator has new keys, and still has the
 * old ones. `shares` has weights, changed voters and e-mailed codes, and is left open under the old trustee's key.
 * `box` is left closed under the new one, with agreed paper totals. `wards` is an open poll of two small electorates.
 * The roll of `late` lacks its second signature.
 */
import { strict as assert } from 'node:assert'
import { existsSync } from 'node:fs'
import { atHour, type SetHour } from '../../support/basics/shifted-clock.ts'
import { aMailServer, smtpRejection } from '../../support/office/mail-server.ts'
import { psephosJson, until } from '../../support/processes/processes.ts'
import { skipToClosingAt, statusOf } from '../../support/processes/town.ts'
import { addressOf, HOME, MOTION, PORTS, voting } from './plan.ts'
import type { ReleaseStage } from './stage.ts'
import { codeOf } from './steps.ts'

const CLUB = '--home ./club/node-1'
const SHARES = { Ada: 120, Ben: 95, Cy: 95, Dee: 61, Eve: 40, Flo: 33, Gus: 20 }
const MEMBERS = Array.from({ length: 24 }, (_, i) => `Member ${String.fromCharCode(65 + i)}`)
const OWNERS = '--voters ./club/shares.csv --weight-column Weight'
const ALL = '--voters ./club/members.csv --weight-column none'
const FEW = '--voters ./club/few.csv --weight-column none'

type Drafted = { readonly election: string }
type Ids = Readonly<Record<'shares' | 'box' | 'late' | 'cursor', string>> & {
  readonly wards: readonly string[]
}

interface ClubEvent {
  readonly type: string
  readonly subject: string
  readonly cursor: string
}

/** Goes from hour 0 to hour 4, and stops the node. */
export async function prepareClub(stage: ReleaseStage, setHour: SetHour): Promise<void> {
  await stage.run(`testnet ./club --validators 1 --registrars 2 --pages --base-port ${PORTS.clubPages - 2}`)
  await start(stage)
  const owners = Object.entries(SHARES).map(([name, weight]) => `${name},${name}@club.example,${weight}\n`)
  stage.write('club/shares.csv', `Name,E-mail,Weight\n${owners.join('')}`)
  stage.write('club/members.csv', `Name\n${MEMBERS.join('\n')}\n`)
  stage.write('club/few.csv', `Name\n${MEMBERS.slice(0, 5).join('\n')}\n`)

  const [shares = ''] = await draft(stage, 'shares', {}, OWNERS)
  await publishRoll(stage, shares, 'shares', OWNERS)
  await signRoll(stage, shares, 'shares', OWNERS)
  assert.equal((await mailCodes(stage, shares, '--accept-missed', 'Gus@club.example')).length, 6)
  const { height } = await statusOf(stage.path('club/node-1'))
  await stage.run(`keys rotate --at ${height + 25} --backup ./club/backups --yes ${CLUB}`)
  await until(
    'the new keys sign',
    async () => (await statusOf(stage.path('club/node-1'))).height > height + 25 || undefined,
  )

  const [box = ''] = await draft(stage, 'box', { closesAt: atHour(3), paper: true }, ALL)
  const [late = ''] = await draft(stage, 'late', { opensAt: atHour(11) }, FEW)
  const wards = await draft(stage, 'wards', { electorates: ['North', 'South'] })
  await publishRoll(stage, late, 'late', FEW)
  await publishRoll(stage, box, 'box', ALL)
  await signRoll(stage, box, 'box', ALL)
  for (const ward of wards) {
    await publishRoll(stage, ward, ward, FEW)
    await signRoll(stage, ward, ward, FEW)
  }

  setHour(2)
  await stage.reach(CLUB, 'open', shares, box, ...wards)
  for (const ward of wards) await vote(stage, ward, ward, { yes: [0, 1, 2], no: [3] })
  await vote(stage, shares, 'shares', { yes: [0, 1, 4] })
  for (const change of ['replace ID Ben', 'proxy ID Dee', 'remove ID Eve', 'add ID Hal --weight 20'])
    await signByBoth(
      stage,
      `change ${change.replace('ID', shares)} --register ./club/shares/register.csv`,
      '--reason Corrected',
    )
  await vote(stage, box, 'box', { yes: [0, 1, 2, 3, 4, 5, 6, 7], no: [8, 9, 10] })
  stage.write('club/on-paper.csv', `Name\n${MEMBERS.slice(12).join('\n')}\n`)
  await signByBoth(stage, `roll strike ${box} ./club/on-paper.csv --register ./club/box/register.csv`)

  setHour(4)
  await stage.reach(CLUB, 'closed', box)
  stage.write('club/count.json', { ballots: 12, result: [[7, 5]] })
  await signByBoth(stage, `election paper ${box} ./club/count.json`)
  const events = await fetchEvents(undefined, ({ type, subject }) => type === 'closed' && subject === box)
  stage.write('club/ids.json', { shares, box, late, wards, cursor: events.at(-1)!.cursor } satisfies Ids)
  await stage.stop()
}

/** Goes on from an hour before 11, with all processes stopped. */
export async function carryOnClub(stage: ReleaseStage, setHour: SetHour): Promise<void> {
  const { shares, box, late, wards, cursor }: Ids = JSON.parse(stage.read('club/ids.json'))
  assert.ok(existsSync(stage.path('club/node-1/keys/1')))
  await start(stage)

  await signRoll(stage, late, 'late', FEW)

  // The log knows that only one e-mail has failed.
  assert.deepEqual(await mailCodes(stage, shares, '--again'), ['Gus@club.example'])

  await signByBoth(stage, `election release ${box}`)
  await stage.reach(CLUB, 'tallied', box)
  await signByBoth(stage, `election declare ${box}`)
  const { result, paper } = await stage.run<{ result: unknown; paper: { result: unknown } }>(
    `election result ${box} ${CLUB}`,
    'club',
  )
  assert.deepEqual([result, paper.result], [[[8, 3]], [[7, 5]]])

  // The register knows the earlier changes, so it finds Hal by the spare code.
  await signByBoth(
    stage,
    `change remove ${shares} Hal --register ./club/shares/register.csv`,
    '--reason Sold',
  )
  await assert.rejects(vote(stage, shares, 'shares', { no: [1] }))
  await vote(stage, shares, 'shares', { no: [2, 5] })
  setHour(11)
  await stage.reach(CLUB, 'open', late)
  await vote(stage, late, 'late', { yes: [0], no: [1, 2] })

  await skipToClosingAt(
    Date.parse(atHour(12)),
    async () => (await statusOf(stage.path('club/node-1'))).blockTime,
    (time) => setHour((time - Date.parse(atHour(0))) / 3_600_000),
  )
  if ((await statusOf(stage.path('club/node-1'))).protocol.version === 6)
    await acceptLate(stage, shares, wards)
  await stage.reach(CLUB, 'tallied', shares)
  assert.deepEqual(await stage.outcome(CLUB, shares, 'club'), [[SHARES.Ada, SHARES.Cy + SHARES.Flo]])

  await stage.reach(CLUB, 'tallied', late, ...wards)
  const outcomes = await Promise.all([late, ...wards].map((uuid) => stage.outcome(CLUB, uuid, 'club')))
  assert.deepEqual(outcomes, [[[1, 2]], [[3, 1]], [[3, 1]]])

  const events = await fetchEvents(cursor, ({ type, subject }) => type === 'counted' && subject === shares)
  assert.deepEqual(
    events.filter(({ subject }) => subject === box || subject === shares).map(({ type }) => type),
    ['counted', 'declared', 'changed', 'closed', 'counted'],
  )
  await stage.run(`keys retire --yes ${CLUB}`)
  assert.ok(!existsSync(stage.path('club/node-1/keys/1')))
  await stage.stop()
}

/**
 * Accepts the disclosures after the closing, because the rolls of protocol version 6 could not. The count of weights
 * waits for a release. That of a poll of 0.10 begins without one, so it needs the changelog's step.
 */
async function acceptLate(stage: ReleaseStage, shares: string, wards: readonly string[]): Promise<void> {
  await stage.reach(CLUB, 'closed', shares)
  await signByBoth(stage, `election release ${shares} --accept-disclosure --reason Statutes`)
  for (const ward of wards) {
    await until('the trustee asks for permission', async () => {
      const status = await statusOf(stage.path('club/node-1'))
      const { tasks = [] } = status as { readonly tasks?: readonly { readonly command: string }[] }
      return tasks.find(({ command }) => command.includes(`trustee allow ${ward}`))
    })
    await psephosJson(stage.words(`trustee allow ${ward} --yes ${CLUB}`))
  }
}

async function start(stage: ReleaseStage): Promise<void> {
  await stage.start(`start ${CLUB}`)
  const readiness = `http://127.0.0.1:${PORTS.clubPages - 1}/readyz`
  await until('the club is ready', async () => (await fetch(readiness)).ok || undefined)
}

/** Drafts an election or a poll, and returns the uuids of its elections. */
async function draft(
  stage: ReleaseStage,
  name: string,
  terms: object,
  list = '',
): Promise<readonly string[]> {
  stage.write(`club/${name}.json`, {
    name,
    opensAt: atHour(2),
    closesAt: atHour(12),
    questions: [MOTION],
    ...terms,
  })
  const drafted = await stage.run<Drafted & { electorates?: readonly Drafted[] }>(
    `election draft ./club/${name}.json ${list} --key ./club/administrator.key --yes ${CLUB}`,
    `club ${name}`,
  )
  const uuids = (drafted.electorates ?? [drafted]).map(({ election }) => election)
  await stage.reach(CLUB, 'key', ...uuids)
  return uuids
}

/** The first registrar makes the codes in a folder, and publishes their roll. */
async function publishRoll(stage: ReleaseStage, uuid: string, folder: string, list: string): Promise<void> {
  await stage.run(
    `credentials generate ${list} --election ${uuid} --spares 7 --out ./club/${folder} --yes`,
    'club',
  )
  await stage.run(`roll publish ${rollOf(uuid, folder)} ${list} ${signedBy(1)}`, 'club')
}

function signRoll(stage: ReleaseStage, uuid: string, folder: string, list: string): Promise<unknown> {
  return stage.run(`roll sign ${rollOf(uuid, folder)} ${list} ${signedBy(2)}`, 'club')
}

/** The rolls of `shares` and of the wards can show a vote. */
const rollOf = (uuid: string, folder: string): string =>
  `${uuid} ./club/${folder}/roll.json --register ./club/${folder}/register.csv` +
  (['box', 'late'].includes(folder) ? '' : ' --accept-disclosure')

const signedBy = (registrar: 1 | 2): string => `--key ./club/registrar-${registrar}.key --yes ${CLUB}`

/** Only the first registrar gives the options of `opening`. */
async function signByBoth(stage: ReleaseStage, line: string, opening = ''): Promise<void> {
  await stage.run(`${line} ${opening} ${signedBy(1)}`, 'club 1')
  await stage.run(`${line} ${signedBy(2)}`, 'club 2')
}

/** The voters with these places in a folder of codes vote one after another. */
async function vote(
  stage: ReleaseStage,
  uuid: string,
  folder: string,
  votes: { readonly yes?: readonly number[]; readonly no?: readonly number[] },
): Promise<void> {
  const { yes = [], no = [] } = votes
  for (const voter of [...yes, ...no]) {
    const code = codeOf(stage, `club/${folder}/credentials.csv`, voter)
    await stage.run(voting(uuid, code, yes.includes(voter) ? '[[1,0]]' : '[[0,1]]').replace(HOME, CLUB))
  }
}

/** Sends the codes of `shares`, and returns the addresses whose e-mails the server has taken. */
async function mailCodes(
  stage: ReleaseStage,
  uuid: string,
  option: string,
  refused?: string,
): Promise<readonly string[]> {
  const server = await aMailServer({
    refuses: (address) => (address === refused ? smtpRejection(550, 'no such user') : undefined),
  })
  try {
    const { host, port, from, name } = server.settings
    stage.write('club/mail.yaml', { host, port, from, name, pace: 600 })
    const sender = `--server ./club/mail.yaml --page https://vote.club.example/ --contact Office`
    await stage.run(`mail codes ${uuid} ./club/shares ${sender} ${option} --yes ${CLUB}`)
    return server.mails.map(({ to }) => to)
  } finally {
    await server.stop()
  }
}

/** Reads the events after a cursor, up to a last one and without turnouts. */
async function fetchEvents(
  after: string | undefined,
  isLast: (event: ClubEvent) => boolean,
): Promise<readonly ClubEvent[]> {
  const response = await fetch(`${addressOf('clubPages')}api/events${after ? `?after=${after}` : ''}`)
  assert.equal(response.status, 200)
  let text = ''
  for await (const piece of response.body!.pipeThrough(new TextDecoderStream())) {
    text += piece
    const events: ClubEvent[] = [...text.matchAll(/^data: (.*)\n/gm)].map(([, json = '']) => JSON.parse(json))
    const last = events.findIndex(isLast)
    if (last >= 0) return events.slice(0, last + 1).filter(({ type }) => type !== 'turnout')
  }
  assert.fail(`the events end early: ${text}`)
}
