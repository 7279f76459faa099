/** A registrar tries to block the strikes of another one, or to have it strike off the wrong voter. */
import { strict as assert } from 'node:assert'
import { chmod, mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fromHex, toHex } from '../../../core/base/index.ts'
import {
  compareCredentials,
  createCredential,
  createPaperCode,
  credentialSecret,
  paperCodeText,
  publicCredential,
  publicCredentialsJson,
} from '../../../core/election/index.ts'
import { splitStrikes } from '../../../core/ledger/index.ts'
import { saveKey } from '../../../node/keys/keys.ts'
import { atADesk, type Browser, type DeskScene, PASSPHRASE } from '../../support/desk/desk.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../cli/command-line.ts'

const SECOND = { registrar: 'registrar 2', protocolVersion: 4 }
const { uuid: election } = b.aDraft()
const secretOf = (name: string): string => createCredential(b.seededRandom(name))
const keyOf = (name: string): string => toHex(publicCredential(credentialSecret(election, secretOf(name))))
const codeOf = (name: string, station: string): string =>
  paperCodeText(createPaperCode(election, station, secretOf(name), b.seededRandom('a code')))
const lineOf = (name: string, station = 'Room 3'): string =>
  `x,${station},${keyOf(name)},${codeOf(name, station)}`

const PEOPLE = ['Ada', 'Ben', 'Cy']
const ENTRIES = PEOPLE.map((name) => ({ credential: fromHex(keyOf(name))!, weight: 1n })).sort((x, y) =>
  compareCredentials(x.credential, y.credential),
)
const ROLL = `${publicCredentialsJson(ENTRIES, false)}\n`
const LIST = `name\n${PEOPLE.join('\n')}\n`
const REGISTER = `name,credential\n${PEOPLE.map((name) => `${name},${keyOf(name)}\n`).join('')}`

/** Prepares an election of two registrars. Unless it is frozen, the second one has not signed the roll. */
function prepare({ chain }: DeskScene, isFrozen = true, isWeighted = false): void {
  const draft = b.aDraft({
    registrars: [b.keyOf('registrar 1'), b.keyOf('registrar 2')],
    mandatoryTrustees: [],
    trustees: [b.aTrustee('trustee 1')],
    trusteeThreshold: 1,
    closesAt: Date.now() + 300_000,
  })
  const prepared = b.aPreparation(
    chain.networkId,
    draft,
    isWeighted ? ENTRIES.map((entry) => ({ ...entry, weight: 3n })) : ENTRIES,
    isWeighted,
  )
  b.extend(chain, [prepared.draft])
  b.extend(chain, [...prepared.chunks, ...prepared.signatures.slice(0, isFrozen ? 2 : 1)])
  if (isFrozen) b.extend(chain, prepared.keys)
}

const seenIn = (page: string): string => /name="seen" value="(\w+)"/.exec(page)?.[1] ?? ''
const namedIn = ({ chain }: DeskScene): number => b.recordOf(chain, election).paper?.named ?? 0

async function takeOver(browser: Browser, ...lines: readonly string[]): Promise<string> {
  const file = Buffer.from(`name,about,credential,code\n${lines.join('\n')}\n`)
  return (await browser.send('paper', { election, does: 'take-over', file })).text
}

async function strike(browser: Browser): Promise<string> {
  const seen = seenIn((await browser.open(`strike?election=${election}`)).text)
  return (await browser.send('strike', { election, seen, passphrase: PASSPHRASE })).text
}

/**
 * Returns a function that runs `psephos roll` as the second registrar. Arguments with a line break become
 * files.
 */
async function commandsOf({ folder, peer }: DeskScene): Promise<(...args: string[]) => Promise<CommandRun>> {
  await mkdir(join(folder, 'stick'))
  const key = join(folder, 'stick/plain.key')
  await saveKey(key, b.privateKeyOf('registrar 2'), 'registrar')
  return async (...args) => {
    for (const [i, text] of args.entries())
      if (text.includes('\n')) {
        args[i] = join(folder, `file-${i}.csv`)
        await writeFile(args[i], text)
      }
    return runCommand([
      'roll',
      ...args,
      '--genesis',
      join(folder, 'genesis.json'),
      '--peer',
      peer,
      '--key',
      key,
    ])
  }
}

