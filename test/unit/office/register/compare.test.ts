/** A registrar signs a roll only for the people on its own list, and keeps that register for strikes. */

import { strict as assert } from 'node:assert'
import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { FILE_GROUPS } from '../../../../apps/desk/store/file-groups.ts'
import { comparePeople } from '../../../../apps/office/register/codes/compare.ts'
import { heldExchanges } from '../../../../apps/office/register/codes/fixed-registers.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import type { ExchangeTerms } from '../../../../core/election/exchange/exchange.ts'
import { compareCredentials } from '../../../../core/election/voters/credential-order.ts'
import { createCredential, publicCredential } from '../../../../core/election/voters/credentials.ts'
import { createPaperCode, paperCodeText } from '../../../../core/election/voters/paper-code.ts'
import { publicCredentialsJson } from '../../../../core/election/voters/roll.ts'
import { undecidedStrikes } from '../../../../core/ledger/tickets/tickets.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { atADesk, type DeskBrowser, type DeskScene, PASSPHRASE } from '../../../support/desk/desk.ts'
import { plainCodes } from '../../../support/desk/plain-codes.ts'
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
  aPreparation,
  aRoll,
  extend,
  keyOf,
  recordOf,
  secretOf,
  seededRandom,
} from '../../../support/ledger/ledger-builders.ts'
import { signRollAs } from '../../../support/ledger/offices.ts'
import type { CommandRun } from '../../../support/processes/command-line.ts'

const [ONE, TWO] = [new Uint8Array(32).fill(1), new Uint8Array(32).fill(2)]

describe('a register', () => {
  it('has its addresses named one by one only if the list has addresses, too', () => {
    const entries = [ONE, TWO].map((credential) => ({ credential, weight: 1n }))
    const register = [
      { name: 'Ada', email: 'ada@town.example', credentialOf: () => ONE },
      { name: 'Ben', email: 'ben@town.example', credentialOf: () => TWO },
    ]
    const compare = (ada: object) => {
      const list = [
        { name: 'Ada', weight: 1n, ...ada },
        { name: 'Ben', weight: 1n },
      ]
      const { aliased, unlisted } = comparePeople(entries, register, list)
      return { aliased, unlisted }
    }
    assert.deepEqual(compare({}), { aliased: [], unlisted: ['email'] })
    assert.deepEqual(compare({ email: 'ada@town.example' }), {
      aliased: ['Ben: ben@town.example'],
      unlisted: [],
    })
  })

  it("is refused if an address is another voter's cell in a further column of the list", () => {
    const list = [
      { name: 'Ada', id: '1', weight: 1n, others: ['4711'] },
      { name: 'Ben', id: '2', weight: 1n, others: ['4712'] },
    ]
    const entries = [ONE, TWO].map((credential) => ({ credential, weight: 1n }))
    const compare = (email: string): unknown =>
      comparePeople(
        entries,
        [
          { name: 'Ada', id: '1', email, credentialOf: () => ONE },
          { name: 'Ben', id: '2', credentialOf: () => TWO },
        ],
        list,
      )
    assert.throws(() => compare('4712'), { code: 'register-unfit' })
    compare('4711')
    list[0]!.others.push('2')
    assert.throws(() => compare('2'), { code: 'register-unfit' })
  })
})

const [ADA, BEN, CY] = [0, 1, 2].map((voter) => toHex(publicCredential(secretOf(voter))))
const LIST = 'name,number,weight\nAda,11,1\nBen,12,1\nCy,13,2\n'
const REGISTER = `name,credential,number\nAda,${ADA},11\nBen,${BEN},12\nCy,${CY},13\n`
const ENTRIES = aRoll(3, [1n, 1n, 2n])
const ROLL = publicCredentialsJson(ENTRIES, true)
const { uuid: election } = aDraft()

/** Registers with as many people and votes as the list. */
const FALSE_REGISTERS = {
  stranger: REGISTER.replace(`Ben,${BEN},12`, `Mallory,${BEN},99`),
  twice: REGISTER.replace(`Ben,${BEN},12`, `Ada,${BEN},11`),
  namesake: REGISTER.replace(`Ben,${BEN},12`, `Ben,${BEN},99`),
  weights: `name,credential,number\nAda,${CY},11\nBen,${BEN},12\nCy,${ADA},13\n`,
}
/** The true people, but Ada's name stands beside Ben's credential. */
const SWAPPED = `name,credential,number\nAda,${BEN},11\nBen,${ADA},12\nCy,${CY},13\n`

/** Lets the first registrar publish and sign the roll. Returns a function that adds the trustees' keys. */
function publish({ chain }: DeskScene): () => void {
  const draft = aDeskDraft()
  const prepared = aPreparation(chain.networkId, draft, ENTRIES, true)
  extend(chain, [prepared.draft])
  extend(chain, [...prepared.chunks, prepared.signatures[0]!])
  return () => void extend(chain, prepared.keys)
}

