/** What the desk and the commands check before they strike off voters on paper. */

import { strict as assert } from 'node:assert'
import { chmod, mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { checkLines } from '../../../../apps/desk/model/paper/checked.ts'
import { TEXTS } from '../../../../apps/locales/compiled/desk.ts'
import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { compareCredentials } from '../../../../core/election/voters/credential-order.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../../core/election/voters/credentials.ts'
import { createPaperCode, paperCodeText } from '../../../../core/election/voters/paper-code.ts'
import { publicCredentialsJson } from '../../../../core/election/voters/roll.ts'
import { undecidedStrikes } from '../../../../core/ledger/tickets/tickets.ts'
import { withChainCommands } from '../../../support/client/chain-commands.ts'
import { atADesk, type DeskScene, PASSPHRASE } from '../../../support/desk/desk.ts'
import {
  aDeskDraft,
  bringList,
  commandsOf,
  SECOND,
  strike,
  takeOver,
} from '../../../support/desk/registrar.ts'
import {
  aDraft,
  anAct,
  aPreparation,
  extend,
  recordOf,
  seededRandom,
} from '../../../support/ledger/ledger-builders.ts'
import {
  anExchangedElection,
  ELECTION,
  nameTickets,
  openElection,
  ticketOf,
} from '../../../support/ledger/ticket-builders.ts'
import { anXlsx } from '../../../support/office/workbooks.ts'

const { uuid: election } = aDraft()
const privateOf = (name: string): string => createCredential(seededRandom(name))
const publicOf = (name: string): string =>
  toHex(publicCredential(credentialSecret(election, privateOf(name))))
const codeOf = (name: string, station: string): string =>
  paperCodeText(createPaperCode(election, station, privateOf(name), seededRandom('a code')))
const lineOf = (name: string, station = 'Room 3'): string =>
  `x,${station},${publicOf(name)},${codeOf(name, station)}`

const PEOPLE = ['Ada', 'Ben', 'Cy']
const ENTRIES = PEOPLE.map((name) => ({ credential: fromHex(publicOf(name))!, weight: 1n })).sort((x, y) =>
  compareCredentials(x.credential, y.credential),
)
const ROLL = `${publicCredentialsJson(ENTRIES, false)}\n`
const LIST = `name\n${PEOPLE.join('\n')}\n`
const REGISTER = `name,credential\n${PEOPLE.map((name) => `${name},${publicOf(name)}\n`).join('')}`

/** Prepares an election of two registrars. Unless it is frozen, the second one has not signed the roll. */
function prepare({ chain }: DeskScene, isFrozen = true, isWeighted = false): void {
  const draft = aDeskDraft()
  const prepared = aPreparation(
    chain.networkId,
    draft,
    isWeighted ? ENTRIES.map((entry) => ({ ...entry, weight: 3n })) : ENTRIES,
    isWeighted,
  )
  extend(chain, [prepared.draft])
  extend(chain, [...prepared.chunks, ...prepared.signatures.slice(0, isFrozen ? 2 : 1)])
  if (isFrozen) extend(chain, prepared.keys)
}
const namedIn = ({ chain }: DeskScene): number => undecidedStrikes(recordOf(chain, election))

describe("a desk with another registrar's file of voters on paper", () => {
  it('keeps nothing of it if a later line is on no roll', () =>
    atADesk(async (scene) => {
      prepare(scene)
      const page = await takeOver(scene.browser, election, lineOf('Ada'), lineOf('invented'))
      assert.match(page, /not on the list of this election/)
      assert.match(
        (await scene.browser.open(`paper?election=${election}`)).text,
        /Nobody is to be struck off now/,
      )
    }, SECOND))

  it('takes the whole file back, and keeps its own ticks', () =>
    atADesk(async (scene) => {
      const { browser } = scene
      prepare(scene)
      await browser.send('paper-codes', {
        election,
        station: 'Room 3',
        code: codeOf('Cy', 'Room 3'),
        only: 'yes',
      })
      const page = await takeOver(browser, election, ...PEOPLE.map((name) => lineOf(name)))
      const source = /name="source" value="([^"]+)"/.exec(page)?.[1] ?? ''
      const { text } = await browser.send('paper', { election, does: 'untick-file', source })
      assert.match(text, /1 voter is to be struck off/)
      assert.match(await strike(browser, election), /You have signed for 1 voter/)
    }, SECOND))

  it('signs the other ticks if one that it kept earlier is on no roll', () =>
    atADesk(async (scene) => {
      prepare(scene)
      const place = join(scene.folder, 'elections', election)
      const waiting = ['invented', 'Ada'].map((name) => ({
        name,
        about: '',
        credential: publicOf(name),
        code: '',
      }))
      await mkdir(place, { recursive: true })
      await writeFile(join(place, 'paper.json'), JSON.stringify({ version: 1, waiting }))
      assert.match(await strike(scene.browser, election), /unknown-credential: .*invented/)
      assert.equal(namedIn(scene), 1)
      const { text } = await scene.browser.open(`paper?election=${election}`)
      assert.match(text, /You have signed for 1 voter.*1 voter is to be struck off/s)
    }, SECOND))

  it('does not take a telephone code in it as checked, nor its station as a name', () =>
    atADesk(async (scene) => {
      prepare(scene)
      await takeOver(scene.browser, election, lineOf('Ben', 'Ada 11'))
      assert.match(await strike(scene.browser, election), /Polling station: <bdi>Ada 11.*\(not checked\)/s)
      assert.equal(namedIn(scene), 0)
    }, SECOND))

  it("can keep a register after the other registrar's lone strike, and then shows the holder of a code", () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      prepare(scene)
      const lone = { kind: 'strike', voters: [fromHex(publicOf('Ben'))!], step: 0 } as const
      extend(chain, [anAct(chain, election, 'registrar 1', lone)])
      await bringList(browser, election, LIST)
      const files = { roll: Buffer.from(ROLL), register: Buffer.from(REGISTER) }
      await browser.send('compare', { election, passphrase: PASSPHRASE, trust: 'yes', ...files })
      const page = await takeOver(browser, election, lineOf('Ben', 'Ada 11'))
      assert.match(page, /<bdi>Ben/)
      assert.doesNotMatch(page, /Ada 11|not checked/)
    }, SECOND))
})

