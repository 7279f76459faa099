/** One log-in for several ballot papers: three real servers, a provider, the commands and a desk. */

import { strict as assert } from 'node:assert'
import { randomUUID } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { unzipSync, zipSync } from 'fflate'
import { readHead } from '../../../apps/enrolment/evidence/file.ts'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { credentialIn, loadVoterRegister } from '../../../apps/office/register/codes/voter-register.ts'
import { Voter } from '../../../client/pages.ts'
import { fromHex, toHex } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import type { PaperSeries } from '../../../core/election/rules/provisions.ts'
import { createEnrolment } from '../../../core/election/voters/enrolment.ts'
import { logInNonce } from '../../../core/election/voters/log-in.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { isDraft } from '../../../core/ledger/record/status.ts'
import { undecidedStrikes } from '../../../core/ledger/tickets/tickets.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { openPapers, type PapersScene, succeeded, withPapers } from '../../support/desk/ballot-papers.ts'
import { PASSPHRASE as passphrase } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { ANY, assertFails, assertLacks, assertShows, withCode } from '../../support/doors/outcomes.ts'
import { withFrontEnds } from '../../support/doors/scene.ts'
import { anEnrolmentServer, exportEvidenceOf } from '../../support/enrolment/enrolment-server.ts'
import { anIdentityProvider } from '../../support/enrolment/identity-provider.ts'
import { untilOpen } from '../../support/enrolment/log-in-town.ts'
import {
  aPreparation,
  aRoll,
  extend,
  privateKeyOf,
  QUESTIONS as questions,
  recordOf,
} from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'
import { reservePorts } from '../../support/processes/ports.ts'

const LIST =
  'name,email,Ward\nAda,ada@x.example,1\nBen,ben@x.example,1\nCy,cy@x.example,2\nDi,di@x.example,2\n'
const CHOICE = {
  papers: [
    { name: 'City', questions },
    { name: 'North', for: 'choice', questions },
    { name: 'South', for: 'choice', questions },
  ],
}

interface Town extends PapersScene {
  readonly voter: Voter
  /** Sends an entry with a new log-in. The servers 2 and 3 are two faces of the third registrar. */
  send(name: string, entry: string, nonce: string, servers?: readonly number[]): Promise<readonly number[]>
  /** Enrols a person, and returns the credential. */
  enrol(name: string, paper?: string, servers?: readonly number[]): Promise<string>
  evidence(servers?: readonly number[], exportedAt?: number): Promise<readonly string[]>
  /** Returns the output of `enrolment roll`, and the path of the registers. */
  rolls(files: readonly string[], list?: string): Promise<{ text: string; zip: string }>
  roll(act: 'publish' | 'sign', zip: string, list?: string): Promise<CommandRun>
  papersOf(credential: string): Promise<readonly string[]>
  /** Replaces the servers by those of a corrected copy. */
  serveCopy(uuid: string, list: string): Promise<void>
}

