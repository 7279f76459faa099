/** The seal shows that the maker of the codes wrote a register, and for which roll and election. */

import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { storeRegister } from '../../../../apps/desk/model/voters/stored-register.ts'
import type { ElectionFolder } from '../../../../apps/desk/store/election.ts'
import { readLetters } from '../../../../apps/enrolment/rolls/letters.ts'
import { checkRoll } from '../../../../apps/office/acts/roll/roll-signing.ts'
import { readVoters } from '../../../../apps/office/importing/voters/voters-file.ts'
import { generateCredentials, tableOf } from '../../../../apps/office/register/codes/credentials.ts'
import { readRoll } from '../../../../apps/office/register/codes/roll.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { createUuid } from '../../../../core/election/setup/election.ts'
import { createCredential } from '../../../../core/election/voters/credentials.ts'
import { createEnrolment, enrolmentTexts } from '../../../../core/election/voters/enrolment.ts'
import { publicCredentialsJson, rollEntries } from '../../../../core/election/voters/roll.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { withChainCommands } from '../../../support/client/chain-commands.ts'
import { atADesk, PASSPHRASE as passphrase } from '../../../support/desk/desk.ts'
import { bringList } from '../../../support/desk/registrar.ts'
import {
  aChain,
  aDraft,
  aPreparation,
  aRoll,
  extend,
  recordOf,
} from '../../../support/ledger/ledger-builders.ts'
import { aPrompter } from '../../../support/office/prompter.ts'

const LIST = 'name,number,email\nAda,11,a@example.org\n=Ben(),12,\nCy  Müller,013,c@example.org\n'
const UNPROVEN = /Not checked: who wrote/
const draft = aDraft({ closesAt: Date.now() + 3_000_000 })
const { uuid: election } = draft

/** Makes the codes as an honest registrar does. */
async function made(folder: string, more = {}) {
  const voters = join(folder, 'list.csv')
  writeFileSync(voters, LIST)
  const { roll, files, reserveRoll } = await generateCredentials(
    tableOf(await readVoters(voters, {})),
    { voters, election, out: join(folder, 'made'), ...more },
    aPrompter(),
  )
  return { voters, roll, reserveRoll, ...files }
}

describe('the seal of a register', () => {
  it('holds in a workbook, for a reserve, and after the lines were sorted', async () => {
    for (const format of ['csv', 'xlsx'])
      await inTemporaryDirectory(async (folder) => {
        const files = await made(folder, { format, reserve: createUuid(systemRandom) })
        if (format === 'csv') {
          const [heading, ...lines] = readFileSync(files.register, 'utf8').trimEnd().split(/\r?\n/)
          writeFileSync(files.register, [heading, ...lines.reverse()].join('\n'))
        }
        const list = await readVoters(files.voters, {})
        for (const [roll, register] of [
          [files.roll, files.register],
          [files.reserveRoll, files.reserveRegister],
        ]) {
          const { compared, problems } = await checkRoll(roll!, { list, register: [register!] }, aPrompter())
          assert.equal(compared, 'people')
          assert.ok(problems.every(({ code }) => code !== 'unsealed'))
        }
      })
  })
})

/** Exchanges the first two credentials of a text. */
function swapped(text: string): string {
  const credential = /\b[\da-f]{64}\b(?!:)/g
  const [first, second] = text.match(credential)!
  return text.replace(credential, (one) => (one === first ? second! : one === second ? first : one))
}

const unsealed = (text: string): string => text.replace(/,(seal.*)?$/gm, '')

async function publishCopy(chain: Parameters<typeof extend>[0], roll: string): Promise<void> {
  const prepared = aPreparation(chain.networkId, draft, rollEntries(await readRoll(roll)))
  extend(chain, [prepared.draft])
  extend(chain, [...prepared.chunks, prepared.signatures[0]!])
}