const CODES = ['1', '2', '3', '4'].map((seed) =>
  createPaperCode(election, 'Room 3', createCredential(seededRandom(seed)), seededRandom('a code')),
)
const KEYS = CODES.map(({ credential }) => toHex(credential))

function freeze({ chain }: DeskScene): void {
  const draft = aDeskDraft()
  const credentials = CODES.map(({ credential }) => credential).sort(compareCredentials)
  const entries = credentials.map((credential) => ({ credential, weight: 1n }))
  const prepared = aPreparation(chain.networkId, draft, entries, false)
  for (const block of [[prepared.draft], [...prepared.chunks, ...prepared.signatures], prepared.keys])
    extend(chain, block)
}

describe('a file with telephone codes from another registrar', () => {
  const [credential, code] = [KEYS[0]!, paperCodeText(CODES[0]!)]

  it('cannot make the desk verify one code again and again', () => {
    const line = { name: 'x', about: 'Room 3', credential, code }
    assert.equal(checkLines(TEXTS, election, [line, line, line]).voters.length, 1)
  })

  it('is not verified to its end if many codes are false', () => {
    const lines = Array.from({ length: 100 }, (_, i) => ({ name: 'x', about: '', credential: `${i}`, code }))
    assert.equal(checkLines(TEXTS, election, lines).contradicting.length, 8)
  })

  it("cannot fill the desk's file with blanks that no page shows", () =>
    atADesk(async (scene) => {
      freeze(scene)
      const blanks = ' '.repeat(30_000)
      const line = `x,Room${blanks}3,${credential},${code.slice(0, 30)}${blanks}${code.slice(30)}`
      const file = Buffer.from(`name,about,credential,code\n${line}\n`)
      await scene.browser.send('paper', { election, does: 'take-over', file })
      const { text } = await scene.browser.open(`paper?election=${election}`)
      assert.match(text, /1 voter is to be struck off/)
      assert.ok((await readFile(join(scene.folder, 'elections', election, 'paper.json'))).length < 1000)
    }, SECOND))
})

