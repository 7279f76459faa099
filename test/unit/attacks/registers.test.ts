/**
 * A registrar who makes the codes tries to have another one sign for other people, or strike off other
 * people.
 */
import { strict as assert } from 'node:assert'
import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { PLACES } from '../../../apps/desk/afterwards/places.ts'
import { toHex } from '../../../core/base/index.ts'
import { compareCredentials, publicCredential, publicCredentialsJson } from '../../../core/election/index.ts'
import { saveKey } from '../../../node/keys/keys.ts'
import { atADesk, type Browser, type DeskScene, PASSPHRASE } from '../../support/desk/desk.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../cli/command-line.ts'

const SECOND = { registrar: 'registrar 2', protocolVersion: 3 }
const NEWEST = { ...SECOND, protocolVersion: 4 }
const [ADA, BEN, CY] = [0, 1, 2].map((voter) => toHex(publicCredential(b.secretOf(voter))))
const LIST = 'name,number,weight\nAda,11,1\nBen,12,1\nCy,13,2\n'
const REGISTER = `name,credential,number\nAda,${ADA},11\nBen,${BEN},12\nCy,${CY},13\n`
const ENTRIES = b.aRoll(3, [1n, 1n, 2n])
const ROLL = publicCredentialsJson(ENTRIES, true)
const { uuid: election } = b.aDraft()

/** Registers with as many people and votes as the list. */
const FALSE_REGISTERS = {
  stranger: REGISTER.replace(`Ben,${BEN},12`, `Mallory,${BEN},99`),
  twice: REGISTER.replace(`Ben,${BEN},12`, `Ada,${BEN},11`),
  namesake: REGISTER.replace(`Ben,${BEN},12`, `Ben,${BEN},99`),
  weights: `name,credential,number\nAda,${CY},11\nBen,${BEN},12\nCy,${ADA},13\n`,
}
/** The true people, but Ada's name stands beside Ben's credential. */
const SWAPPED = `name,credential,number\nAda,${BEN},11\nBen,${ADA},12\nCy,${CY},13\n`

const seenIn = (page: string): string => /name="seen" value="(\w+)"/.exec(page)?.[1] ?? ''

/** Lets the first registrar publish and sign the roll. Returns a function that adds the trustees' keys. */
function publish({ chain }: DeskScene): () => void {
  const draft = b.aDraft({
    registrars: [b.keyOf('registrar 1'), b.keyOf('registrar 2')],
    mandatoryTrustees: [],
    trustees: [b.aTrustee('trustee 1')],
    trusteeThreshold: 1,
    closesAt: Date.now() + 300_000,
  })
  const prepared = b.aPreparation(chain.networkId, draft, ENTRIES, true)
  b.extend(chain, [prepared.draft])
  b.extend(chain, [...prepared.chunks, prepared.signatures[0]!])
  return () => void b.extend(chain, prepared.keys)
}

/** Adds the second registrar's signature, as a desk that kept no register made it. */
function signElsewhere({ chain }: DeskScene): void {
  const rollHash = b.recordOf(chain, election).rolls[0]!.hash
  const body = { kind: 'rollSignature', uuid: election, registrar: b.keyOf('registrar 2'), rollHash } as const
  b.extend(chain, [b.signed(chain.networkId, body, 'registrar 2')])
}

async function bringList(browser: Browser, list = LIST): Promise<string> {
  const { text } = await browser.send('voters', { election, does: 'bring', list: Buffer.from(list) })
  return (
    await browser.send('voters', { election, does: 'take', seen: seenIn(text), passphrase: PASSPHRASE })
  ).text
}

async function compare(browser: Browser, register?: string): Promise<string> {
  const files = { roll: Buffer.from(ROLL), ...(register && { register: Buffer.from(register) }) }
  return (await browser.send('compare', { election, passphrase: PASSPHRASE, trust: 'yes', ...files })).text
}

async function takeOver(browser: Browser, line: string): Promise<string> {
  const file = Buffer.from(`name,about,credential,code\n${line}\n`)
  return (await browser.send('paper', { election, does: 'take-over', file })).text
}

async function strike(browser: Browser, more: Readonly<Record<string, string>> = {}): Promise<string> {
  const seen = seenIn((await browser.open(`strike?election=${election}`)).text)
  return (await browser.send('strike', { election, seen, passphrase: PASSPHRASE, ...more })).text
}

const namedIn = ({ chain }: DeskScene): number => b.recordOf(chain, election).paper?.named ?? 0