/** Adds the second registrar's signature, as a desk that kept no register made it. */
function signElsewhere({ chain }: DeskScene): void {
  const rollHash = recordOf(chain, election).rolls[0]!.hash
  signRollAs(chain, election, rollHash, 'registrar 2')
}

async function compare(browser: DeskBrowser, register?: string): Promise<string> {
  const files = { roll: Buffer.from(ROLL), ...(register && { register: Buffer.from(register) }) }
  return (await browser.send('compare', { election, passphrase: PASSPHRASE, trust: 'yes', ...files })).text
}

const namedIn = ({ chain }: DeskScene): number => undecidedStrikes(recordOf(chain, election))

describe('the comparison of people: the desk of a second registrar', () => {
  it('does not sign a roll with the right numbers but other people or weights', () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      publish(scene)
      await bringList(browser, election, LIST)
      const stranger = await compare(browser, FALSE_REGISTERS.stranger)
      assert.equal(recordOf(chain, election).roll, undefined)
      assert.match(stranger, /people-differ.*Mallory \(99\).*Ben \(12\)/s)
      for (const register of Object.values(FALSE_REGISTERS))
        assert.match(await compare(browser, register), /people-differ/)
      for (const register of [REGISTER.replace(BEN!, ADA!), 'name,credential\nAda,x\n'])
        assert.match(await compare(browser, register), /register-(unfit|invalid)/)
      const secret = 'name,credential\nAda,ABCDE-FGHJKL-MNPQR-STUVWX\n'
      assert.match(await compare(browser, secret), /register-secret/)
      assert.match(await compare(browser), /href="#register"/)
      assert.equal(recordOf(chain, election).roll, undefined)
      assert.match(await compare(browser, REGISTER), /You have signed the list/)
    }, SECOND))

  it('strikes off only the people whom the register named when the roll was signed', () =>
    atADesk(async (scene) => {
      const addKeys = publish(scene)
      await bringList(scene.browser, election, LIST)
      await compare(scene.browser, REGISTER)
      addKeys()
      const browser = await scene.restart()
      await compare(browser, SWAPPED)
      const refused = await takeOver(browser, election, `Ada,11,${BEN}`)
      await strike(browser, election, { trust: 'yes' })
      assert.equal(namedIn(scene), 0)
      assert.match(refused, /does not match the list of voters on this desk.*these entries differ: Ada/)
      assert.match(
        await takeOver(browser, election, `Voter 1,Room 3,${BEN},forged`),
        /does not match the list of voters/,
      )
      assert.doesNotMatch(
        await takeOver(browser, election, `Ada,Another street,${ADA}`),
        /Another street|not checked/,
      )
      assert.match(await strike(browser, election), /You have signed for 1 voter/)

      const folder = join(scene.folder, 'elections', election)
      const kept = (await readdir(folder)).filter((name) => name.startsWith('register'))
      assert.equal(kept.length, 3, "the own register, and the maker's two files")
      assert.deepEqual(
        await FILE_GROUPS.register.find(folder),
        kept.map((name) => join(folder, name)),
      )
    }, SECOND))

  it("marks another registrar's names as not checked if it has no register, and asks", () =>
    atADesk(async (scene) => {
      const addKeys = publish(scene)
      signElsewhere(scene)
      addKeys()
      const { browser } = scene
      await takeOver(browser, election, `Ada,11,${BEN}`)
      const asked = await strike(browser, election)
      assert.equal(namedIn(scene), 0)
      assert.match(asked, /Ada.*\(not checked\).*could link a name to another voter/s)
      assert.match(await strike(browser, election, { trust: 'no' }), /Nobody is to be struck off now/)
      await takeOver(browser, election, `Ada,11,${ADA}`)
      assert.match(await strike(browser, election, { trust: 'yes' }), /You have signed for 1 voter/)
    }, SECOND))

  it('keeps the register of an accepted roll before the opening, and not after it', async () => {
    for (const isOpen of [false, true])
      await atADesk(async (scene) => {
        const { browser, chain } = scene
        const addKeys = publish(scene)
        signElsewhere(scene)
        addKeys()
        if (isOpen) extend(chain, [], recordOf(chain, election).draft.opensAt)
        await bringList(browser, election, LIST)
        await compare(browser, REGISTER)
        assert.equal(/not checked/.test(await takeOver(browser, election, `Ada,11,${ADA}`)), isOpen)
      }, SECOND)
  })

  it('makes codes of its own beside a false roll, and replaces them for a newer list', () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      publish(scene)
      await bringList(browser, election, 'name\nAda\nBen\n')
      await browser.send('codes', { election, passphrase: PASSPHRASE })
      const own = () =>
        recordOf(chain, election).rolls.filter(
          (roll) => toHex(roll.registrar) === toHex(keyOf('registrar 2')),
        )
      assert.equal(own().length, 1)
      const before = toHex(own()[0]!.hash)
      assert.match(
        await bringList(browser, election, 'name\nAda\nBen\nCy\nDora\n'),
        /You have signed the list/,
      )
      assert.deepEqual(
        own().map(({ hash, signers }) => [toHex(hash) === before, signers.length]),
        [[false, 1]],
      )
      const tasks = await browser.open(`election?election=${election}`)
      assert.match(tasks.text, /voting code<\/span> <span[^>]*>Done/)
      const register = await browser.open(`roll?election=${election}&register=1`)
      assert.match(register.text, /Dora,[0-9a-f]{64}/)
      const codes = await readFile(plainCodes(scene.folder, election, 'credentials.csv'), 'utf8')
      assert.match(codes, /Dora/)
    }, SECOND))
})

