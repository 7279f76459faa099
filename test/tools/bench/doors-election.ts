/**
 * Holds the election of `doors.ts` on one validator, from the draft to the deletion of the voters' data. It has ten
 * questions, and its voters have long names, addresses and weights. One in fifty votes online, and one in ten on paper.
 *
 * The first registrar works at a desk. The second one signs with commands. That one's desk and library go as far as
 * the same plans, and sign nothing.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { READING_FRESH_MS } from '../../../apps/desk/limits.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { loadKey } from '../../../node/keys/files/key-files.ts'
import { aSettledDesk } from '../../browser/desk/settled.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { type SkipTo, withDirectoryAndClock } from '../../support/basics/shifted-clock.ts'
import { aTownWithPages, type PagesTown } from '../../support/browser/town.ts'
import { type DeskBrowser, type DeskReply, PASSPHRASE, requestPage } from '../../support/desk/desk.ts'
import { dayIn, formFields } from '../../support/desk/desk-drafts.ts'
import { agreeToColumns } from '../../support/desk/lists.ts'
import { wordsIn } from '../../support/desk/plain-clerk.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { seenIn } from '../../support/desk/registrar.ts'
import { signingForm } from '../../support/desk/signing-form.ts'
import { codesIn } from '../../support/desk/spares.ts'
import { MAIN } from '../../support/processes/processes.ts'
import { skipToClosing, skipToOpening } from '../../support/processes/town.ts'
import { withDesk } from './desk-process.ts'
import type { WaitWatch } from './doors-wait.ts'
import { type Measured, measured } from './measured.ts'
import { nameOf } from './strikes.ts'

/** Measures steps, and returns their answers. */
export interface Stopwatch {
  /** The step starts a process. */
  child<T>(name: string, work: () => Promise<Measured<T>>): Promise<T>
  /** The step happens in a running process. A desk has `waits`. */
  server<T>(name: string, pid: number, work: () => Promise<T>, waits?: WaitWatch): Promise<T>
}

const QUESTIONS = Array.from({ length: 10 }, (_, i) => ({
  question: `Shall project ${i + 1} be built?`,
  answers: ['Yes', 'No'],
  min: 1,
  max: 1,
  motion: { for: 'Yes', against: 'No' },
  majority: 'more than 1/2 of valid votes',
}))

/** With fewer online ballots, a weight could show a vote, and the release is refused. */
const ONLINE_MIN = 50
/** How long the online ballots take to arrive. */
const CASTING_S = 5

/** Calls a method of the built library. A file with JSON has the arguments. */
const CALL = `
import { readFileSync } from 'node:fs'
const { genesisFile, keyFile, peers, method, args } = JSON.parse(readFileSync(process.argv[1], 'utf8'))
const party = keyFile
  ? await (await import('psephos/office')).Registrar.open({ genesisFile, keyFile })
  : await (await import('psephos/client')).Voter.open({ genesis: readFileSync(genesisFile), peers })
await party[method](...args)
await party.close()
console.log('{}')`

interface Voter {
  readonly name: string
  readonly id: string
  readonly email: string
  readonly weight: number
}

type Fields = Parameters<DeskBrowser['post']>[1]

/** A running desk. Each of its methods is a step. */
interface Desk {
  open(name: string, path: string, query?: string): Promise<DeskReply>
  post(name: string, path: string, fields?: Fields): Promise<DeskReply>
  sign(name: string, preview: DeskReply): Promise<DeskReply>
  /** Uploads a list, agrees to its columns, and accepts it. */
  importList(name: string, path: string, file: string): Promise<DeskReply>
}

interface Doors {
  readonly town: PagesTown
  readonly watch: Stopwatch
  readonly voters: readonly Voter[]
  /** Returns the path of a file in the election's directory. */
  at(...names: readonly string[]): string
  /** Writes a text, or any other value as JSON, and returns the path. */
  save(name: string, content: unknown): string
  /** Runs the command whose words are `name`. */
  command<T>(name: string, ...args: readonly string[]): Promise<T>
  call(party: 'Registrar' | 'Voter', method: string, ...args: readonly unknown[]): Promise<unknown>
  get(name: string, path: string): Promise<unknown>
  /** The options for a command that reads the network, and for one that the second registrar signs. */
  readonly home: readonly string[]
  readonly signer: readonly string[]
}

interface Scene extends Doors {
  readonly uuid: string
  readonly first: Desk
  readonly second: Desk
  readonly skipTo: SkipTo
}