describe('the desk of a second registrar', () => {
  it('does not sign a roll with the right numbers but other people or weights @long', () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      publish(scene)
      await bringList(browser)
      const stranger = await compare(browser, FALSE_REGISTERS.stranger)
      assert.equal(b.recordOf(chain, election).roll, undefined)
      assert.match(stranger, /Not on your list.*Mallory \(99\).*without a code.*Ben \(12\)/s)
      assert.match(stranger, /who made the voting codes can still.*vote for people who do not/s)
      for (const register of Object.values(FALSE_REGISTERS))
        assert.match(await compare(browser, register), /does not match yours/)
      for (const register of [REGISTER.replace(BEN!, ADA!), 'name,credential\nAda,x\n'])
        assert.match(await compare(browser, register), /does not belong to this list/)
      const secret = 'name,credential\nAda,ABCDE-FGHJKL-MNPQR-STUVWX\n'
      assert.match(await compare(browser, secret), /secret codes.*ask for register\.csv/)
      assert.match(await compare(browser), /Choose the register/)
      assert.equal(b.recordOf(chain, election).roll, undefined)
      assert.match(await compare(browser, REGISTER), /You have signed the list/)
    }, SECOND))

  it('strikes off only the people whom the register named when the roll was signed @long', () =>
    atADesk(async (scene) => {
      const addKeys = publish(scene)
      await bringList(scene.browser)
      await compare(scene.browser, REGISTER)
      addKeys()
      const browser = await scene.restart()
      await compare(browser, SWAPPED)
      const refused = await takeOver(browser, `Ada,11,${BEN}`)
      await strike(browser, { trust: 'yes' })
      assert.equal(namedIn(scene), 0)
      assert.match(refused, /does not match the register on this desk.*these entries differ: Ada/)
      assert.match(await takeOver(browser, `Voter 1,Room 3,${BEN},forged`), /does not match the register/)
      assert.doesNotMatch(await takeOver(browser, `Ada,Another street,${ADA}`), /Another street|not checked/)
      assert.match(await strike(browser), /You have struck off 1 voter/)

      const folder = join(scene.folder, 'elections', election)
      const kept = (await readdir(folder)).filter((name) => name.startsWith('register'))
      assert.equal(kept.length, 1)
      assert.deepEqual(await PLACES.register.find(folder), [join(folder, kept[0]!)])
    }, SECOND))

  it("marks another registrar's names as not checked if it has no register, and asks @long", () =>
    atADesk(async (scene) => {
      const addKeys = publish(scene)
      signElsewhere(scene)
      addKeys()
      const { browser } = scene
      await takeOver(browser, `Ada,11,${BEN}`)
      const asked = await strike(browser)
      assert.equal(namedIn(scene), 0)
      assert.match(asked, /Ada.*\(not checked\).*could link a name to another voter/s)
      assert.match(await strike(browser, { trust: 'no' }), /Nobody is ticked off now/)
      await takeOver(browser, `Ada,11,${ADA}`)
      assert.match(await strike(browser, { trust: 'yes' }), /You have struck off 1 voter/)
    }, SECOND))

  it('keeps the register of an accepted roll before the opening, and not after it @long', async () => {
    for (const isOpen of [false, true])
      await atADesk(async (scene) => {
        const { browser, chain } = scene
        const addKeys = publish(scene)
        signElsewhere(scene)
        addKeys()
        if (isOpen) b.extend(chain, [], b.recordOf(chain, election).draft.opensAt)
        await bringList(browser)
        await compare(browser, REGISTER)
        assert.equal(/not checked/.test(await takeOver(browser, `Ada,11,${ADA}`)), isOpen)
      }, SECOND)
  })

  it('warns before the first strike that rankings on paper are not counted in', () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      const questions = [{ question: 'Who?', answers: ['A', 'B', 'C'], type: 'NonHomomorphic' } as const]
      const registrars = [b.keyOf('registrar 1'), b.keyOf('registrar 2')]
      b.anOpenElection(chain, { draft: { registrars, questions, closesAt: Date.now() + 300_000 } })
      const warning = /includes electronic rankings and grades, but not those on paper/
      assert.match(await takeOver(browser, `Ada,11,${ADA}`), warning)
      assert.match((await browser.open(`strike?election=${election}`)).text, warning)
    }, SECOND))

  it('makes codes of its own beside a false roll, and replaces them for a newer list @long', () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      publish(scene)
      await bringList(browser, 'name\nAda\nBen\n')
      await browser.send('codes', { election, passphrase: PASSPHRASE })
      const own = () =>
        b
          .recordOf(chain, election)
          .rolls.filter((roll) => toHex(roll.registrar) === toHex(b.keyOf('registrar 2')))
      assert.equal(own().length, 1)
      const before = toHex(own()[0]!.hash)
      assert.match(await bringList(browser, 'name\nAda\nBen\nCy\nDora\n'), /4 voters are on the list/)
      assert.deepEqual(
        own().map(({ hash, signers }) => [toHex(hash) === before, signers.length]),
        [[false, 1]],
      )
      const tasks = await browser.open(`election?election=${election}`)
      assert.match(tasks.text, /voting code<\/span> <span[^>]*>Done/)
      const register = await browser.open(`roll?election=${election}&register=1`)
      assert.match(register.text, /Dora,[0-9a-f]{64}/)
      const codes = await readFile(
        join(scene.folder, 'elections', election, 'credentials/credentials.csv'),
        'utf8',
      )
      assert.match(codes, /Dora/)
    }, NEWEST))
})