describe('the comparison of people: the commands of a second registrar', () => {
  it('compare the people, and say so if they have not', () =>
    atADesk(async (scene) => {
      publish(scene)
      const roll = await commandsOf(scene)
      const check = ['check', `${ROLL}\n`, '--election', election, '--voters', LIST]
      assert.match((await roll(...check)).stdout, /Not compared: whether they are the same people/)
      assert.match((await roll(...check, '--register', REGISTER)).stdout, /match your list/)
      const sign = ['sign', election, `${ROLL}\n`]
      for (const register of Object.values(FALSE_REGISTERS))
        assert.match(
          (await roll(...sign, '--voters', LIST, '--register', register)).stderr,
          /^error: people-differ/m,
        )
      assert.match((await roll(...sign, '--register', REGISTER)).stderr, /usage: .*--voters FILE/)
      assert.equal(recordOf(scene.chain, election).roll, undefined)
      assert.match((await roll(...sign)).stdout, /is accepted.*Not compared: who is on the roll/s)
    }, SECOND))

  it('show a person the size of the roll and the missing comparison before the question', () =>
    atADesk(async (scene) => {
      publish(scene)
      let screen = ''
      const answers = ['no', 'yes']
      const stderr = { write: (text: string) => (screen += text), isTTY: true, columns: 200 }
      const ask = async (question: string): Promise<string> => {
        screen += question
        return answers.shift()!
      }
      const roll = await commandsOf(scene, { columns: 200, stderr, terminal: { ask } })

      assert.equal((await roll('sign', election, `${ROLL}\n`)).exitCode, 1)
      assert.match(screen, /Not compared: who.*add --voters FILE.*\nSign this roll of \d voters\?/s)
      assert.equal(recordOf(scene.chain, election).roll, undefined)

      const { stdout } = await roll('sign', election, `${ROLL}\n`)
      assert.match(stdout, /^The roll of \d voters is accepted\. Voting opens: .*\n$/)
    }, SECOND))

  it('replace a published roll, also by an earlier one', () =>
    atADesk(async (scene) => {
      publish(scene)
      const roll = await commandsOf(scene)
      for (const voters of [4, 5, 4]) {
        const entries = aRoll(voters).toSorted((x, y) => compareCredentials(x.credential, y.credential))
        const run = await roll('publish', election, `${publicCredentialsJson(entries, false)}\n`)
        assert.match(run.stdout, /1 more registrar must sign it/, run.stderr)
      }
      assert.equal(recordOf(scene.chain, election).rolls.length, 2)
    }, SECOND))

  it('strike off only with the register with which the roll was signed', () =>
    atADesk(async (scene) => {
      const addKeys = publish(scene)
      const roll = await commandsOf(scene)
      await roll('sign', election, `${ROLL}\n`, '--voters', LIST, '--register', REGISTER)
      addKeys()
      const strikeAda = ['strike', election, 'name\nAda\n', '--register']
      assert.match((await roll(...strikeAda, SWAPPED, '--yes')).stderr, /^error: register-differs/m)
      assert.match((await roll(...strikeAda, SWAPPED, '--despite-register')).stderr, /Not checked/)
      assert.equal(namedIn(scene), 0)
      const savedAgain = `number;name;credential\n13;Cy;${CY}\n12;Ben;${BEN}\n11;Ada;${ADA}\n`
      assert.doesNotMatch((await roll(...strikeAda, savedAgain, '--yes')).stderr, /Not checked/)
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
        /= Ben \(12\)/,
      )
      assert.match((await roll('strike', election, `${BEN}\n`)).stderr, /Not checked: whose ballots/)
    }, SECOND))
})

