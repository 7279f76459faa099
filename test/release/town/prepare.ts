/** Founds the town of `plan.ts`, and leads it from hour 0 to hour 4. */

import { strict as assert } from 'node:assert'
import { mkdirSync, readFileSync } from 'node:fs'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { atHour, type SetHour } from '../../support/basics/shifted-clock.ts'
import { aBrowser, type DeskBrowser } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk } from '../../support/desk/desk-drafts.ts'
import { previewList } from '../../support/desk/lists.ts'
import {
  anIdentityProvider,
  CLIENT_SECRET,
  type IdentityProvider,
  logInByForm,
} from '../../support/enrolment/identity-provider.ts'
import { psephos, until } from '../../support/processes/processes.ts'
import {
  ANSWERS,
  addressOf,
  DRAFTS,
  HOME,
  letterOf,
  PASSPHRASE,
  PORTS,
  REGISTRAR,
  START_NOTARY,
  type TownIds,
  VOTERS,
  voting,
} from './plan.ts'
import type { DraftedIds, ReleaseStage } from './stage.ts'

/** Starts the identity provider of the town. */
export function theProvider(): Promise<IdentityProvider> {
  const people = VOTERS.map((name) => [name, { email: `${name}@town.example`, email_verified: true }])
  return anIdentityProvider(Object.fromEntries(people), ['desk-1'], PORTS.provider)
}

/** Starts a clerk's desk, and opens it. */
export async function theDesk(stage: ReleaseStage, folder = 'desk'): Promise<DeskBrowser> {
  return aBrowser(JSON.parse((await stage.start(`desk ./${folder}`)).ready).url)
}

/** Leaves the town's processes running. */
export async function prepare(stage: ReleaseStage, setHour: SetHour): Promise<void> {
  const { network, notary } = await found(stage)
  const ids = { ...(await draftAll(stage, notary)), ...(await workAtTheDesk(stage, network)) } as TownIds
  stage.write('ids.json', ids)
  const rolls = ['past', 'weighted', 'lists', 'ranked', 'paper', 'lettersExchange'] as const
  const publishing = rolls.map(async (name) => {
    const list = name === 'weighted' ? 'weights.csv' : 'voters.csv'
    await stage.run(`credentials generate --voters ./${list} --election ${ids[name]} --out ./${name} --yes`)
    await stage.run(`roll publish ${ids[name]} ./${name}/roll.json ${REGISTRAR}`)
  })
  await Promise.all(publishing)
  const open = [ids.plain, ...rolls.map((name) => ids[name])]
  await stage.reach(HOME, 'key', ...open, ids.letters, ids.logIn, ids.logInExchange)
  await enrolByLogIn(stage, ids)

  setHour(2)
  await stage.reach(HOME, 'open', ...open)
  await stage.run(voting(ids.past, letterOf('past', 0), '[[1,0]]'))
  for (const [name, [answers]] of Object.entries(ANSWERS))
    await stage.run(
      `${voting(ids[name as keyof TownIds], letterOf(name, 0), answers)} --receipt ./${name}.receipt`,
      'receipt',
    )
  const letter = `--letter ./${letterOf('lettersExchange', 0)} --out ./letters-Ada.txt --keep ./kept`
  await stage.run(`credentials exchange ${ids.lettersExchange} ${letter} ${HOME}`)
  stage.write('on-paper.csv', 'Ada\n')
  await stage.run(
    `roll strike ${ids.paper} ./on-paper.csv --register ./paper/register.csv --yes ${REGISTRAR}`,
  )

  setHour(4)
  await stage.reach(HOME, 'tallied', ids.past)
  await stage.run(`export ${ids.past} --out ./past.bel --hints ${HOME}`)
  await stage.run('enrolment export --config ./enrolment.yaml --out ./desk.evidence')
}

async function found(stage: ReleaseStage): Promise<{ readonly network: string; readonly notary: object }> {
  const options = `--validators 1 --protocol 3 --base-port ${PORTS.node}`
  const { network } = await stage.run<{ network: string }>(`testnet ./town ${options}`)
  const pages = {
    listen: `127.0.0.1:${PORTS.pages}`,
    enrolment: [addressOf('enrolment')],
    office: { name: 'Town hall' },
  }
  stage.write(
    'town/node-1/node.yaml',
    `${stage.read('town/node-1/node.yaml')}\npages: ${JSON.stringify(pages)}\n`,
  )
  const init = 'trustee init --home ./notary --name Notary --genesis ./town/genesis.json --unencrypted'
  const { card } = await stage.run<{ card: object }>(init)
  stage.write('voters.csv', `name,email\n${VOTERS.map((name) => `${name},${name}@town.example\n`).join('')}`)
  stage.write('weights.csv', 'name,votes\nAda,5\nBen,2\nCy,2\n')
  await stage.start(`start ${HOME}`)
  await stage.start(START_NOTARY)
  await untilReady(stage)
  return { network, notary: card }
}

