/** The documented commands of a registrar, with files that a cheating registrar or voter has supplied. */
import { strict as assert } from 'node:assert'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { readRegister } from '../../../apps/office/voters/register.ts'
import { toHex } from '../../../core/base/index.ts'
import {
  createCredential,
  createEnrolment,
  createPaperCode,
  paperCodeText,
  publicCredential,
  publicCredentialsJson,
} from '../../../core/election/index.ts'
import { saveKey } from '../../../node/keys/keys.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { atADesk } from '../../support/desk/desk.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../cli/command-line.ts'

const [ADA, BEN] = [0, 1].map((voter) => toHex(publicCredential(b.secretOf(voter))))
const LIST = 'name,number\nAda,11\nBen,12\nAda,99\n'
const REGISTER = `name,credential,number,email\nAda,${ADA},11,\nBen,${BEN},12,ada@town.example\n`
const { uuid } = b.aDraft()

type Roll = (...args: string[]) => Promise<CommandRun>

/**
 * Lets the second registrar sign a roll that leaves out the second Ada. Arguments with a line break become
 * files.
 */
function signed(use: (roll: Roll, folder: string, signing: CommandRun) => Promise<void>): Promise<void> {
  return atADesk(
    async ({ chain, folder, peer }) => {
      const draft = b.aDraft({
        registrars: [b.keyOf('registrar 1'), b.keyOf('registrar 2')],
        mandatoryTrustees: [],
        trustees: [b.aTrustee('trustee 1')],
        trusteeThreshold: 1,
        closesAt: Date.now() + 300_000,
      })
      const prepared = b.aPreparation(chain.networkId, draft, b.aRoll(2), false)
      b.extend(chain, [prepared.draft])
      b.extend(chain, [...prepared.chunks, prepared.signatures[0]!])
      const key = join(folder, 'plain.key')
      await saveKey(key, b.privateKeyOf('registrar 2'), 'registrar')
      const roll: Roll = async (...args) => {
        for (const [i, text] of args.entries())
          if (text.includes('\n')) {
            args[i] = join(folder, `file-${i}.csv`)
            await writeFile(args[i], text)
          }
        const network = ['--genesis', join(folder, 'genesis.json'), '--peer', peer]
        return runCommand(['roll', ...args, ...network, '--key', key])
      }
      const file = `${publicCredentialsJson(b.aRoll(2), false)}\n`
      const sign = ['sign', uuid, file, '--voters', LIST, '--register', REGISTER]
      assert.match((await roll(...sign)).stderr, /people-differ/)
      assert.match((await roll(...sign, '--missing', 'omit')).stderr, /nothing was signed/)
      const signing = await roll(...sign, '--missing', 'omit', '--yes')
      assert.match(signing.stdout, /is accepted/, signing.stderr)
      b.extend(chain, prepared.keys)
      await use(roll, folder, signing)
    },
    { registrar: 'registrar 2', protocolVersion: 3 },
  )
}

describe('a registrar who follows the documented commands', () => {
  it('is told who is left out of a roll, and which addresses only the register has @long', () =>
    signed(async (_roll, _folder, { stderr }) => {
      assert.match(stderr, /not on the roll: "Ada \(99\)"/)
      assert.match(stderr, /NOT COMPARED.*Ben \(12\): ada@town\.example/)
    }))

  it("is told if only another registrar's files say which voter a line means @long", () =>
    signed(async (roll, folder) => {
      const strike = async (list: string, ...more: string[]): Promise<string> =>
        (await roll('strike', uuid, list, '--register', REGISTER, ...more)).stdout
      assert.match(await strike('name\nada@town.example\n', '--voters', LIST), /is Ben \(12\)\. NOT CHECKED/)
      assert.doesNotMatch(await strike('name,number\nAda,11\n', '--voters', LIST), /NOT CHECKED/)
      await writeFile(join(folder, 'missing.csv'), 'name,number\nZoe,7\n')
      assert.match(await strike('name,number\nAda,99\n'), /is Ada \(11\)\. NOT CHECKED/)
    }))

  it('is told of a voter who is twice in a list or in a file of codes @long', () =>
    signed(async (roll) => {
      const twice = await roll('strike', uuid, 'name\nBen\n12\n', '--register', REGISTER)
      assert.match(twice.stderr, /lines 2, 3 mean the same voter/)
      const credential = createCredential(b.seededRandom('Mal'))
      const codes = ['a', 'b'].map((seed) => createPaperCode(uuid, '1', credential, b.seededRandom(seed)))
      const scans = `${codes.map((code) => paperCodeText(code)).join('\n')}\n`
      assert.match((await roll('strike', uuid, scans, '--station', '1')).stderr, /lines 1, 2 mean the same/)
    }))

  it('lists who has voted only with the register of the signing @long', () =>
    signed(async (roll, folder) => {
      const voted = ['voted', uuid, '--out', join(folder, 'voted.csv'), '--register']
      const swapped = `name,credential,number\nAda,${BEN},11\nBen,${ADA},12\n`
      assert.match((await roll(...voted, swapped)).stderr, /register-differs/)
      const run = await roll(...voted, REGISTER)
      assert.match(run.stdout, /0 of 2 voters/, run.stderr)
      assert.doesNotMatch(run.stderr, /NOT CHECKED/)
    }))

  it("reads a voter's entry in a register as it was collected, also if the name has an unseen mark", () =>
    inTemporaryDirectory(async (folder) => {
      const mal = createEnrolment(uuid, 'Mal', createCredential(b.seededRandom('Mal')), b.seededRandom('p'))
      const file = join(folder, 'mal.csv')
      await writeFile(
        file,
        `x,y,credential,proof\nBen,M\u00adal,${toHex(mal.credential)},${toHex(mal.proof)}\n`,
      )
      for (const election of [uuid, '']) assert.match((await readRegister(election, file))[0]!.name, /^M/)
    }))

  it('has a register for the letters of an exchange in reserve, until it forgets them', () =>
    inTemporaryDirectory(async (folder) => {
      const [voters, out] = [join(folder, 'voters.csv'), join(folder, 'out')]
      const reserve = 'WnyhTPYF4WmyKH'
      const times = { weight: 1, group: 0, groups: 1, opensAt: '', closesAt: '' }
      const exchanges = [uuid, reserve].map((id, i) => ({ ...times, uuid: id, isReserve: i === 1 }))
      const show = join(folder, 'show.json')
      await writeFile(show, JSON.stringify({ election: '7FqVBv4GmPyxYr', name: 'Pool', exchanges }))
      await writeFile(voters, LIST)
      await runCommand(['credentials', 'tickets', show, '--voters', voters, '--out', out])
      const register = join(out, uuid, 'reserve-register.csv')
      const check = ['roll', 'check', join(out, reserve, 'roll.json'), '--voters', voters]
      assert.match((await runCommand([...check, '--register', register])).stdout, /a different person/)
      await runCommand(['credentials', 'forget', out, '--yes'])
      await assert.rejects(readFile(register))
    }))
})