describe('the seal of a register: a registrar without the codes', () => {
  it('cannot have a desk keep an invented register of a roll that it has published first', () =>
    atADesk(
      async ({ chain, browser, folder }) => {
        const files = await made(folder)
        await publishCopy(chain, files.roll)
        await bringList(browser, election, LIST)
        const compare = async (register: string): Promise<string> => {
          const sent = { roll: readFileSync(files.roll), register: Buffer.from(register) }
          return (await browser.send('compare', { election, passphrase, ...sent })).text
        }
        const register = readFileSync(files.register, 'utf8')
        for (const invented of [swapped(register), unsealed(swapped(register))]) {
          const page = await compare(invented)
          assert.equal(recordOf(chain, election).roll, undefined)
          assert.match(page, /no valid seal.*name="trust"/s)
          assert.doesNotMatch(page, /registrar 1 made/)
        }
        assert.match(await compare(register), /You have signed the list/)
      },
      { registrar: 'registrar 2', registrars: 3 },
    ))

  it('cannot have a voter struck off by a changed register', () =>
    inTemporaryDirectory(async (folder) => {
      const files = await made(folder)
      const chain = aChain()
      const prepared = aPreparation(chain.networkId, draft, rollEntries(await readRoll(files.roll)))
      extend(chain, [prepared.draft])
      extend(chain, [...prepared.keys, ...prepared.chunks, ...prepared.signatures])
      await withChainCommands(chain, async ({ run, write, key }) => {
        const strike = [
          'roll',
          'strike',
          election,
          write('paper.csv', 'name\nAda\n'),
          '--key',
          await key('registrar 2'),
          '--register',
        ]
        const changed = write('changed.csv', swapped(readFileSync(files.register, 'utf8')))
        assert.match((await run(...strike, changed, '--yes')).stderr, /error: .*changed after it was sealed/)
        assert.match((await run(...strike, changed, '--despite-register')).stdout, /^Strike off /)
        assert.match((await run(...strike, files.register)).stdout, /^Strike off /)
      })
    }))

  it('cannot have a copy with weights of 1 signed, or the roll in another election', () =>
    inTemporaryDirectory(async (folder) => {
      const files = await made(folder)
      const chain = aChain()
      const other = { ...draft, uuid: 'AnotherVote27x' }
      const entries = rollEntries(await readRoll(files.roll))
      await publishCopy(chain, files.roll)
      extend(chain, [aPreparation(chain.networkId, other, entries).draft])
      await withChainCommands(chain, async ({ run, write }) => {
        const given = ['--voters', files.voters, '--register', files.register]
        const twin = write('twin.json', publicCredentialsJson(entries, true))
        const copied = await run('roll', 'check', twin, '--election', election, ...given)
        assert.match(copied.stderr, /error: .* is a changed copy of the roll/)
        const moved = await run('roll', 'check', files.roll, '--election', other.uuid, ...given)
        assert.match(moved.stderr, /error: .*its codes cannot vote in AnotherVote27x/)
      })
    }))

  it('cannot fit outdated codes to a corrected list without an error or a warning', () =>
    inTemporaryDirectory(async (folder) => {
      const chain = aChain()
      extend(chain, [aPreparation(chain.networkId, draft, aRoll(2)).draft])
      await withChainCommands(chain, async ({ run, write }) => {
        const codes = async (name: string, lines: string) => {
          const voters = write(`${name}.csv`, `name,weight\n${lines}`)
          const out = join(folder, name)
          const { roll, files } = await generateCredentials(
            tableOf(await readVoters(voters, {})),
            { voters, election, out },
            aPrompter(),
          )
          return { entries: rollEntries(await readRoll(roll)), register: files.register }
        }
        const check = async (entries: typeof old.entries, lines: string, ...registers: string[]) => {
          const roll = write('roll.json', publicCredentialsJson(entries, true))
          const voters = write('new.csv', `name,weight\n${lines}`)
          const given = ['--election', election, '--voters', voters, '--register', ...registers]
          return (await run('roll', 'check', roll, ...given)).stderr
        }
        const [old, more] = [await codes('old', 'Ada,1\nBen,2\n'), await codes('more', 'Cy,2\n')]
        assert.doesNotMatch(await check(old.entries, 'Ada,1\nBen,2\n', old.register), /error|Not checked/)
        const heavier = old.entries.map((one) => (one.weight === 2n ? { ...one, weight: 3n } : one))
        assert.match(await check(heavier, 'Ada,1\nBen,3\n', old.register), /error: .* is a changed copy/)
        const longer = [...old.entries, ...more.entries]
        const said = await check(longer, 'Ada,1\nBen,2\nCy,2\n', old.register, more.register)
        assert.match(said, /warning: .*only a part of this roll/)
      })
    }))

  it('cannot have a desk ignore a register that differs from the kept one', () =>
    inTemporaryDirectory(async (path) => {
      const [folder, hash] = [{ path } as ElectionFolder, new Uint8Array(32)]
      const people = rollEntries(await readRoll((await made(path)).roll)).map(({ credential }) =>
        toHex(credential),
      )
      const named = (...names: string[]) =>
        names.map((name, i) => ({ name, weight: 1n, credential: people[i]! }))
      await storeRegister(folder, hash, named('Ben', 'Ada'))
      await storeRegister(folder, hash, named('Ben', 'Ada'))
      await assert.rejects(storeRegister(folder, hash, named('Ada', 'Ben')), /the first one stays/)
      await storeRegister(folder, hash, named('Ada', 'Ben'), true)
      await storeRegister(folder, hash, named('Ada', 'Ben'))
    }))

  it('cannot add the letters of another election to the log-ins', () =>
    inTemporaryDirectory(async (folder) => {
      await made(folder)
      const people = { all: [] } as unknown as Parameters<typeof readLetters>[2]
      const read = readLetters([join(folder, 'made')], new Map([['AnotherVote27x', []]]), people, new Map())
      await assert.rejects(read, /its codes cannot vote in AnotherVote27x/)
    }))

  it('cannot give the commands an invented register or renamed entries without a warning', () =>
    inTemporaryDirectory(async (folder) => {
      const files = await made(folder)
      const chain = aChain()
      await publishCopy(chain, files.roll)
      await withChainCommands(chain, async ({ run, write, key }) => {
        const given = ['--voters', files.voters, '--register']
        const invented = write('invented.csv', swapped(readFileSync(files.register, 'utf8')))
        const check = ['roll', 'check', files.roll, '--election', election, ...given]
        assert.doesNotMatch((await run(...check, files.register)).stderr, UNPROVEN)
        assert.match((await run(...check, invented)).stderr, UNPROVEN)

        const entries = ['Ada', 'Ben'].map((name) =>
          createEnrolment(election, name, createCredential(systemRandom), systemRandom),
        )
        const keys = entries.map(({ credential }) => ({ credential, weight: 1n }))
        const roll = write('enrolled.json', publicCredentialsJson(keys, false))
        const json = JSON.stringify(entries.map(enrolmentTexts))
        const enrolled = [
          'roll',
          'check',
          roll,
          '--election',
          election,
          '--voters',
          write('two.csv', 'name\nAda\nBen\n'),
          '--register',
        ]
        assert.doesNotMatch((await run(...enrolled, write('true.json', json))).stderr, UNPROVEN)
        assert.match((await run(...enrolled, write('false.json', swapped(json)))).stderr, UNPROVEN)

        const sign = ['roll', 'sign', election, files.roll, '--key', await key('registrar 2'), ...given]
        assert.match((await run(...sign, invented)).stderr, UNPROVEN)
      })
    }))
})