/** Both trustees must decrypt. The notary has a key of its own in one election, and a share in the others. */
async function draftAll(stage: ReleaseStage, notary: object): Promise<Partial<TownIds>> {
  const draft = (name: string, file: object): Promise<DraftedIds> => {
    stage.write(`${name}.json`, { name, ...file })
    return stage.run(`election draft ./${name}.json --key ./town/administrator.key --yes ${HOME}`, name)
  }
  const later = { opensAt: atHour(100), closesAt: atHour(101), electorates: ['North', 'South'] }
  const ids: Record<string, string> = { poll: (await draft('poll', { ...DRAFTS.paper, ...later })).poll }
  const shared = { trustees: ['node-1', notary], trusteeThreshold: 2 }
  const drafting = Object.entries(DRAFTS).map(async ([name, file]) => {
    const trustees = name === 'weighted' ? { mandatoryTrustees: [notary] } : shared
    const { election, exchanges = [] } = await draft(name, { ...file, ...trustees })
    ids[name] = election
    for (const { uuid } of exchanges) ids[`${name}Exchange`] = uuid
  })
  await Promise.all(drafting)
  return ids
}

/** The clerk holds the plain election, and begins to write another one. */
export async function workAtTheDesk(
  stage: ReleaseStage,
  network: string,
  fields: Readonly<Record<string, string>> = {},
): Promise<Partial<TownIds>> {
  const browser = await theDesk(stage)
  const send = async (...form: Parameters<DeskBrowser['send']>): Promise<string> => {
    const { status, text } = await browser.send(...form)
    assert.equal(status, 200, text)
    return text
  }
  await send('network', { address: addressOf('pages'), id: network })
  for (const [office, key] of Object.entries({ administrator: 'administrator', registrar: 'registrar-1' })) {
    const file = readFileSync(stage.path(`town/${key}.key`))
    await send('key', { office, does: 'take', file, 'file-passphrase': PASSPHRASE })
  }
  const day = atHour(0).slice(0, 10)
  const times = {
    'opens-date': day,
    'opens-time': '02:00',
    'closes-date': day,
    'closes-time': '12:00',
    zone: 'UTC',
  }
  const election = await aDraftAtTheDesk(browser, { name: 'plain', ...times, ...fields })
  await send('publish', { election, name: 'plain', passphrase: PASSPHRASE, proofreader: 'Ben' })
  const { text: offered } = await previewList(browser, {
    election,
    list: readFileSync(stage.path('voters.csv')),
  })
  await send('voters', { election, does: 'take', seen: /name="seen" value="(\w+)"/.exec(offered)?.[1] ?? '' })
  await send('codes', { election, passphrase: PASSPHRASE })
  await send('letters', {
    election,
    does: 'settings',
    language: 'en',
    page: addressOf('pages'),
    contact: 'Town hall',
  })
  const { text: letters } = await browser.open(`letters-file?election=${election}&batch=1`)
  const codes = [...new Set(letters.match(/\b\w{5}-\w{6}-\w{5}-\w{6}\b/g))]
  mkdirSync(stage.path('plain/voters'), { recursive: true })
  for (const voter of [0, 1] as const) stage.write(letterOf('plain', voter), codes[voter] ?? '')
  return { plain: election, unpublished: await aDraftAtTheDesk(browser, { name: 'unpublished' }) }
}

/** Ada and Ben log in at the enrolment server. */
async function enrolByLogIn(stage: ReleaseStage, { logIn }: TownIds): Promise<void> {
  const provider = await theProvider()
  try {
    await stage.run(`enrolment key ${logIn} --out ./enrolment.key ${REGISTRAR}`)
    stage.write('secret.txt', CLIENT_SECRET)
    stage.write('enrolment.yaml', {
      election: logIn,
      genesis: 'town/genesis.json',
      key: 'enrolment.key',
      data: 'enrolment',
      opens: atHour(0),
      closes: atHour(3),
      listen: `127.0.0.1:${PORTS.enrolment}`,
      metrics: `127.0.0.1:${PORTS.metrics}`,
      address: addressOf('enrolment'),
      voters: { file: 'voters.csv' },
      person: { email: 'email' },
      provider: {
        issuer: provider.issuer,
        name: 'Town account',
        clientId: 'desk-1',
        secretFile: 'secret.txt',
      },
      confirmation: 'post',
    })
    await stage.start('enrolment run --config ./enrolment.yaml')
    for (const name of VOTERS.slice(0, 2)) await logInAs(stage, name, logIn)
  } finally {
    await provider.stop()
  }
}

async function logInAs(stage: ReleaseStage, name: string, election: string): Promise<void> {
  const browse = async (door: string): Promise<void> => {
    const { origin, pathname, hash } = await logInByForm(door, name)
    await fetch(origin + pathname, { method: 'POST', body: hash })
  }
  let browsing: Promise<void> | undefined
  const onStderr = (text: string): void => {
    const door = /http\S+\/log-in\?\S+(?=\s)/.exec(text)?.[0]
    if (door !== undefined) browsing ??= browse(door)
  }
  const options = `--election ${election} --log-in ${addressOf('enrolment')} --out ./logIn-${name}.txt ${HOME}`
  const run = await psephos(stage.words(`credentials enrol ${options}`), {
    program: stage.program,
    limitMs: MAX_WAIT_MS,
    onStderr,
  })
  await browsing
  assert.equal(run.exitCode, 0, run.stderr)
}

/** Waits until the node calls itself ready. */
export async function untilReady(stage: ReleaseStage): Promise<void> {
  const readiness = (): Promise<string | undefined> =>
    stage.get('node /readyz', `${addressOf('http')}readyz`).catch(() => undefined)
  await until('the node is ready', readiness)
}