function inTown(file: object, use: (town: Town) => Promise<void>, firstList = LIST): Promise<void> {
  const run = async (scene: PapersScene): Promise<void> => {
    const { id, chain, folder, as, save } = scene
    const provider = await anIdentityProvider({})
    const voter = await Voter.open({
      genesis: await readFile(join(folder, 'genesis.json')),
      peers: [scene.peer],
    })
    let now = Date.now() - 7_200_000
    const keys = [1, 2, 3, 3].map((number) => privateKeyOf(`registrar ${number}`))
    let served = id
    const startServers = (voters: string) =>
      Promise.all(
        keys.map((registrarKey) =>
          anEnrolmentServer({
            provider,
            registrarKey,
            voters,
            network: toHex(chain.networkId),
            ...(served === id && { series: companionOf(scene.records()[0]!).series as PaperSeries }),
            others: [1, 2],
            settings: { election: served },
            dependencies: { now: () => now },
          }),
        ),
      )
    let servers = await startServers(firstList)
    const newPath = (): string => join(folder, '..', randomUUID())

    const send: Town['send'] = async (name, entry, nonce, numbers = [0, 1, 2, 3]) => {
      now += 5000
      const at = Math.floor(now / 1000)
      const claims = { sub: name, email: `${name}@x.example`, aud: 'desk-1', nonce, auth_time: at, iat: at }
      const body = JSON.stringify({ ...JSON.parse(entry), token: await provider.token(claims) })
      const post = (number: number) => fetch(`${servers[number]!.address}entries`, { method: 'POST', body })
      return (await Promise.all(numbers.map(post))).map(({ status }) => status)
    }
    const town: Town = {
      ...scene,
      voter,
      send,
      enrol: async (name, paper, numbers) => {
        const { entry, nonce, credential } = await voter.prepareLogIn({ election: served, paper })
        for (const status of await send(name, entry, nonce, numbers)) assert.ok(status < 300, `${status}`)
        return credential
      },
      evidence: (numbers = [0, 1, 2], exportedAt = Date.now()) =>
        Promise.all(numbers.map((i) => exportEvidenceOf(servers[i]!, keys[i]!, newPath(), exportedAt))),
      rolls: async (files, list = LIST) => {
        const out = newPath()
        const voters = await save('list.csv', list)
        const { stdout, stderr } = await runCommand([
          'enrolment',
          'roll',
          ...files,
          '--voters',
          voters,
          '--out',
          out,
        ])
        return { text: (stdout + stderr).replace(/\s+/g, ' '), zip: join(out, 'registers.zip') }
      },
      roll: async (act, zip, list = LIST) => {
        const options = ['--voters', await save('own.csv', list), '--missing', 'omit', '--yes', '--json']
        return as(act === 'publish' ? 'registrar 1' : 'registrar 2', 'roll', act, id, zip, ...options)
      },
      papersOf: async (credential) =>
        (await voter.papers({ series: id, credential })).papers.map(({ election }) => election.name),
      serveCopy: async (uuid, list) => {
        await Promise.all(servers.map((server) => server.stop()))
        served = uuid
        servers = await startServers(list)
      },
    }
    try {
      await use(town)
    } finally {
      await Promise.all([voter.close(), provider.stop(), ...servers.map((server) => server.stop())])
    }
  }
  return withPapers(run, { logIn: true, registrarThreshold: 2, ...file }, { registrars: 3 })
}

async function accept({ rolls, evidence, roll }: Town, list?: string): Promise<string> {
  const { zip } = await rolls(await evidence(), list)
  for (const act of ['publish', 'sign'] as const) succeeded(await roll(act, zip, list))
  return zip
}

/** Gives the desk a list of voters and the servers' files. */
async function bringFiles({ browser, evidence }: Town, election: string, list = LIST): Promise<void> {
  await bringList(browser, election, list)
  for (const file of await evidence())
    await browser.send('enrolment', { election, does: 'bring', evidence: await readFile(file) })
}

async function strikeAtDesk({ id: election, restart }: Town, ...names: readonly string[]): Promise<void> {
  const desk = await restart()
  for (const name of names) {
    const found = await desk.send('paper', { election, does: 'find', name })
    await desk.send('paper', { election, voter: /name="voter" value="(\w+)"/.exec(found.text)![1]! })
  }
  const review = await desk.open(`strike?election=${election}`)
  await desk.send('strike', { ...formFields(review.text), passphrase })
}

async function saveNorthRegister({ id, save }: Town, zip: string): Promise<string> {
  const [, north] = Object.entries(unzipSync(await readFile(zip))).find(
    ([path]) => path.includes(memberUuid(id, 1)) && path.endsWith('register.csv'),
  )!
  return save('north.csv', north)
}