export function holdElection(count: number, stopwatchFor: (node: number) => Stopwatch): Promise<void> {
  return withDirectoryAndClock(async (directory, skipTo) => {
    const town = await aTownWithPages(directory, 1, undefined, undefined, [], MAIN)
    try {
      const doors = openDoors(town, stopwatchFor(town.nodes.get(0)!.pid), count)
      const uuid = await draft(doors)
      await atDesk(doors, uuid, 0, (first) =>
        atDesk(doors, uuid, 1, async (second) => {
          for (const part of [makeRoll, writeLetters, vote, strike, countVotes, audit, end])
            await part({ ...doors, uuid, first, second, skipTo })
        }),
      )
    } finally {
      await town.close()
    }
  })
}

function openDoors(town: PagesTown, watch: Stopwatch, count: number): Doors {
  const at: Doors['at'] = (...names) => join(town.directory, ...names)
  const save: Doors['save'] = (name, content) => {
    writeFileSync(at(name), typeof content === 'string' ? content : JSON.stringify(content))
    return at(name)
  }
  const home = ['--home', town.homes[0]!]
  const voters = Array.from({ length: count }, (_, i) => ({
    name: `${nameOf(i)} de la ${nameOf(i + count).replace(' ', '-')} Ørsted`,
    id: `V${100_000 + i}`,
    email: `voter.number.${i}@members.example.org`,
    weight: 1 + (i % 3),
  }))

  return {
    town,
    watch,
    voters,
    at,
    save,
    home,
    signer: [...home, '--key', town.registrarKeys[1]],
    command: (name, ...args) =>
      watch.child(`command.${name.replace(' ', '-')}`, () => measured([...name.split(' '), ...args])),
    call: (party, method, ...args) => {
      const keyFile = party === 'Registrar' && town.registrarKeys[1]
      const file = save('call.json', { genesisFile: town.genesis, keyFile, peers: town.pages, method, args })
      const program = [process.execPath, '--input-type=module', '-e', CALL, '--']
      return watch.child(`library.${method}`, () => measured([file], program))
    },
    get: (name, path) =>
      watch.server(`http.${name}`, town.nodes.get(0)!.pid, async () =>
        succeeded(path, await requestPage(`${town.pages[0]}api/${path}`)),
      ),
  }
}

function succeeded<T extends Pick<DeskReply, 'status' | 'text'>>(name: string, reply: T): T {
  if (reply.status !== 200 || reply.text.includes('class="mistakes"'))
    assert.fail(`${name} failed with ${reply.status}: ${wordsIn(reply.text).slice(0, 1000)}`)
  return reply
}

async function atDesk(
  { town, watch, at }: Doors,
  election: string,
  registrar: number,
  use: (desk: Desk) => Promise<void>,
): Promise<void> {
  const folder = at(`desk-${registrar}`)
  await (await aSettledDesk(town, folder, [town.registrarKeys[registrar]!])).stop()

  await withDesk(folder, async (browser, pid, waits) => {
    // A clerk begins each step on an open page. This one reads no election.
    await browser.open('keys')
    waits.take()

    const step = (name: string, work: () => Promise<DeskReply>): Promise<DeskReply> =>
      watch.server(`desk.${name}`, pid, async () => succeeded(name, await work()), waits)
    const post: Desk['post'] = (name, path, fields) =>
      step(name, () => browser.post(path, { election, passphrase: PASSPHRASE, ...fields }))
    return use({
      post,
      open: (name, path, query = '') =>
        step(name, () => browser.open(`${path}?election=${election}${query}`)),
      sign: (name, preview) => {
        if (!signingForm(preview.text)) assert.fail(`${name} signs nothing: ${wordsIn(preview.text)}`)
        return step(name, () => browser.sign(preview))
      },
      importList: async (name, path, file) => {
        const upload = { election, does: 'bring', list: readFileSync(file) }
        const { text } = await step(`${name}-upload`, async () =>
          agreeToColumns(browser, await browser.post(path, upload)),
        )
        return post(`${name}-import`, path, { does: 'take', seen: seenIn(text) })
      },
    })
  })
}

async function draft({ town, voters, save, command, home }: Doors): Promise<string> {
  const lines = voters.map((voter, i) => `${Object.values(voter)},${i} Long Market Street`)
  const list = save('voters.csv', `name,id,email,weight,address\n${lines.join('\n')}\n`)
  const terms = { opensAt: '+2h', closesAt: '+4h', timeZone: 'UTC', paperPlace: 'Town hall' }
  const file = save('draft.json', { name: 'Ten projects', questions: QUESTIONS, ...terms })
  const args = [file, '--voters', list, '--key', town.administratorKey, ...home]
  return (await command<{ election: string }>('election draft', ...args)).election
}

