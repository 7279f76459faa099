/** What administrators and registrars do by commands in an election with return codes. */

import { strict as assert } from 'node:assert'
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { unzipSync } from 'fflate'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { saveOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import { Registrar } from '../../../apps/office/library/office.ts'
import { RecipientCodes } from '../../../apps/office/mail/recipients.ts'
import { loadReturnSecrets, secretOf } from '../../../apps/office/register/codes/return-secret.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { isKeyOf } from '../../../core/election/return-codes/deal-key.ts'
import { computeDigits } from '../../../core/election/return-codes/digits.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import { draftBody } from '../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { MIN_SCRYPT_N } from '../../../node/keys/limits.ts'
import type { PeerLies } from '../../support/client/certified-peers.ts'
import { type ChainCommands, withChainCommands } from '../../support/client/chain-commands.ts'
import { withPage } from '../../support/client/page-server.ts'
import { WRONG_TRUSTEE } from '../../support/client/web-peers.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { codesIn } from '../../support/desk/spares.ts'
import { ANY, assertLacks, assertShows, type Expected, failure } from '../../support/doors/outcomes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import {
  aChain,
  aGenesis,
  aPreparation,
  aRoll,
  aTrustee,
  extend,
  keyOf,
  privateKeyOf,
  recordOf,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { CONTACT, rowsIn, YES_NO } from '../../support/office/check-numbers.ts'
import { BARE_TERMS } from '../../support/office/publication.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const TRUSTEES = [1, 2, 3].map((n) => aTrustee(`trustee ${n}`))
const OUTSIDER = aTrustee('trustee 4')

interface Scene extends ChainCommands {
  readonly chain: TestChain
  drafting(fields?: object): Promise<CommandRun>
  /** Drafts an election or ballot papers, and returns the id. */
  draft(fields?: object): Promise<string>
  /** Saves the output of `election show --json`, and returns its path. */
  show(id: string): Promise<string>
  generate(id: string, out: string, ...args: readonly string[]): Promise<void>
  as(registrar: 1 | 2, ...args: readonly string[]): Promise<CommandRun>
  /** Encrypts a registrar's key, and returns the options that open it. */
  locked(name: string, passphrase: string): Promise<readonly string[]>
  finishCeremony(uuid: string): void
  letters(id: string, directory: string, ...args: readonly string[]): Promise<string>
}

function withScene(use: (scene: Scene) => Promise<void>, lies: PeerLies = WRONG_TRUSTEE): Promise<void> {
  const chain = aChain(aGenesis({ trustees: TRUSTEES, registrars: 2 }))
  extend(chain, [], Date.now())
  const useCommands = async (commands: ChainCommands): Promise<void> => {
    const { run, write, path, key } = commands
    const keys = [await key('administrator 1'), await key('registrar 1'), await key('registrar 2')]
    const times = { opensAt: isoTime(Date.now() + 3_600_000), closesAt: isoTime(Date.now() + 7_200_000) }
    const usual = {
      ...BARE_TERMS,
      name: 'Bridge',
      questions: [YES_NO],
      returnCodes: true,
      spares: 2,
      trusteeThreshold: 2,
      ...times,
    }
    const drafting: Scene['drafting'] = (fields) =>
      run(
        'election',
        'draft',
        write('draft.json', JSON.stringify({ ...usual, ...fields })),
        '--key',
        keys[0]!,
        '--json',
      )
    const show: Scene['show'] = async (id) =>
      write('show.json', succeeded(await run('election', 'show', id, '--json')))
    const voters = ['--voters', write('voters.csv', 'Name,Ward\nAda,1\nBen,2\nCy,2\n')]
    await use({
      ...commands,
      chain,
      drafting,
      show,
      draft: async (fields) => JSON.parse(succeeded(await drafting(fields))).election,
      generate: async (id, out, ...args) => {
        succeeded(
          await runCommand([
            'credentials',
            'generate',
            ...voters,
            '--election',
            id,
            '--out',
            path(out),
            ...args,
          ]),
        )
      },
      as: (registrar, ...args) => run(...args, '--key', keys[registrar]!),
      locked: async (name, passphrase) => {
        const file = path(`${name} ${passphrase}.key`)
        const protection = { passphrase, scryptN: MIN_SCRYPT_N }
        await saveOfficeKey(file, privateKeyOf(name), { office: 'registrar', name }, protection)
        return ['--key', file, '--passphrase-file', write(`${passphrase}.txt`, passphrase)]
      },
      finishCeremony: (uuid) => {
        for (const step of aPreparation(chain.networkId, recordOf(chain, uuid).draft, aRoll(1)).keys)
          extend(chain, [step])
      },
      letters: async (id, directory, ...args) => {
        const out = path(`${directory}/letters${args[0] ?? ''}.html`)
        const given = ['--draft', await show(id), '--page', 'https://vote.example/', ...CONTACT, '--out', out]
        succeeded(await runCommand(['credentials', 'letters', path(directory), ...given, ...args]))
        return readFileSync(out, 'utf8')
      },
    })
  }
  return withChainCommands(chain, useCommands, undefined, lies)
}

/** The peer refuses to answer as a trustee. */
const withSilentTrustees = (use: (scene: Scene) => Promise<void>): Promise<void> => withScene(use, {})

function assertRefused({ exitCode, stdout, stderr }: CommandRun, reason: Expected): void {
  assert.notEqual(exitCode, 0, stdout)
  assertShows((stdout + stderr).replace(/\s+/g, ' '), reason)
}

describe('return codes by commands', () => {
  it('are refused in a draft that could not keep their promise, with a remedy', () =>
    withScene(async ({ drafting, draft, chain }) => {
      const answers = (count: number): readonly string[] => Array.from({ length: count }, (_, i) => `${i}`)
      const card = { name: OUTSIDER.name, publicKey: toHex(OUTSIDER.publicKey) }
      const refusals: readonly (readonly [object, Expected])[] = [
        [{ spares: 0 }, failure('draft-invalid', 'votingOnPaper')],
        [{ oneBallot: false }, failure('draft-invalid', '"oneBallot"')],
        [{ trusteeThreshold: 1 }, failure('draft-invalid', say.returnCodes.threshold)],
        [
          { trustees: ['trustee 1', card] },
          failure('draft-invalid', say.returnCodes.outside({ names: 'trustee 4' })),
        ],
        [{ questions: [YES_NO, YES_NO] }, failure('draft-invalid', say.returnCodes.equal({ text: ANY }))],
        [
          { questions: [{ ...YES_NO, answers: answers(65) }] },
          failure('draft-invalid', say.returnCodes.questions({ most: 64 })),
        ],
        [
          { questions: [{ question: 'Who?', answers: answers(3), method: 'schulze' }] },
          failure('draft-invalid', say.returnCodes.questions({ most: 64 })),
        ],
        [{ exchange: true }, failure('draft-invalid', say.returnCodes.onlyLetters)],
        [{ registrars: ['registrar 1'], printer: 'registrar 2' }, failure('draft-invalid', 'registrar 2')],
      ]
      for (const [fields, reason] of refusals) assertRefused(await drafting(fields), reason)
      const record = recordOf(chain, await draft({ spares: 0, votingOnPaper: true, printer: 'registrar 2' }))
      assert.deepEqual(provisionsOf(record), {
        oneBallot: true,
        returnCodes: true,
        paper: true,
        release: true,
      })
      assert.deepEqual(record.draft.registrars, [keyOf('registrar 2'), keyOf('registrar 1')])
    }))

  it('get no signature if an administrator has evaded these refusals', () =>
    withScene(async ({ chain, generate, show, as, path }) => {
      const opensAt = Date.now() + 3_600_000
      const draft = aDraftWith(
        { provisions: { oneBallot: true, returnCodes: true } },
        {
          questions: [{ ...YES_NO, answers: ['Yes', 'YES '] }],
          registrars: [keyOf('registrar 1')],
          registrarThreshold: 1,
          mandatoryTrustees: [],
          trustees: TRUSTEES,
          trusteeThreshold: 2,
          opensAt,
          closesAt: opensAt + 60_000,
        },
      )
      extend(chain, [signed(chain.networkId, draftBody(draft, keyOf('administrator 1')), 'administrator 1')])
      await generate(draft.uuid, 'codes', '--draft', await show(draft.uuid))
      assertRefused(
        await as(1, 'roll', 'publish', draft.uuid, path('codes/roll.json')),
        failure('return-codes-unfit', say.returnCodes.equal({ text: 'YES ' })),
      )
    }))

  it('need a roll whose secret the printer has, and keep that secret until its key is on the chain', () =>
    withSilentTrustees(async ({ peer, chain, draft, generate, show, as, run, path, finishCeremony }) => {
      const uuid = await draft()
      await generate(uuid, 'plain')
      assertRefused(
        await as(1, 'roll', 'publish', uuid, path('plain/roll.json')),
        failure('return-secret-missing', '--draft'),
      )
      await generate(uuid, 'codes', '--draft', await show(uuid), '--page', 'https://vote.example/')
      const [codes, roll, secret] = [path('codes'), path('codes/roll.json'), path('codes/return-secret.json')]
      assert.equal(statSync(secret).mode & 0o077, 0)
      assert.ok(
        !existsSync(path('codes/voters')) && !readFileSync(path('codes/credentials.csv')).includes('https'),
      )
      await assert.rejects(RecipientCodes.open(uuid, codes), { code: 'only-letters' })
      assertRefused(
        await as(2, 'roll', 'publish', uuid, roll),
        failure('not-printer', say.roll.errors.notPrinter({ name: 'registrar 1' })),
      )
      assertShows(succeeded(await as(1, 'roll', 'publish', uuid, roll)), 'psephos roll return-key')
      assertRefused(await as(1, 'roll', 'return-key', codes), failure('return-key-unsent'))
      succeeded(await as(2, 'roll', 'sign', uuid, roll))
      assertRefused(await as(1, 'roll', 'return-key', codes), failure('return-key-unsent'))
      finishCeremony(uuid)
      assertRefused(await as(2, 'roll', 'return-key', codes), failure('not-printer'))
      assertRefused(await runCommand(['credentials', 'forget', codes, '--yes']), failure('usage', codes))
      assertRefused(
        await run('credentials', 'forget', codes, '--yes'),
        failure('return-key-unsent', 'psephos roll return-key'),
      )
      const network = { genesisFile: path('genesis.json'), peers: [peer], onWarning: () => {} }
      await using printer = await Registrar.open({ ...network, keyFile: path('registrar 1.key') })
      const plan = await printer.planReturnKey(codes)
      assert.deepEqual(await plan.sign(), [{ election: uuid, name: 'Bridge', state: 'sent' }])
      const sent = await as(1, 'roll', 'return-key', codes)
      assert.ok(sent.stderr.includes(plan.text), sent.stderr)
      succeeded(sent)
      assertShows(
        sent.stderr.replace(/\s+/g, ' '),
        say.returnCodes.silent({ names: 'trustee 1, trustee 2, trustee 3', threshold: 2 }),
      )
      await withPage([], async (page) => {
        const letters = [
          'letters',
          codes,
          '--draft',
          await show(uuid),
          ...CONTACT,
          '--out',
          path('letters.html'),
        ]
        for (const tested of [
          await as(1, 'roll', 'return-key', codes, '--page', page),
          await run('credentials', ...letters, '--page', page),
        ]) {
          succeeded(tested)
          assertShows(tested.stderr.replace(/\s+/g, ' '), say.returnCodes.pageUntested({ page: ANY }))
        }
      })
      assert.ok(isKeyOf(secretOf((await loadReturnSecrets(codes))[0]!), recordOf(chain, uuid).returnKey!))
      assertRefused(await run('credentials', 'forget', codes, '--yes'), failure('codes-needed', '--spares'))
      const spares = ['--draft', await show(uuid), ...CONTACT, '--spares', '--out', path('codes/spares.html')]
      succeeded(
        await runCommand(['credentials', 'letters', codes, ...spares, '--page', 'https://vote.example/']),
      )
      succeeded(await run('credentials', 'forget', codes, '--yes'))
      assert.deepEqual(readdirSync(codes).sort(), [
        'mapping.json',
        'register.csv',
        'roll.json',
        'spare-codes.csv',
        'spares.html',
      ])
    }))

  it('have an encrypted secret if the key is encrypted, and a plain one as in earlier releases', () =>
    withScene(async ({ chain, draft, show, as, run, path, write, letters, locked, finishCeremony }) => {
      const printer = await locked('registrar 1', 'five green apples')
      const changed = await locked('registrar 1', 'seven yellow pears')
      const other = await locked('registrar 2', 'nine black cherries')
      const uuid = await draft({ registrarThreshold: 1 })
      const given = ['--voters', path('voters.csv'), '--election', uuid, '--draft', await show(uuid)]
      const generate = async (out: string, ...key: readonly string[]): Promise<string> =>
        succeeded(await runCommand(['credentials', 'generate', ...given, '--out', path(out), ...key]))
      const secretFile = (out: string): string => readFileSync(path(`${out}/return-secret.json`), 'utf8')
      const digitsIn = (html: string): readonly string[] => rowsIn(html)[0]!.map(([, digits]) => digits!)
      const expected = (out: string, secret: bigint): readonly string[] => {
        const credential = publicCredential(
          credentialSecret(uuid, codesIn(path(`${out}/credentials.csv`))[0]!),
        )
        return computeDigits(secret, {
          networkId: chain.networkId,
          uuid,
          name: 'Bridge',
          questions: [YES_NO],
          credential,
        })
      }

      assert.match(await generate('plain', '--key', path('registrar 1.key')), /NOT\s+ENCRYPTED/)
      assert.match(secretFile('plain'), /"secret":"\d+"/)
      write('plain/return-secret.json', `{"election":"${uuid}","secret":"4711"}\n`)
      assert.deepEqual(digitsIn(await letters(uuid, 'plain')), expected('plain', 4711n))

      await generate('other', ...other)
      assertRefused(
        await as(1, 'roll', 'publish', uuid, path('other/roll.json')),
        failure('return-secret-locked'),
      )

      await generate('codes', ...printer)
      const key = { privateKey: privateKeyOf('registrar 1'), publicKey: keyOf('registrar 1') }
      const secret = secretOf((await loadReturnSecrets(path('codes')))[0]!, key)
      const stored = secretFile('codes')
      assert.ok(!stored.includes(`${secret}`) && !stored.includes(secret.toString(16)))
      const out = path('codes/letters.html')
      const printing = ['--draft', path('show.json'), '--where', 'here', ...CONTACT, '--out', out]
      const print = (...key: readonly string[]): Promise<CommandRun> =>
        run('credentials', 'letters', path('codes'), ...printing, ...key)
      assertRefused(await print(), failure('passphrase-missing', '--key'))
      assertRefused(await print(...other), failure('return-secret-locked'))
      const flipped = stored.replace(/(?<="ciphertext":")./, (digit) => (digit === '0' ? '1' : '0'))
      write('codes/return-secret.json', flipped)
      assertRefused(await print(...printer), failure('credentials-invalid', 'return-secret.json'))
      write('codes/return-secret.json', stored)

      finishCeremony(uuid)
      succeeded(await run('roll', 'publish', uuid, path('codes/roll.json'), ...printer))
      assert.ok(isKeyOf(secret, recordOf(chain, uuid).returnKey!))
      succeeded(await print(...changed))
      assert.deepEqual(digitsIn(readFileSync(out, 'utf8')), expected('codes', secret))
      succeeded(await print(...changed, '--spares', '--out', path('codes/spares.html')))
      succeeded(await run('credentials', 'forget', path('codes'), '--yes'))
      assert.ok(!readdirSync(path('codes')).includes('return-secret.json'))
    }))

  it('are not printed from a file in which the answers are swapped', () =>
    withScene(async ({ draft, generate, show, run, path, write }) => {
      const uuid = await draft()
      await generate(uuid, 'codes', '--draft', await show(uuid))
      const shown = JSON.parse(readFileSync(path('show.json'), 'utf8'))
      const letters = (): Promise<CommandRun> => {
        const given = ['--draft', write('show.json', JSON.stringify(shown)), '--where', 'here', ...CONTACT]
        return run('credentials', 'letters', path('codes'), ...given, '--out', path('letters.html'))
      }
      shown.sheets.papers[0].questions[0].answers.reverse()
      assertRefused(await letters(), failure('election-invalid'))
      shown.sheets.papers[0].questions[0].answers.reverse()
      succeeded(await letters())
    }))

  it('are not printed without one of the ballot papers, or from codes that were made twice', () =>
    withScene(async ({ draft, generate, show, as, run, path, write }) => {
      const papers = ['Mayor', 'Council'].map((name) => ({ name, questions: [YES_NO] }))
      const id = await draft({ questions: undefined, papers, registrarThreshold: 1 })
      const shown = JSON.parse(readFileSync(await show(id), 'utf8'))
      for (const out of ['codes', 'again']) await generate(id, out, '--draft', path('show.json'))
      succeeded(await as(1, 'roll', 'publish', id, path('codes/registers.zip')))
      const letters = (directory: string, file: object): Promise<CommandRun> => {
        const given = ['--draft', write('show.json', JSON.stringify(file)), '--where', 'here', ...CONTACT]
        return run('credentials', 'letters', path(directory), ...given, '--out', path('letters.html'))
      }
      assertRefused(await letters('again', shown), failure('roll-differs'))
      const sheets = { ...shown.sheets, papers: shown.sheets.papers.slice(1) }
      assertRefused(await letters('codes', { ...shown, sheets }), failure('election-invalid'))
      rmSync(path(`codes/${memberUuid(id, 1)}/return-secret.json`))
      assertRefused(await letters('codes', shown), failure('return-secret-missing'))
    }))

  it('give all voters of a corrected copy new codes, also if the copy has no return codes', () =>
    withScene(async ({ draft, generate, show, as, run, path, letters, locked }) => {
      const uuid = await draft({ registrarThreshold: 1 })
      await generate(uuid, 'codes', '--draft', await show(uuid))
      succeeded(await as(1, 'roll', 'publish', uuid, path('codes/roll.json')))
      succeeded(await as(1, 'change', 'cancel', uuid, '--reason', 'Typo', '--yes'))
      succeeded(await run('election', 'copy', uuid, '--out', path('copy.json')))
      const file = JSON.parse(readFileSync(path('copy.json'), 'utf8'))
      const codesOf = (out: string): readonly string[] =>
        ['credentials', 'spare-codes'].flatMap((name) => codesIn(path(`${out}/${name}.csv`)))
      const key = await locked('registrar 1', 'five green apples')
      for (const [out, fields] of [
        ['with', file],
        ['without', { ...file, returnCodes: false }],
      ] as const) {
        const copy = await draft({ returnCodes: undefined, ...fields })
        const given = ['--voters', path('voters.csv'), '--election', copy, '--out', path(out)]
        const said = succeeded(await run('credentials', 'copy', path('codes'), ...given, ...key))
        assert.equal(/is\s+encrypted/.test(said), out === 'with')
        assert.equal(new Set([...codesOf('codes'), ...codesOf(out)]).size, 10)
        assert.equal(
          /replaces earlier letters only for the ballot papers named/.test(await letters(copy, out, ...key)),
          out === 'with',
        )
      }
    }))

  it("cover each of a voter's ballot papers, and all papers on a spare letter", () =>
    withScene(async ({ chain, draft, generate, show, as, path, letters, finishCeremony }) => {
      const papers = [
        { name: 'Mayor', questions: [YES_NO] },
        { name: 'North', for: { Ward: 1 }, questions: [YES_NO] },
      ]
      const id = await draft({ questions: undefined, papers, registrarThreshold: 1 })
      const uuids = papers.map((_, i) => memberUuid(id, i))
      await generate(id, 'codes', '--draft', await show(id))
      const zip = path('codes/registers.zip')
      for (const name of Object.keys(unzipSync(readFileSync(zip))))
        assert.match(name, /(roll\.json|register\.csv)$/)
      for (const uuid of uuids) finishCeremony(uuid)
      assertLacks(succeeded(await as(1, 'roll', 'publish', id, zip)), 'return-key')
      const secrets = await loadReturnSecrets(path('codes'))
      const [code] = codesIn(path('codes/credentials.csv'))
      const expected = uuids.flatMap((uuid, i) => {
        const secret = secretOf(secrets.find(({ election }) => election === uuid)!)
        assert.ok(isKeyOf(secret, recordOf(chain, uuid).returnKey!), 'signing has sent the key')
        const credential = publicCredential(credentialSecret(uuid, code!))
        return computeDigits(secret, { networkId: chain.networkId, uuid, ...papers[i]!, credential })
      })
      const [ada, ben] = rowsIn(await letters(id, 'codes'))
      assert.deepEqual([ada!.map(([, digits]) => digits), ben!.length], [expected, 2])
      const spares = await letters(id, 'codes', '--spares')
      assert.deepEqual([rowsIn(spares)[0]!.length, spares.match(/class="box"/g)?.length], [4, 4])
      const replaced = await as(
        1,
        'change',
        'replace',
        id,
        'Ada',
        '--register',
        zip,
        '--reason',
        'Lost',
        '--yes',
      )
      assertShows(succeeded(replaced) + replaced.stderr, say.returnCodes.handOut)
    }))
})