describe("a desk with another registrar's file of voters on paper", () => {
  it('keeps nothing of it if a later line is on no roll', () =>
    atADesk(async (scene) => {
      prepare(scene)
      const page = await takeOver(scene.browser, lineOf('Ada'), lineOf('invented'))
      assert.match(page, /not on the list of this election.*Nobody is ticked off now/s)
    }, SECOND))

  it('takes the whole file back, and keeps its own ticks @long', () =>
    atADesk(async (scene) => {
      const { browser } = scene
      prepare(scene)
      await browser.send('paper-codes', {
        election,
        station: 'Room 3',
        code: codeOf('Cy', 'Room 3'),
        only: 'yes',
      })
      const page = await takeOver(browser, ...PEOPLE.map((name) => lineOf(name)))
      const source = /name="source" value="([^"]+)"/.exec(page)?.[1] ?? ''
      const { text } = await browser.send('paper', { election, does: 'untick-file', source })
      assert.match(text, /1 voter is ticked off/)
      assert.match(await strike(browser), /You have struck off 1 voter/)
    }, SECOND))

  it('signs the other ticks if one that it kept earlier is on no roll @long', () =>
    atADesk(async (scene) => {
      prepare(scene)
      const place = join(scene.folder, 'elections', election)
      const waiting = ['invented', 'Ada'].map((name) => ({
        name,
        about: '',
        credential: keyOf(name),
        code: '',
      }))
      await mkdir(place, { recursive: true })
      await writeFile(join(place, 'paper.json'), JSON.stringify({ version: 1, waiting }))
      assert.match(await strike(scene.browser), /invented&\S+ is not on the roll/)
      assert.equal(namedIn(scene), 1)
      const { text } = await scene.browser.open(`paper?election=${election}`)
      assert.match(text, /1 voter is ticked off.*You have struck off 1 voter/s)
    }, SECOND))

  it('does not take a telephone code in it as checked, nor its station as a name @long', () =>
    atADesk(async (scene) => {
      prepare(scene)
      await takeOver(scene.browser, lineOf('Ben', 'Ada 11'))
      assert.match(await strike(scene.browser), /Polling station: <bdi>Ada 11.*\(not checked\)/s)
      assert.equal(namedIn(scene), 0)
    }, SECOND))

  it("can keep a register after the other registrar's lone strike, and then shows the holder of a code @long", () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      prepare(scene)
      const [lone] = splitStrikes(election, b.keyOf('registrar 1'), [fromHex(keyOf('Ben'))!])
      b.extend(chain, [b.signed(chain.networkId, lone!, 'registrar 1')])
      const { text } = await browser.send('voters', { election, does: 'bring', list: Buffer.from(LIST) })
      await browser.send('voters', { election, does: 'take', seen: seenIn(text), passphrase: PASSPHRASE })
      const files = { roll: Buffer.from(ROLL), register: Buffer.from(REGISTER) }
      await browser.send('compare', { election, passphrase: PASSPHRASE, trust: 'yes', ...files })
      const page = await takeOver(browser, lineOf('Ben', 'Ada 11'))
      assert.match(page, /<bdi>Ben/)
      assert.doesNotMatch(page, /Ada 11|not checked/)
    }, SECOND))
})

describe('the commands of a registrar', () => {
  it('strike off the others if a line is on no roll, and fail with its name', () =>
    atADesk(async (scene) => {
      prepare(scene)
      const roll = await commandsOf(scene)
      const { stderr } = await roll('strike', election, `${keyOf('invented')}\n${keyOf('Ada')}\n`, '--yes')
      assert.equal(namedIn(scene), 1)
      assert.match(stderr, new RegExp(`^error: unknown-credential.*${keyOf('invented')}`, 'ms'))
    }, SECOND))

  it('name the holder of a telephone code, or say that they cannot', () =>
    atADesk(async (scene) => {
      prepare(scene)
      const roll = await commandsOf(scene)
      const strikeBen = ['strike', election, `${codeOf('Ben', '3')}\n`, '--station', '3']
      assert.match((await roll(...strikeBen, '--register', REGISTER)).stdout, / is Ben/)
      assert.match((await roll(...strikeBen)).stdout, /NOT CHECKED: whose ballots/)
    }, SECOND))

  it("show the weight of a telephone code, because it can be another voter's", () =>
    atADesk(async (scene) => {
      prepare(scene, true, true)
      const roll = await commandsOf(scene)
      const { stdout } = await roll('strike', election, `${codeOf('Ben', '3')}\n`, '--station', '3')
      assert.match(stdout, new RegExp(`"${keyOf('Ben')}" has weight 3`))
    }, SECOND))

  it('say that a register comes too late to be noted', () =>
    atADesk(async (scene) => {
      prepare(scene)
      b.extend(scene.chain, [], b.recordOf(scene.chain, election).draft.opensAt)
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