const NAMESAKES = 'name,number\nAda,11\nBen,12\nAda,99\n'
const WITH_ADDRESS = `name,credential,number,email\nAda,${ADA},11,\nBen,${BEN},12,ada@town.example\n`
const { uuid } = aDraft()

type Roll = (...args: string[]) => Promise<CommandRun>

/**
 * Lets the second registrar sign a roll that leaves out the second Ada. Arguments with a line break become
 * files.
 */
function afterSigning(
  use: (roll: Roll, folder: string, signing: CommandRun) => Promise<void>,
): Promise<void> {
  return atADesk(async (scene) => {
    const { chain, folder } = scene
    const draft = aDeskDraft()
    const prepared = aPreparation(chain.networkId, draft, aRoll(2), false)
    extend(chain, [prepared.draft])
    extend(chain, [...prepared.chunks, prepared.signatures[0]!])
    const roll = await commandsOf(scene)
    const file = `${publicCredentialsJson(aRoll(2), false)}\n`
    const sign = ['sign', uuid, file, '--voters', NAMESAKES, '--register', WITH_ADDRESS]
    assert.match((await roll(...sign)).stderr, /people-differ/)
    assert.match((await roll(...sign, '--missing', 'omit')).stderr, /nothing was signed/)
    const signing = await roll(...sign, '--missing', 'omit', '--yes')
    assert.match(signing.stdout, /is accepted/, signing.stderr)
    extend(chain, prepared.keys)
    await use(roll, folder, signing)
  }, SECOND)
}

describe('what is not compared: a registrar who follows the documented commands', () => {
  it('is told who is left out of a roll, and which addresses only the register has', () =>
    afterSigning(async (_roll, _folder, { stderr }) => {
      assert.match(stderr, /not on the roll: "Ada \(99\)"/)
      assert.match(stderr, /no e-mail addresses, so strike off no voter by an address alone/)
    }))

  it("is told if only another registrar's files say which voter a line means", () =>
    afterSigning(async (roll, folder) => {
      const strike = async (list: string, ...more: string[]): Promise<string> =>
        (await roll('strike', uuid, list, '--register', WITH_ADDRESS, ...more)).stdout
      assert.match(
        await strike('name\nada@town.example\n', '--voters', NAMESAKES),
        /= Ben \(12\) \(not checked\)/,
      )
      assert.doesNotMatch(await strike('name,number\nAda,11\n', '--voters', NAMESAKES), /not checked/)
      await writeFile(join(folder, 'missing.csv'), 'name,number\nZoe,7\n')
      const namesake = await roll(
        'strike',
        uuid,
        'name,number\nAda,99\n',
        '--register',
        WITH_ADDRESS,
        '--yes',
      )
      assert.match(namesake.stderr, /error: voters-unknown.*another number/)
    }))

  it('is told of a voter who is twice in a list or in a file of codes', () =>
    afterSigning(async (roll) => {
      const twice = await roll('strike', uuid, 'name\nBen\n12\n', '--register', WITH_ADDRESS)
      assert.match(twice.stderr, /lines 2, 3 mean the same voter/)
      const credential = createCredential(seededRandom('Mal'))
      const codes = ['a', 'b'].map((seed) => createPaperCode(uuid, '1', credential, seededRandom(seed)))
      const scans = `${codes.map((code) => paperCodeText(code)).join('\n')}\n`
      assert.match((await roll('strike', uuid, scans, '--station', '1')).stderr, /lines 1, 2 mean the same/)
    }))

  it('lists who has voted only with the register of the signing', () =>
    afterSigning(async (roll, folder) => {
      const voted = ['voted', uuid, '--out', join(folder, 'voted.csv'), '--register']
      const swapped = `name,credential,number\nAda,${BEN},11\nBen,${ADA},12\n`
      assert.match((await roll(...voted, swapped)).stderr, /register-differs/)
      const run = await roll(...voted, WITH_ADDRESS)
      assert.match(run.stdout, /0 of 2 voters/, run.stderr)
      assert.doesNotMatch(run.stderr, /Not checked/)
    }))
})

function held(...phases: readonly ElectionRecord['phase'][]): readonly number[] {
  const exchanges = phases.map((phase, number) => ({
    ...({ weight: 1n, group: number >> 1, isReserve: number % 2 === 1 } as unknown as ExchangeTerms),
    read: { record: { phase, number } },
  }))
  return heldExchanges(exchanges).map(({ number }) => number)
}

describe('the registers that a strike accepts', () => {
  it('are not those of an unused reserve or an abandoned exchange', () => {
    assert.deepEqual(held('tallied', 'frozen', 'abandoned', 'tallied'), [0, 3])
  })
})