/** Cancels the paper North, and lets these people log in for its copy. Returns once all papers are open. */
async function correctNorth(town: Town, names: readonly string[], list: string, ...options: string[]) {
  const { id, as, save, chain, folder, records } = town
  const [north, file] = [memberUuid(id, 1), join(folder, '../copy.yaml')]
  for (const number of [1, 2])
    succeeded(await as(`registrar ${number}`, 'change', 'cancel', north, '--reason', 'Typo', '--yes'))
  succeeded(await as('', 'election', 'copy', north, '--out', file))
  const drafted = await as('administrator 1', 'election', 'draft', file, '--json')
  const copy: string = JSON.parse(succeeded(drafted)).election
  await town.serveCopy(copy, list)
  for (const name of names) await town.enrol(name)

  const made = join((await town.rolls(await town.evidence(), list)).zip, '..')
  const files = ['--register', join(made, 'register.csv'), '--voters', await save('all.csv', list), '--yes']
  // The original has no strikes, but it may have had paper voters.
  const unasked = ['roll', 'publish', copy, join(made, 'roll.json'), ...files, '--missing', 'omit']
  if (options.length > 0) assertFails(await as('registrar 1', ...unasked), 'usage', '--earlier-paper')
  for (const [i, act] of ['publish', 'sign'].entries())
    succeeded(
      await as(
        `registrar ${i + 1}`,
        'roll',
        act,
        copy,
        join(made, 'roll.json'),
        ...files,
        ...options,
        '--missing',
        'omit',
      ),
    )
  // A running desk may not have seen yet that the copy has its roll.
  await bringFiles({ ...town, browser: await town.restart() }, copy, list)

  const live = () => [records()[0]!, recordOf(chain, copy), records()[2]!]
  for (const { draft } of live().filter(isDraft))
    extend(chain, aPreparation(chain.networkId, draft, aRoll(1)).keys)
  if (chain.state.head.time < records()[0]!.draft.opensAt) extend(chain, [], records()[0]!.draft.opensAt)
  return { copy, files, countStruck: () => live().map((record) => record.paper?.struck) }
}