async function makeRoll(scene: Scene): Promise<void> {
  const { town, uuid, voters, first, second, at, save, command, call, home, signer } = scene
  const list = ['--voters', at('voters.csv')]
  const shown = save('show.json', await command('election show', uuid, ...home))
  await command(
    'credentials generate',
    ...list,
    '--election',
    uuid,
    '--draft',
    shown,
    '--out',
    at('codes'),
    '--yes',
  )
  await call('Registrar', 'makeCodes', uuid, { voters, out: at('library-codes') })

  await first.open('elections', 'elections')
  await first.open('tasks-draft', 'election')
  await first.importList('voters', 'voters', at('voters.csv'))
  await first.open('voters', 'voters')
  await first.sign('codes-sign', await first.open('codes', 'codes'))
  const handover = await first.post('codes-handover', 'codes', { does: 'handover' })
  await first.post('backup', 'save-codes')
  await second.importList('second-voters', 'voters', at('voters.csv'))
  await second.post('compare', 'compare', { file: handover.bytes })

  plainCodes(at('desk-0'), uuid, '', await loadKey(town.registrarKeys[0], 'registrar'))
  const [roll, register] = [codesFile(scene, 'roll.json'), codesFile(scene, 'register.csv')]
  await command('roll check', roll, ...list, '--register', register)
  await call('Registrar', 'planRollSignature', uuid, { roll, register }, voters)
  await command('roll sign', uuid, roll, ...list, '--register', register, '--yes', ...signer)
  await skipToOpening(town, uuid, scene.skipTo)
}

/** Returns the path of a decrypted file of the first desk's codes. */
function codesFile({ at, uuid }: Scene, name: string): string {
  return at('desk-0-plain', uuid, name)
}

async function writeLetters({ town, first, at, command }: Scene): Promise<void> {
  const [page, contact] = [town.pages[0]!, 'Town hall']
  const files = ['--draft', at('show.json'), '--out', at('letters.html')]
  await command('credentials letters', at('codes'), ...files, '--page', page, '--contact', contact)

  const form = formFields((await first.open('letters-form', 'letters')).text)
  const settings = { language: 'en', page, contact, paperPlace: 'Town hall', does: 'settings' }
  await first.post('letters-settings', 'letters', { ...form, ...settings })
  await first.open('letters-batch', 'letters-file', '&batch=1')
  await first.post('letters-printed', 'letters', { does: 'printed', batch: '1' })
  await first.open('mail', 'mail')
}

async function vote(scene: Scene): Promise<void> {
  const { uuid, voters, first, at, save, command, call, get, home, signer } = scene
  const [credentials, online] = [
    codesFile(scene, 'credentials.csv'),
    CASTING_S * Math.ceil(Math.max(ONLINE_MIN, voters.length / 50) / CASTING_S),
  ]
  const ballots = at('load.ballots')
  await command(
    'load prepare',
    uuid,
    '--credentials',
    credentials,
    '--count',
    `${online}`,
    '--out',
    ballots,
    ...home,
  )
  const pace = ['--rate', `${online / CASTING_S}`, '--seconds', `${CASTING_S}`]
  await command('load run', uuid, '--ballots', ballots, ...pace, '--warm-up', '0', ...home)

  const [code, credential] = [...new Set(codesIn(credentials))].slice(online)
  const answers = QUESTIONS.map(() => [1, 0])
  const files = ['--credential', save('code.txt', code), '--answers', save('answers.json', answers)]
  const receipt = ['--receipt', at('receipt.json'), '--keep', at('kept')]
  const { tracker } = await command<{ tracker: string }>('vote', uuid, ...files, ...receipt, ...home)
  await command('receipt check', at('receipt.json'), ...home)
  await call('Voter', 'cast', { election: uuid, credential, answers })
  await call('Voter', 'ballotOf', { election: uuid, credential })
  await get('elections', 'elections.json')
  await get('election', `elections/${uuid}.json`)
  await get('ballot', `elections/${uuid}/ballots/${encodeURIComponent(tracker)}.json`)

  await first.open('tasks-open', 'election')
  await first.open('table', 'all-voters')
  await first.open('table-page', 'all-voters', '&page=2')
  const lost = voters.at(-2)!
  const { voter } = formFields((await first.post('table-search', 'all-voters', { search: lost.name })).text)
  await first.post('letter-reprint', 'letters', { does: 'reprint', voter: voter! })
  await first.open('spares', 'spares')
  await first.sign(
    'spares-sign',
    await first.post('spares-plan', 'spares', { does: 'check', cause: 'lost', voter: voter! }),
  )
  await command(
    'change replace',
    uuid,
    lost.id,
    '--register',
    codesFile(scene, 'register.csv'),
    '--yes',
    ...signer,
  )
  await wait(READING_FRESH_MS)
  await first.open('changes', 'changes')
}

function paperVoters({ voters }: Scene): readonly Voter[] {
  return voters.filter((_, i) => i % 10 === 0)
}