/**
 * Returns a function that runs `psephos roll` as the second registrar. Arguments with a line break become
 * files.
 */
async function commandsOf({ folder, peer }: DeskScene): Promise<(...args: string[]) => Promise<CommandRun>> {
  const key = join(folder, 'plain.key')
  await saveKey(key, b.privateKeyOf('registrar 2'), 'registrar')
  return async (...args) => {
    for (const [i, text] of args.entries())
      if (text.includes('\n')) {
        args[i] = join(folder, `file-${i}.csv`)
        await writeFile(args[i], text)
      }
    const network = ['--genesis', join(folder, 'genesis.json'), '--peer', peer]
    return runCommand(['roll', ...args, ...network, ...(args[0] === 'check' ? [] : ['--key', key])])
  }
}

describe('the commands of a second registrar', () => {
  it('compare the people, and say so if they have not @long', () =>
    atADesk(async (scene) => {
      publish(scene)
      const roll = await commandsOf(scene)
      const check = ['check', `${ROLL}\n`, '--election', election, '--voters', LIST]
      assert.match((await roll(...check)).stdout, /NOT COMPARED: whether they are the same people/)
      assert.match(
        (await roll(...check, '--register', REGISTER)).stdout,
        /each credential belongs to a different person/,
      )
      const sign = ['sign', election, `${ROLL}\n`]
      for (const register of Object.values(FALSE_REGISTERS))
        assert.match(
          (await roll(...sign, '--voters', LIST, '--register', register)).stderr,
          /^error: people-differ/m,
        )
      assert.match((await roll(...sign, '--register', REGISTER)).stderr, /add --voters/)
      assert.equal(b.recordOf(scene.chain, election).roll, undefined)
      assert.match((await roll(...sign)).stdout, /is accepted.*NOT COMPARED: who is on the roll/s)
    }, SECOND))

  it('replace a published roll, also by an earlier one @long', () =>
    atADesk(async (scene) => {
      publish(scene)
      const roll = await commandsOf(scene)
      for (const voters of [4, 5, 4]) {
        const entries = b.aRoll(voters).toSorted((x, y) => compareCredentials(x.credential, y.credential))
        const run = await roll('publish', election, `${publicCredentialsJson(entries, false)}\n`)
        assert.match(run.stdout, /1 more registrar must sign it/, run.stderr)
      }
      assert.equal(b.recordOf(scene.chain, election).rolls.length, 2)
    }, NEWEST))

  it('strike off only with the register with which the roll was signed @long', () =>
    atADesk(async (scene) => {
      const addKeys = publish(scene)
      const roll = await commandsOf(scene)
      await roll('sign', election, `${ROLL}\n`, '--voters', LIST, '--register', REGISTER)
      addKeys()
      const strikeAda = ['strike', election, 'name\nAda\n', '--register']
      assert.match((await roll(...strikeAda, SWAPPED, '--yes')).stderr, /^error: register-differs/m)
      assert.match((await roll(...strikeAda, SWAPPED, '--despite-register')).stdout, /NOT CHECKED/)
      assert.equal(namedIn(scene), 0)
      const savedAgain = `number;name;credential\n13;Cy;${CY}\n12;Ben;${BEN}\n11;Ada;${ADA}\n`
      assert.doesNotMatch((await roll(...strikeAda, savedAgain, '--yes')).stdout, /NOT CHECKED/)
      assert.equal(namedIn(scene), 1)
    }, SECOND))

  it("do not strike off the owner of a number that stands beside another voter's name", () =>
    atADesk(async (scene) => {
      const addKeys = publish(scene)
      signElsewhere(scene)
      addKeys()
      const roll = await commandsOf(scene)
      const refused = await roll('strike', election, 'name,number\nAda,12\n', '--register', REGISTER, '--yes')
      assert.equal(namedIn(scene), 0)
      assert.match(refused.stderr, /"Ada" \(the number or address on this line belongs to "Ben"\)/)
      assert.match(
        (await roll('strike', election, `${BEN}\n`, '--register', REGISTER)).stdout,
        /is Ben \(12\)/,
      )
      assert.match((await roll('strike', election, `${BEN}\n`)).stdout, /NOT CHECKED: whose ballots/)
    }, SECOND))
})