describe('a log-in for several ballot papers', () => {
  it('gives the papers of the ward on the newest list, and one strike takes all of them', () =>
    inTown({}, async (town) => {
      const { id, as, save, enrol, papersOf, records } = town
      const [lost, ada, cy] = [await enrol('ada'), await enrol('ada'), await enrol('cy')]
      const swapped = LIST.replace('ada@x.example,1', 'ada@x.example,2').replace(
        'cy@x.example,2',
        'cy@x.example,1',
      )
      const { zip: other } = await town.rolls(await town.evidence())
      assertFails(await town.roll('publish', other, swapped), 'people-differ')

      const zip = await accept(town, swapped)
      const papers = await Promise.all([lost, ada, cy].map(papersOf))
      assert.deepEqual(papers, [[], ['Mayor', 'South'], ['Mayor', '<North>']])
      const check = await as('', 'credentials', 'check', id, '--credential', await save('ada.txt', ada))
      assertShows(succeeded(check), 'Mayor, South')

      openPapers(town)
      const files = [
        await save('paper.csv', 'name\nAda\n'),
        '--register',
        zip,
        '--voters',
        await save('all.csv', swapped),
      ]
      for (const number of [1, 2])
        succeeded(await as(`registrar ${number}`, 'roll', 'strike', id, ...files, '--yes'))
      const struck = (await town.voter.papers({ series: id, credential: ada })).papers
      assert.deepEqual(
        struck.map(({ status }) => status.isStruckOff),
        [true, true],
      )
      assert.deepEqual(
        records().map(({ roll }) => roll?.voters),
        [2, 1, 1],
      )
    }))

  it("has servers that take the series' id, and export its papers", () =>
    withPapers(
      async ({ id, as, save, peer, folder, records }) => {
        const path = (name: string): string => join(folder, '..', name)
        succeeded(await as('registrar 1', 'enrolment', 'key', id, '--out', path('desk.key')))
        const listen = `127.0.0.1:${await reservePorts(1)}`
        const provider = await anIdentityProvider({})
        const settings = {
          election: id,
          genesis: join(folder, 'genesis.json'),
          peers: [peer],
          opens: isoTime(Date.now() - 60_000),
          closes: isoTime(records()[0]!.draft.opensAt - 1000),
          listen,
          address: `http://${listen}/`,
          key: 'desk.key',
          data: 'data',
          provider: { issuer: provider.issuer, name: 'Town account', clientId: 'desk-1' },
          voters: { file: await save('list.csv', LIST) },
          person: { email: 'email' },
          confirmation: 'post',
        }
        const config = ['--config', await save('enrolment.yaml', JSON.stringify(settings))]
        const stop = new AbortController()
        const running = runCommand(['enrolment', 'run', ...config], '', undefined, stop.signal)
        await Promise.race([untilOpen(settings.address), running])
        stop.abort()
        succeeded(await running.finally(provider.stop))

        succeeded(await runCommand(['enrolment', 'export', ...config, '--out', path('own.evidence')]))
        const { terms, electionName } = await readHead(path('own.evidence'))
        assert.deepEqual([electionName, terms.series], ['Town day', companionOf(records()[0]!).series])
      },
      { logIn: true },
    ))

  it('adds letters for the people who did not log in', () =>
    inTown({}, async ({ id, as, save, folder, enrol, evidence, rolls, roll, records }) => {
      await enrol('ada')
      const files = await evidence()
      const missing = join((await rolls(files)).zip, '../missing.csv')
      const shown = await save('papers.json', succeeded(await as('', 'election', 'show', id, '--json')))
      const out = join(folder, '../letters')
      const options = ['--voters', missing, '--election', id, '--draft', shown, '--out', out, '--json']
      succeeded(await runCommand(['credentials', 'generate', ...options]))
      const { zip } = await rolls([...files, '--letters', out])
      for (const act of ['publish', 'sign'] as const) succeeded(await roll(act, zip))
      assert.deepEqual(
        records().map((record) => record.roll?.voters),
        [4, 2, 2],
      )
    }))

  it('gives only the paper of the last choice', () =>
    inTown(CHOICE, async (town) => {
      const { id, voter, enrol, papersOf } = town
      await assert.rejects(
        voter.prepareLogIn({ election: id }),
        withCode('answers-invalid', 'North', 'South'),
      )
      await assert.rejects(voter.prepareLogIn({ election: id, paper: 'City' }), { code: 'answers-invalid' })
      const keys = [await enrol('ada', 'North'), await enrol('ada', 'South'), await enrol('cy', 'North')]
      assertFails((await town.rolls(await town.evidence([0, 1, 2], 1))).text, 'evidence-older')
      await accept(town)
      assert.deepEqual(await Promise.all(keys.map(papersOf)), [[], ['City', 'South'], ['City', 'North']])
    }))

  it('is refused with two choices, with none, or with two keys for a paper', () =>
    inTown(CHOICE, async ({ id, chain, voter, send }) => {
      const { credential: code, entry } = await voter.prepareLogIn({ election: id, paper: 'North' })
      const { network, salt } = JSON.parse(entry)
      const statuses = []
      for (const numbers of [[0, 1, 2], [0], [0, 1, 1], [0, 0, 1], [0, 2]]) {
        const uuids = [id, ...numbers.map((number) => memberUuid(id, number))]
        const prove = (nonce: string) =>
          uuids.map((election) => ({ election, ...createEnrolment(election, nonce, code, systemRandom) }))
        const nonce = logInNonce(chain.networkId, prove(''), fromHex(salt)!)
        const tickets = prove(nonce).map((one) => ({
          ...one,
          credential: toHex(one.credential),
          proof: toHex(one.proof),
        }))
        statuses.push(...(await send('ada', JSON.stringify({ network, salt, tickets }), nonce, [0])))
      }
      assert.deepEqual(
        statuses.map((status) => status < 300),
        [false, false, false, false, true],
      )
    }))

  it('never counts two choices of a person, even if a server gives the registrars different files', () =>
    inTown(CHOICE, async ({ enrol, evidence, rolls }) => {
      await enrol('cy', 'North')
      await enrol('ada', 'North', [0, 2])
      await enrol('ada', 'South', [1, 3])
      await enrol('ben', 'North', [2])
      await enrol('ben', 'South', [3])
      assertShows((await rolls(await evidence([0, 1, 2]))).text, ': Ada, Ben', 'North 1 South 0')
      assertShows((await rolls(await evidence([0, 1, 3]))).text, ': Ben', 'North 1 South 1')
    }))

  it('signs no mixture of two sets of rolls, and no chosen paper alone', () =>
    inTown(CHOICE, async ({ id, as, save, enrol, evidence, rolls, roll, records }) => {
      for (const [name, paper] of Object.entries({ ada: 'North', ben: 'North', cy: 'South' }))
        await enrol(name, paper)
      const { zip: before } = await rolls(await evidence())
      await enrol('ada', 'South')
      const { zip: after } = await rolls(await evidence())

      const north = memberUuid(id, 1)
      const old = Object.entries(unzipSync(await readFile(before))).filter(([name]) => name.startsWith(north))
      const mixed = zipSync({ ...unzipSync(await readFile(after)), ...Object.fromEntries(old) }, { level: 0 })
      assertFails(
        await roll('publish', await save('mixed.zip', mixed)),
        'register-unfit',
        'Ada',
        say.choice.notOne({ names: ANY }),
      )
      const alone = await as('registrar 1', 'roll', 'publish', north, join(before, '..', north, 'roll.json'))
      assertFails(alone, 'usage', id)

      succeeded(await roll('publish', before))
      assertFails(await roll('publish', after), 'roll-differs', say.choice.otherSigned({ name: 'City' }))
      succeeded(await as('registrar 1', 'change', 'retract', id, 'roll', '--yes'))
      succeeded(await roll('publish', after))
      succeeded(await roll('sign', after))
      assertFails(await roll('sign', before), 'roll-differs', say.choice.otherAccepted({ name: 'City' }))
      assert.deepEqual(
        records().map((record) => record.roll?.voters),
        [3, 1, 2],
      )
    }))

  it('signs the others once a paper that nobody has chosen is withdrawn, and makes no copy of it', () =>
    inTown(CHOICE, async (town) => {
      const { id, as, folder } = town
      await town.enrol('ada', 'North')
      const { zip } = await town.rolls(await town.evidence())
      assertFails(
        await town.roll('publish', zip),
        'roll-too-short',
        say.choice.few({ name: 'South', count: 0 }),
      )
      const south = memberUuid(id, 2)
      succeeded(await as('administrator 1', 'election', 'withdraw', south, '--reason', 'Empty', '--yes'))
      await accept(town)
      const copy = await as('', 'election', 'copy', south, '--out', join(folder, '../copy.yaml'))
      assertFails(copy, 'not-correctable')
    }))

  it('is signed at a desk, which first takes back its signatures under older rolls', () =>
    inTown(CHOICE, async (town) => {
      const { id: election, browser, enrol, evidence, records } = town
      for (const [name, paper] of Object.entries({ ada: 'North', ben: 'North', cy: 'South' }))
        await enrol(name, paper)
      succeeded(await town.roll('publish', (await town.rolls(await evidence())).zip))
      await enrol('ada', 'South')

      await bringList(browser, election, LIST)
      const files = await evidence()
      for (const file of files)
        await browser.send('enrolment', { election, does: 'bring', evidence: await readFile(file) })
      await browser.send('enrolment', { election, does: 'sign', passphrase })
      succeeded(await town.roll('sign', (await town.rolls(files)).zip))
      assert.deepEqual(
        records().map((record) => record.roll?.voters),
        [3, 1, 2],
      )
      const { text } = await browser.open(`enrolment?election=${election}`)
      assertShows(text, '3 of 4')
      assertLacks(text, 'value="sign"')
    }))

  it("lets a desk find a paper voter's ballot papers, although others have signed the rolls", () =>
    inTown({}, async (town) => {
      const { id: election, browser, enrol } = town
      for (const name of ['ada', 'cy']) await enrol(name)
      await accept(town)
      await bringList(browser, election, LIST)
      assertShows((await browser.open(`enrolment?election=${election}`)).text, 'name="evidence"')
      for (const file of await town.evidence())
        await browser.send('enrolment', { election, does: 'bring', evidence: await readFile(file) })
      openPapers(town)
      await strikeAtDesk(town, 'Cy')
      assert.deepEqual(town.records().map(undecidedStrikes), [1, 0, 1])
    }))

  it('lets a desk strike off a voter whose weight has decimals', () =>
    inTown({ weightScale: 10 }, async (town) => {
      const list = LIST.replace('Ward', 'Ward,weight').replace(/\d$/gm, '$&,2.5')
      for (const name of ['ada', 'cy']) await town.enrol(name)
      await accept(town, list)
      await bringFiles(town, town.id, list)
      openPapers(town)
      await strikeAtDesk(town, 'Cy')
      assert.deepEqual(town.records().map(undecidedStrikes), [1, 0, 1])
    }))

  it('strikes voters off a corrected paper, also a namesake who has logged in only for that one', () => {
    const list = `${LIST}Cy,cy2@x.example,1\n`
    const run = async (town: Town): Promise<void> => {
      const { id, as, save, enrol } = town
      for (const name of ['ada', 'cy']) await enrol(name)
      const zip = await accept(town, list)
      await bringFiles(town, id, list)
      for (const { draft } of town.records())
        extend(town.chain, aPreparation(town.chain.networkId, draft, aRoll(1)).keys)
      // So far the election has no paper voting, so neither the roll nor `roll carry` asks about it.
      const { copy, files, countStruck } = await correctNorth(
        town,
        ['ada', 'ben', 'cy2'],
        list.replace('Ada', 'Adele'),
      )
      const old = ['--old-register', await saveNorthRegister(town, zip)]
      succeeded(await as('registrar 2', 'roll', 'carry', copy, ...files, ...old))

      const strike = async (lines: string, ...options: readonly string[]): Promise<CommandRun> =>
        as('registrar 2', 'roll', 'strike', id, await save('paper.csv', lines), '--register', zip, ...options)
      const registers = [...files.slice(0, 2), '--yes']

      assertFails(await strike('name\nCy\n', ...registers), 'voters-unknown')
      const lines = 'name,email\nAda,ada@x.example\nBen,ben@x.example\nCy,cy2@x.example\n'
      // Only a list with both shows that the two Cys are not one voter with a new address.
      assertFails(await strike(lines, ...registers), 'voters-unknown', 'cy2@x.example', 'cy@x.example')
      succeeded(await strike(lines, ...files))
      await strikeAtDesk(town, 'Ada', 'Ben', 'cy2')
      // Ada is struck off the copy under her new name. The other Cy keeps the papers Mayor and South.
      assert.deepEqual(countStruck(), [1, 3, undefined])

      // A voter who enrols the key that another has in the series is still a person apart.
      const key = toHex(aRoll(1)[0]!.credential)
      const registerOf = (name: string) =>
        save(`${name}.csv`, `name,credential,email\n${name},${key},${name}@x.example\n`)
      const papers = [{ read: { record: recordOf(town.chain, copy) }, register: await registerOf('ben') }]
      const joint = await loadVoterRegister({ all: await registerOf('ada'), papers })
      const keys = joint.people.map((person) =>
        credentialIn(joint.boxes()[0] as never, person.credentialOf()),
      )
      assert.deepEqual(keys, [undefined, fromHex(key)])
    }
    return inTown({}, run, list)
  })

  it('strikes off paper voters who log in only after a correction, if their paper ballots still count', () => {
    const list = `${LIST}Eve,eve@x.example,1\nFay,fay@x.example,1\nGus,gus@x.example,1\nHal,hal@x.example,1\n`
    const run = async (town: Town): Promise<void> => {
      const { id: election, chain, enrol, records } = town
      for (const name of ['ada', 'cy', 'gus', 'hal']) await enrol(name)
      const zip = await accept(town, list)
      await bringFiles(town, election, list)
      for (const { draft } of records()) extend(chain, aPreparation(chain.networkId, draft, aRoll(1)).keys)

      const browser = await town.restart()
      const send = async (fields: object) =>
        formFields((await browser.send('paper', { election, ...fields })).text)
      await send({
        does: 'take',
        seen: (await send({ does: 'bring', pasted: 'name\nAda\nBen\nFay\n' })).seen,
      })
      for (const unclear of ['Ben', 'Fay']) await send({ does: 'drop', unclear })
      const found = await browser.send('paper', { election, does: 'find', name: 'Eve' })
      await send({ does: 'note', absent: /name="absent" value="([^"]+)"/.exec(found.text)![1] })

      const oldRegister = await saveNorthRegister(town, zip)
      const old = ['--old-register', oldRegister]
      const paper = ['--paper-list', await town.save('paper.csv', 'name\nBen\nDi\nEve\nFay\n')]
      const answer = ['--earlier-paper', 'count', ...old, ...paper]
      const { copy, files } = await correctNorth(
        town,
        ['ada2', 'ben', 'eve', 'gus', 'hal2'],
        list.replace(/(ada|hal)@/g, '$12@'),
        ...answer,
      )
      const carry = (...options: string[]) =>
        town.as('registrar 2', 'roll', 'carry', copy, ...files, ...old, ...options)
      assertFails(await carry(), 'usage', 'Ben', 'Eve', '--paper-list')
      await withFrontEnds(town, async ({ registrar }) => {
        const registers = { register: files[1]!, oldRegister, voters: files[3]! }
        await assert.rejects(
          registrar.planCarry(copy, { register: files[1]!, oldRegister }),
          withCode('usage', 'Ben', 'Eve'),
        )
        // Gus has enrolled for both, but was not struck off before the correction.
        const paperVoters = [{ name: 'Ben' }, { name: 'Di' }, { name: 'Gus' }]
        const { view } = await registrar.planCarry(copy, { ...registers, paperVoters })
        assert.deepEqual(view.parts[1], {
          list: ['Ben (ben@x.example)', 'Gus (gus@x.example)'],
          isNumbered: true,
        })
      })
      succeeded(await carry(...paper))
      assert.equal(undecidedStrikes(recordOf(chain, copy)), 2)

      const desk = await town.restart()
      assertShows((await desk.open(`paper?election=${election}`)).text, 'Ben', 'Fay', 'Eve')
      const { text } = await desk.send('paper', { election, does: 'carry' })
      assertLacks(text, 'Fay')
      // Ada has logged in with a new address, so the clerk must decide.
      assert.match(text, /name="unclear" value="Ada[^"]*ada2@/)
      const review = await desk.open(`strike?election=${election}`)
      await desk.send('strike', { ...formFields(review.text), passphrase })
      assert.deepEqual([records()[0]!, recordOf(chain, copy)].map(undecidedStrikes), [1, 0])
      assert.equal(recordOf(chain, copy).paper?.struck, 2)

      // Hal votes on paper only now, and is ticked off under one of his two addresses.
      const tick = async (name: string, unclear = ''): Promise<string> => {
        const { text } = await desk.send('paper', { election, does: 'find', name, unclear })
        const voter = /name="voter" value="(\w+)"/.exec(text)![1]!
        return (await desk.send('paper', { election, voter, unclear })).text
      }
      const unclear = /name="unclear" value="(Hal[^"]*hal2@[^"]*)"/.exec(await tick('hal@x.example'))?.[1]
      assert.ok(unclear)
      await tick('hal2@x.example', unclear)
      await strikeAtDesk(town)
      assert.deepEqual([records()[0]!, recordOf(chain, copy)].map(undecidedStrikes), [2, 1])
    }
    return inTown({ paper: true }, run, list)
  })
})