async function strike(scene: Scene): Promise<void> {
  const { uuid, first, at, save, command, call, signer } = scene
  const onPaper = paperVoters(scene)
  const station = save('station.csv', `name,id\n${onPaper.map(({ name, id }) => `${name},${id}\n`).join('')}`)
  await first.open('paper', 'paper')
  await first.post('paper-search', 'paper', { does: 'find', name: onPaper[1]!.name.slice(1) })
  await first.post('paper-tick', 'paper', { does: 'tick', name: onPaper.at(-1)!.name })
  await first.importList('paper', 'paper', station)
  await first.post('paper-search-late', 'paper', { does: 'find', name: onPaper[2]!.name.slice(1) })
  await first.sign('strike-sign', await first.open('strike', 'strike'))
  await first.post('paper-handover', 'paper', { does: 'handover' })
  await first.open('strike-retraction', 'retract-strike')

  const register = codesFile(scene, 'register.csv')
  await call('Registrar', 'planStrike', uuid, onPaper, { registers: [register] })
  await command(
    'roll strike',
    uuid,
    station,
    '--register',
    register,
    '--voters',
    at('voters.csv'),
    '--yes',
    ...signer,
  )
  await wait(READING_FRESH_MS)
  await first.open('tasks-struck', 'election')
  await first.open('paper-struck', 'paper')
  await first.open('table-struck', 'all-voters')
  await first.open('unstrike', 'unstrike')
}

async function countVotes(scene: Scene): Promise<void> {
  const { town, uuid, watch, first, save, command, call, signer } = scene
  await skipToClosing(town, uuid, scene.skipTo)
  await town.client.waitFor(uuid, (record) => statusOf(record) === 'closed', MAX_WAIT_MS)
  const onPaper = paperVoters(scene)
  const weight = onPaper.reduce((sum, voter) => sum + voter.weight, 0)
  const votes = [Math.floor(weight / 3), weight - Math.floor(weight / 3)]
  const totals = {
    ballots: onPaper.length,
    weight,
    result: QUESTIONS.map(() => votes),
    invalid: QUESTIONS.map(() => 0),
  }
  await call('Registrar', 'planTotals', uuid, totals)
  await command('election paper', uuid, save('count.json', totals), '--yes', ...signer)

  await wait(READING_FRESH_MS)
  const typed: Record<string, string> = { ballots: `${totals.ballots}`, weight: `${weight}` }
  for (let i = 1; i <= QUESTIONS.length; i++)
    Object.assign(typed, {
      [`votes-${i}-1`]: `${votes[0]}`,
      [`votes-${i}-2`]: `${votes[1]}`,
      [`invalid-${i}`]: '0',
    })
  const { text } = await first.open('totals', 'totals')
  // This signature also releases the count.
  await first.sign('totals-sign', await first.post('totals-plan', 'totals', { ...typed, seen: seenIn(text) }))
  await call('Registrar', 'planRelease', uuid)
  await first.open('tasks-closed', 'election')
  await watch.server('validator.count', town.nodes.get(0)!.pid, async () => {
    await command('election release', uuid, '--yes', ...signer)
    return town.client.waitFor(uuid, ({ phase }) => phase === 'tallied', MAX_WAIT_MS)
  })
}

async function audit({ uuid, first, at, command, call, get, home }: Scene): Promise<void> {
  await command('election result', uuid, '--save', at('result.xlsx'), ...home)
  await call('Voter', 'decision', uuid)
  for (const file of ['result.json', 'result.csv', 'archive.bel.gz'])
    await get(file, `elections/${uuid}/${file}`)
  await command('export', uuid, '--out', at('election.bel'), ...home)
  await command('audit', at('election.bel'), '--threads', '1')
  await command('verify', uuid, '--threads', '1', ...home)
  await first.open('result', 'result')
  await first.post('recount', 'result')
  await first.open('dossier', 'kept', '&file=all')
}

async function end(scene: Scene): Promise<void> {
  const { uuid, first, at, command, call, home, signer } = scene
  await first.sign('declare-sign', await first.open('declare', 'declare'))
  await call('Registrar', 'planDeclaration', uuid)
  await command('election declare', uuid, '--yes', ...signer)
  await command('records', uuid, '--declaration', at('declaration.html'), ...home)
  await command(
    'roll voted',
    uuid,
    '--register',
    codesFile(scene, 'register.csv'),
    '--out',
    at('voted.xlsx'),
    ...home,
  )
  await first.post('attendance', 'attendance', { reason: 'Statutes', until: dayIn(30) })
  await first.open('declaration', 'declaration')
  await first.open('archiving', 'put-away')
  for (const what of ['codes', 'attendance', 'paper', 'register', 'lists'])
    await first.post(`delete-${what}`, 'destroy', { what })
  await command('credentials forget', at('codes'), '--yes')
}