describe('strikes: the commands of a registrar', () => {
  it('strike off the others if a line is on no roll, and fail with its name', () =>
    atADesk(async (scene) => {
      prepare(scene)
      const roll = await commandsOf(scene)
      const { stderr } = await roll(
        'strike',
        election,
        `${publicOf('invented')}\n${publicOf('Ada')}\n`,
        '--yes',
      )
      assert.equal(namedIn(scene), 1)
      assert.match(stderr, new RegExp(`^error: unknown-credential.*${publicOf('invented')}`, 'ms'))
    }, SECOND))

  it('name the holder of a telephone code, or say that they cannot', () =>
    atADesk(async (scene) => {
      prepare(scene)
      const roll = await commandsOf(scene)
      const strikeBen = ['strike', election, `${codeOf('Ben', '3')}\n`, '--station', '3']
      assert.match((await roll(...strikeBen, '--register', REGISTER)).stdout, / = Ben/)
      assert.match((await roll(...strikeBen)).stderr, /Not checked: whose ballots/)
    }, SECOND))

  it("show the weight of a telephone code, because it can be another voter's", () =>
    atADesk(async (scene) => {
      prepare(scene, true, true)
      const roll = await commandsOf(scene)
      const { stderr } = await roll('strike', election, `${codeOf('Ben', '3')}\n`, '--station', '3')
      assert.match(stderr, new RegExp(`"${publicOf('Ben')}" has weight 3`))
    }, SECOND))

  it('say that a register comes too late to be noted', () =>
    atADesk(async (scene) => {
      prepare(scene)
      extend(scene.chain, [], recordOf(scene.chain, election).draft.opensAt)
      const roll = await commandsOf(scene)
      const { stderr } = await roll('sign', election, ROLL, '--voters', LIST, '--register', REGISTER)
      assert.match(stderr, /the register is not noted, because the voting has begun/)
    }, SECOND))

  it('sign with a key in a read-only folder, and say that the register is not noted', async () => {
    await atADesk(async (scene) => {
      prepare(scene, false)
      const roll = await commandsOf(scene)
      await chmod(join(scene.folder, 'stick'), 0o500)
      const run = await roll('sign', election, ROLL, '--voters', LIST, '--register', REGISTER)
      await chmod(join(scene.folder, 'stick'), 0o700)
      assert.match(run.stdout, /is accepted/, run.stderr)
      assert.match(run.stderr, /the register is not noted, because .*registers cannot be written/)
    }, SECOND)
  })
})

describe('a workbook of voters on paper that shows other cells than it has', () => {
  it('cannot hide a voter, because the command names the cell, and each voter before it asks', () =>
    atADesk(async (scene) => {
      freeze(scene)
      const roll = await commandsOf(scene)
      const [register, list] = ['r.csv', 'l.xlsx'].map((name) => join(scene.folder, name))
      const lines = ['Ada,11', 'Ben,12', 'Ben,13', 'Cy,14'].map((one, i) => `${one},${KEYS[i]}\n`)
      await writeFile(register!, `name,number,credential\n${lines.join('')}`)
      // In the format "12", a spreadsheet program shows 12 for the cell that has 13.
      const rows = [
        ['name', 'number'],
        ['Ada', '11'],
        ['Ben', { value: 13, style: 1 }],
        ['Cy', '14'],
      ]
      const strike = async (format: string) => {
        await writeFile(list!, anXlsx([{ name: 'Paper', rows }], [format]))
        return roll('strike', election, list!, '--register', register!)
      }
      assert.match((await strike('"12"')).stderr, /cell B3 does not show all digits/)
      assert.match((await strike('0')).stdout, /Ada \(11\)\n {2}Ben \(13\)\n {2}Cy \(14\)\n/)
    }, SECOND))
})

/** Runs the command. The peers take its list and drop it. Returns all that it prints. */
async function aDroppedList(isOvertaken: boolean): Promise<string> {
  const chain = anExchangedElection({ voters: 2 })
  openElection(chain)
  let answers = 0
  const drop = (): boolean | 'accepted' => {
    if (!isOvertaken) return 'accepted'
    if (++answers === 1) nameTickets(chain, [0])
    return answers === 1 && 'accepted'
  }
  let printed = ''
  await withChainCommands(
    chain,
    async ({ run, write, key }) => {
      const list = write('paper.csv', `${toHex(ticketOf(0))}\n`)
      const more = ['--key', await key('registrar 3'), '--yes', '--timeout', '1']
      const { stdout, stderr } = await run('roll', 'strike', ELECTION, list, ...more)
      printed = stdout + stderr
    },
    drop,
  )
  return printed
}

describe('a list of tickets that peers take, and that never becomes final', () => {
  it('is no failure if enough other registrars have named its tickets meanwhile', async () => {
    assert.match(await aDroppedList(true), /Done, and final.*1 more will be/s)
  })

  it('is a failure otherwise', async () => {
    assert.match(await aDroppedList(false), /not final after/)
  })
})
