/** A voter who voted on paper before a correction counts once, at every door, and also behind an exchange. */

import { strict as assert } from 'node:assert'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Plan } from '../../../apps/office/library/api.ts'
import { enrolmentLine } from '../../../apps/office/register/codes/enrolments-file.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { present } from '../../../core/base/present.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { groupOf } from '../../../core/election/exchange/exchange.ts'
import type { Provisions } from '../../../core/election/rules/provisions.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import { createEnrolment } from '../../../core/election/voters/enrolment.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { countFullySignedStrikes, provisionsOf } from '../../../core/ledger/record/course.ts'
import { undecidedStrikes } from '../../../core/ledger/tickets/tickets.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { type PapersScene, succeeded, withPapers } from '../../support/desk/ballot-papers.ts'
import { PASSPHRASE as passphrase } from '../../support/desk/desk.ts'
import { codesIn, LIST, type SparesScene, withSpares } from '../../support/desk/spares.ts'
import { assertFails, assertLacks, assertShows, withCode } from '../../support/doors/outcomes.ts'
import { withFrontEnds } from '../../support/doors/scene.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import { agreeOn, CANCEL } from '../../support/ledger/endings.ts'
import { castInExchange, decryptExchange, groupedExchanges } from '../../support/ledger/exchanges.ts'
import {
  aBallot,
  aDraft,
  aPreparation,
  aRoll,
  aStrike,
  beleniosOf,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  secretOf,
  seededRandom,
} from '../../support/ledger/ledger-builders.ts'
import { ELECTION as COPY, openTickets, TWO_OF_THREE } from '../../support/ledger/ticket-builders.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const PEOPLE = ['Ada', 'Ben', 'Cy', 'Di', 'Eve', 'Fay', 'Gus', 'Hal']
const ORIGINAL = '22222222222222'
const REGISTRARS = ['registrar 1', 'registrar 2']

/** Returns the number of the test voter whose secret is a person's credential. That of the ticket is 100 less. */
function numberOf(uuid: string, name: string): number {
  return PEOPLE.indexOf(name) + (uuid === COPY ? 300 : 100)
}

/** An election whose two exchanges have ended. Its roll is not signed. */
interface Exchanged {
  readonly draft: ElectionDraft
  readonly roll: string
  /** The registers of tickets, in the folders that `enrolment roll` makes. */
  readonly registers: readonly string[]
}

async function exchange(
  scene: PapersScene,
  uuid: string,
  people: readonly string[],
  provisions?: Provisions,
): Promise<Exchanged> {
  const { chain, folder } = scene
  const { time } = chain.state.head
  const opensAt = time + (uuid === COPY ? 180_000 : 20_000)
  const fields = {
    ...TWO_OF_THREE,
    uuid,
    registrars: REGISTRARS.map(keyOf),
    opensAt,
    closesAt: opensAt + 50_000,
  }
  const draft =
    uuid === COPY ? aDraftWith(present({ corrects: ORIGINAL, provisions }), fields) : aDraft(fields)
  const first = { opensAt: time + 3000, closesAt: time + 6000 }
  const sizes = [{ weight: 1n, groups: 2 }]
  const exchanges = groupedExchanges(draft, { sizes, first })
  for (const one of [...exchanges, draft]) {
    const prepared = aPreparation(chain.networkId, one, aRoll(1))
    for (const transactions of [[prepared.draft], prepared.keys]) extend(chain, transactions)
  }

  const voters = people.map((name) => {
    const number = numberOf(uuid, name)
    return { name, ticket: secretOf(number - 100), credential: secretOf(number) }
  })
  const groups = exchanges.map((_, i) =>
    voters.filter(({ ticket }) => groupOf(publicCredential(ticket), 2) === i),
  )
  for (const [i, one] of exchanges.entries()) {
    const roll = groups[i]!.map(({ ticket }) => ({ credential: publicCredential(ticket), weight: 1n }))
    const { chunks, signatures } = aPreparation(chain.networkId, one, roll)
    extend(chain, [...chunks, ...signatures])
  }
  extend(chain, [], first.opensAt)
  for (const [i, one] of exchanges.entries()) castInExchange(chain, one, groups[i]!)
  extend(chain, [], first.closesAt)
  for (const one of exchanges) decryptExchange(chain, one)

  const registers = exchanges.map((one, i) => {
    const lines = groups[i]!.map(
      ({ name, ticket }) => `${name},${toHex(publicCredential(ticket))},${name}@x.example`,
    )
    const path = join(dirname(folder), uuid, one.uuid, 'register.csv')
    const hash = toHex(recordOf(chain, one.uuid).roll!.hash)
    for (const file of [path, join(folder, 'elections', uuid, `register-${hash}.csv`)]) {
      mkdirSync(dirname(file), { recursive: true })
      writeFileSync(file, ['name,credential,email', ...lines].join('\n'))
    }
    return path
  })
  const out = join(dirname(folder), uuid, 'roll')
  succeeded(await scene.as('', 'roll', 'exchange', uuid, '--out', out))
  return { draft, registers, roll: join(out, 'roll.json') }
}

async function strikeOff(
  scene: PapersScene,
  { draft, registers }: Exchanged,
  name: string,
  signers: readonly string[] = REGISTRARS,
): Promise<void> {
  const list = await scene.save('paper.csv', `name,email\n${name},${name}@x.example\n`)
  for (const registrar of signers)
    succeeded(
      await scene.as(registrar, 'roll', 'strike', draft.uuid, list, '--register', ...registers, '--yes'),
    )
}

interface CorrectedScene extends PapersScene {
  readonly original: Exchanged
  readonly copy: Exchanged
  /** The options that name a register of each election. */
  readonly files: readonly string[]
  /** Signs the copy's roll by command. */
  sign(registrar: 1 | 2, ...options: readonly string[]): ReturnType<PapersScene['as']>
}

interface Story {
  readonly before?: readonly string[]
  readonly after?: readonly string[]
  /** Whether Ada shows a code from her phone instead of her name. */
  readonly showsCode?: boolean
  /** The registrars who sign her strike before the cancellation. */
  readonly signers?: readonly string[]
  /** Whether the copy waits for its release, as it does if a front end drafts it. */
  readonly waits?: boolean
}

/** Ada votes on paper. Then the election is cancelled, and people enrol for its copy. No draft announces paper. */
function afterCorrection(
  use: (scene: CorrectedScene) => Promise<void>,
  { before = PEOPLE, after = PEOPLE, showsCode, signers, waits }: Story = {},
): Promise<void> {
  return withPapers(async (scene) => {
    const { as, chain } = scene
    const original = await exchange(scene, ORIGINAL, before)
    succeeded(await as('registrar 1', 'roll', 'publish', ORIGINAL, original.roll))
    succeeded(await as('registrar 2', 'roll', 'sign', ORIGINAL, original.roll))
    extend(chain, [], original.draft.opensAt)
    if (!showsCode) await strikeOff(scene, original, 'Ada', signers)
    else
      for (const name of REGISTRARS)
        extend(chain, [aStrike(chain, ORIGINAL, name, [numberOf(ORIGINAL, 'Ada')])])
    agreeOn(chain, ORIGINAL, CANCEL)

    const copy = await exchange(scene, COPY, after, waits ? { release: true } : undefined)
    await use({
      ...scene,
      original,
      copy,
      files: ['--register', copy.registers[0]!, '--old-register', original.registers[0]!],
      sign: (registrar, ...options) =>
        as(
          `registrar ${registrar}`,
          'roll',
          registrar === 1 ? 'publish' : 'sign',
          COPY,
          copy.roll,
          ...options,
        ),
    })
  })
}

/** Ben votes on paper in the copy, and these people online. Returns the number of online ballots that count. */
async function countOnline(scene: CorrectedScene, ...names: readonly string[]): Promise<number> {
  const { chain, copy } = scene
  extend(chain, [], copy.draft.opensAt)
  extend(
    chain,
    names.map((name) => cast(aBallot(beleniosOf(chain, COPY), numberOf(COPY, name)))),
  )
  await strikeOff(scene, copy, 'Ben')
  closeElection(chain, COPY)
  openTickets(chain)
  return recordOf(chain, COPY).voted
}

/** Answers `count` as both registrars. The first one signs the strikes once the copy has its roll. */
async function carry({ sign, as, files }: CorrectedScene, ...more: readonly string[]): Promise<void> {
  for (const one of [1, 2] as const) succeeded(await sign(one, '--earlier-paper', 'count', ...files, ...more))
  succeeded(await as('registrar 1', 'roll', 'carry', COPY, ...files, ...more, '--yes'))
}

/** Asserts that no general yes releases a copy's count, by command or by program. `code` names the reason. */
async function assertBarred(
  scene: Parameters<typeof withFrontEnds>[0] & Pick<PapersScene, 'as'>,
  copy: string,
  code = 'copy-unchecked',
): Promise<void> {
  const { stderr } = await scene.as('registrar 2', 'election', 'release', copy, '--yes')
  assertFails(stderr, 'change-invalid', 'roll carry')
  await withFrontEnds(scene, async ({ registrar }) => {
    const plan = await registrar.planRelease(copy)
    const accept = plan.problems.map((problem) => problem.code)
    assert.ok(accept.includes(code), accept.join())
    await assert.rejects(plan.sign({ accept }), withCode('change-invalid', 'planCarry'))
  })
}

/** Both registrars release a copy's count. */
async function release(
  { as, chain }: Pick<PapersScene, 'as' | 'chain'>,
  copy: string,
  ...options: readonly string[]
): Promise<void> {
  for (const name of REGISTRARS) succeeded(await as(name, 'election', 'release', copy, ...options, '--yes'))
  assert.ok(recordOf(chain, copy).ending?.release)
}

/** Closes the copy of an election with an exchange, after Cy has voted online. */
function closeCopy({ chain, copy }: CorrectedScene): void {
  extend(chain, [], copy.draft.opensAt)
  extend(chain, [cast(aBallot(beleniosOf(chain, COPY), numberOf(COPY, 'Cy')))])
  closeElection(chain, COPY)
}

describe('a paper voter of an election with an exchange', () => {
  it('counts once in its copy, also after slips of the clerk', () =>
    afterCorrection(async (scene) => {
      const { sign, files, copy, original } = scene
      const refusal = async (...options: string[]) => (await sign(1, ...options)).stderr
      const counting = ['--earlier-paper', 'count']
      assertFails(await refusal(), 'usage', '--earlier-paper')
      assertFails(await refusal(...counting), 'usage', '--old-register')
      const swapped = ['--register', original.registers[0]!, '--old-register', copy.registers[0]!]
      assertFails(await refusal(...counting, ...swapped), 'register-unfit')

      // The second group's register is elsewhere, and one line of it is lost.
      const whole = readFileSync(copy.registers[1]!, 'utf8')
      writeFileSync(copy.registers[1]!, whole.replace(/\n.*$/, ''))
      assertFails(await refusal(...counting, ...files), 'register-unfit', '--other-registers')
      await carry(scene, '--other-registers', await scene.save('other.csv', whole))
      writeFileSync(copy.registers[1]!, whole)
      assert.equal(await countOnline(scene, 'Ada', 'Cy', 'Di', 'Eve'), 3)
    }))

  it('counts once if the desk signs, which has never ticked her off', () =>
    afterCorrection(async (scene) => {
      const { as, copy, files, chain } = scene
      succeeded(
        await as('registrar 2', 'roll', 'publish', COPY, copy.roll, '--earlier-paper', 'count', ...files),
      )
      const browser = await scene.restart()
      assertShows((await browser.open(`exchanged?election=${COPY}`)).text, 'name="carry"')
      await browser.send('exchanged', { election: COPY, carry: 'yes', passphrase })
      assert.equal(undecidedStrikes(recordOf(chain, COPY)), 1)
      succeeded(await as('registrar 2', 'roll', 'carry', COPY, ...files, '--yes'))
      assert.equal(await countOnline(scene, 'Ada', 'Cy', 'Di', 'Eve'), 3)
    }))

  it('counts once if she enrols only for the copy', () =>
    afterCorrection(
      async (scene) => {
        const { stderr } = await scene.sign(1, '--earlier-paper', 'count', ...scene.files)
        assertFails(stderr, 'usage', 'Hal', '--paper-list')
        await carry(scene, '--paper-list', await scene.save('all.csv', 'name\nAda\nHal\n'))
        assert.equal(await countOnline(scene, 'Ada', 'Hal', 'Cy', 'Di', 'Eve'), 3)
      },
      { before: PEOPLE.slice(0, -1) },
    ))

  it('counts once if the cancellation has cut off her strike', () =>
    afterCorrection(
      async (scene) => {
        const { stderr } = await scene.sign(1, '--earlier-paper', 'count', ...scene.files)
        assertFails(stderr, 'usage', '--paper-list')
        await carry(scene, '--paper-list', await scene.save('all.csv', 'name\nAda\n'))
        assert.equal(await countOnline(scene, 'Ada', 'Cy', 'Di', 'Eve'), 3)
      },
      { signers: ['registrar 1'] },
    ))

  it('needs a list of names if she showed a code', () =>
    afterCorrection(
      async (scene) => {
        for (const list of [[], ['--paper-list', 'none']]) {
          const { stderr } = await scene.sign(1, '--earlier-paper', 'count', ...scene.files, ...list)
          assertFails(stderr, 'usage', '--earlier-paper void', '--paper-list')
        }
        await carry(scene, '--paper-list', await scene.save('all.csv', 'name\nAda\n'))
        assert.equal(await countOnline(scene, 'Ada', 'Cy', 'Di', 'Eve'), 3)
      },
      { showsCode: true },
    ))

  it('votes again if her paper ballot is void', () =>
    afterCorrection(async (scene) => {
      for (const one of [1, 2] as const) succeeded(await scene.sign(one, '--earlier-paper', 'void'))
      assert.equal(await countOnline(scene, 'Ada', 'Cy', 'Di', 'Eve'), 4)
    }))

  it('does not hold up the release if she stays away from the copy', () =>
    afterCorrection(
      async (scene) => {
        await carry(scene)
        closeCopy(scene)
        await withFrontEnds(scene, async ({ registrar }) => {
          assert.deepEqual((await registrar.planRelease(COPY)).problems, [])
          rmSync(join(dirname(scene.folder), 'registrar 2.key.carried'))
          const codes = (await registrar.planRelease(COPY)).problems.map(({ code }) => code)
          assert.deepEqual(codes, ['strikes-unfinished', 'copy-unchecked'])
        })
      },
      { after: PEOPLE.slice(1) },
    ))

  it('is not hidden by a newcomer on the list of names, if she showed a code', () =>
    afterCorrection(
      async (scene) => {
        const { as, files, save } = scene
        await carry(scene, '--paper-list', await save('some.csv', 'name\nHal\n'))
        closeCopy(scene)
        await assertBarred(scene, COPY)
        const list = ['--paper-list', await save('all.csv', 'name\nAda\nHal\n')]
        for (const name of REGISTRARS)
          succeeded(await as(name, 'roll', 'carry', COPY, ...files, ...list, '--yes'))
        await release(scene, COPY)
        assert.equal(countFullySignedStrikes(recordOf(scene.chain, COPY)), 2)
      },
      { before: PEOPLE.slice(0, -1), showsCode: true, waits: true },
    ))

  it("holds up the desk's release if she showed a code, until the clerk has compared the names", () =>
    afterCorrection(
      async (scene) => {
        const { as, copy, files, chain } = scene
        const list = ['--paper-list', await scene.save('all.csv', 'name\nAda\n')]
        succeeded(
          await as(
            'registrar 2',
            'roll',
            'publish',
            COPY,
            copy.roll,
            '--earlier-paper',
            'count',
            ...files,
            ...list,
          ),
        )
        const browser = await scene.restart()
        await browser.send('exchanged', { election: COPY, carry: 'yes', passphrase })
        closeCopy(scene)
        await assertBarred(scene, COPY, 'strikes-uncarried')

        const { text } = await (await scene.restart()).open(`release?election=${COPY}`)
        assertShows(text, 'name="earlierPaper" value="struck"')
        assertLacks(text, 'name="despite"', 'name="passphrase"')
        await strikeOff(scene, copy, 'Ada')
        await (await scene.restart()).send('release', { election: COPY, earlierPaper: 'struck', passphrase })
        succeeded(await as('registrar 2', 'election', 'release', COPY, '--yes'))
        assert.ok(recordOf(chain, COPY).ending?.release)
      },
      { showsCode: true, waits: true },
    ))

  it('is checked at the release by a registrar who signed the roll without registers', () =>
    afterCorrection(
      async (scene) => {
        succeeded(await scene.sign(1, '--earlier-paper', 'count', ...scene.files))
        succeeded(await scene.sign(2, '--earlier-paper', 'count'))
        closeCopy(scene)
        await assertBarred(scene, COPY)
        await strikeOff(scene, scene.copy, 'Ada')
        await withFrontEnds(scene, async ({ registrar }) => {
          await (await registrar.planRelease(COPY, { earlierPaper: 'struck' })).sign()
        })
        succeeded(await scene.as('registrar 1', 'election', 'release', COPY, '--yes'))
        assert.ok(recordOf(scene.chain, COPY).ending?.release)
      },
      { waits: true },
    ))
})

describe('a roll that comes from an exchange', () => {
  it('is signed by a program', () =>
    withPapers(async (scene) => {
      const { roll } = await exchange(scene, ORIGINAL, PEOPLE)
      succeeded(await scene.as('registrar 1', 'roll', 'publish', ORIGINAL, roll))
      await withFrontEnds(scene, async ({ registrar }) => {
        const voters = PEOPLE.map((name) => ({ name }))
        const plan = await registrar.planRollSignature(ORIGINAL, { roll }, voters)
        await plan.sign({ accept: plan.problems.map(({ code }) => code) })
      })
      assert.equal(recordOf(scene.chain, ORIGINAL).roll?.voters, PEOPLE.length)
    }))
})

/** Both registrars strike a voter off, with the register in a folder. */
async function strikeIn(scene: SparesScene, id: string, folder: string, name: string): Promise<void> {
  const files = [
    await scene.save('paper.csv', `${name}\n`),
    '--register',
    scene.path(`${folder}/register.csv`),
  ]
  for (const registrar of REGISTRARS)
    succeeded(await scene.as(registrar, 'roll', 'strike', id, ...files, '--yes'))
}

/** Ada votes on paper, and the election is corrected. Returns the copy, which has its key. */
async function correctLetters(scene: SparesScene): Promise<string> {
  const { path, chain } = scene
  await scene.publish('registrar 1')
  await scene.save('register.csv', readFileSync(path('codes/register.csv')))
  succeeded(await scene.cosign(path('codes/roll.json')))
  scene.open()
  await strikeIn(scene, scene.uuid, 'codes', 'Ada')
  const copy = await scene.correct({ opensAt: isoTime(Date.now() + 250_000) })
  extend(chain, aPreparation(chain.networkId, recordOf(chain, copy).draft, aRoll(1)).keys)
  return copy
}

/** Both registrars make a copy's roll from a list, and say that the paper ballots count. Returns the registers. */
async function signLetters(
  scene: SparesScene,
  copy: string,
  from: string,
  to: string,
  list: string,
): Promise<readonly string[]> {
  const { as, path } = scene
  const voters = ['--voters', await scene.save(`${to}.csv`, list)]
  succeeded(await as('', 'credentials', 'copy', path(from), '--election', copy, ...voters, '--out', path(to)))
  const files = ['--register', path(`${to}/register.csv`), '--old-register', path(`${from}/register.csv`)]
  const signing = [copy, path(`${to}/roll.json`), ...voters, ...files, '--earlier-paper', 'count']
  succeeded(await as('registrar 1', 'roll', 'publish', ...signing))
  succeeded(await as('registrar 2', 'roll', 'sign', ...signing))
  return files
}

/** The first voter of a folder's codes votes online, and the copy closes. */
function voteAndClose({ chain, path }: SparesScene, copy: string, folder: string): void {
  extend(chain, [], recordOf(chain, copy).draft.opensAt)
  const secret = credentialSecret(copy, codesIn(path(`${folder}/credentials.csv`))[0]!)
  extend(chain, [cast(unwrap(createBallot(beleniosOf(chain, copy), secret, [[1, 0]], seededRandom(copy))))])
  closeElection(chain, copy)
}

describe('a paper voter of an election with letters', () => {
  const ACCEPTING = ['--accept-disclosure', '--reason', 'Few ballots']
  const WITHOUT_ADA = LIST.replace('Ada,11,1\n', '')

  it('stops the release if the copy has forgotten her, and she gets a spare code', () =>
    withSpares(
      async (scene) => {
        const { as, chain } = scene
        const copy = await correctLetters(scene)
        const files = await signLetters(scene, copy, 'codes', 'copy', WITHOUT_ADA)
        const adding = [
          'change',
          'add',
          copy,
          'Ada',
          '--number',
          '11',
          ...files.slice(0, 2),
          '--reason',
          'Forgotten',
        ]
        for (const name of REGISTRARS) succeeded(await as(name, ...adding, '--yes'))
        voteAndClose(scene, copy, 'copy')
        await assertBarred(scene, copy)
        for (const name of REGISTRARS) succeeded(await as(name, 'roll', 'carry', copy, ...files, '--yes'))
        assert.equal(recordOf(chain, copy).paper?.struck, 1)
        await release(scene, copy, ...ACCEPTING)
      },
      {},
      { protocolVersion: 6 },
    ))

  it('stops the release if the copy has forgotten her, and the next copy has her again', () =>
    withSpares(async (scene) => {
      const { as, chain, path } = scene
      const first = await correctLetters(scene)
      await signLetters(scene, first, 'codes', 'first', WITHOUT_ADA)
      await strikeIn(scene, first, 'first', 'Ben')
      const copy = await scene.correct({ opensAt: isoTime(Date.now() + 260_000) }, first)
      extend(chain, aPreparation(chain.networkId, recordOf(chain, copy).draft, aRoll(1)).keys)
      await signLetters(scene, copy, 'first', 'copy', LIST)
      voteAndClose(scene, copy, 'copy')

      // Each original needs its own comparison.
      for (const [folder, code] of [
        ['first', 'strikes-uncarried'],
        ['codes', 'copy-unchecked'],
      ] as const) {
        await assertBarred(scene, copy, code)
        const files = [
          '--register',
          path('copy/register.csv'),
          '--old-register',
          path(`${folder}/register.csv`),
        ]
        for (const name of REGISTRARS) succeeded(await as(name, 'roll', 'carry', copy, ...files, '--yes'))
      }
      assert.equal(recordOf(chain, copy).paper?.struck, 2)
      await release(scene, copy, ...ACCEPTING)
    }))

  it('stops the release if release 0.10 has noted no voter, until the registrars call her ballot void', () =>
    withSpares(async (scene) => {
      const copy = await correctLetters(scene)
      await signLetters(scene, copy, 'codes', 'copy', LIST)
      for (const name of REGISTRARS) writeFileSync(scene.path(`${name}.key.carried`), `${copy}\n`)
      voteAndClose(scene, copy, 'copy')
      await assertBarred(scene, copy)
      await release(scene, copy, '--earlier-paper', 'void', ...ACCEPTING)
    }))

  it("is struck off if the copy's register has a file for each voter", () =>
    withSpares(
      async (scene) => {
        const { as, path, chain } = scene
        const copy = await correctLetters(scene)
        const voters = ['Ben', 'Ada', 'Cy', 'Dora', 'Fay']
        const entries = voters.map((name) => path(`${name}.csv`))
        for (const [i, name] of voters.entries()) {
          const random = seededRandom(name)
          writeFileSync(
            entries[i]!,
            enrolmentLine(createEnrolment(copy, name, createCredential(random), random)),
          )
        }
        const list = ['--voters', path('list.csv')]
        succeeded(
          await runCommand([
            'credentials',
            'collect',
            ...entries,
            ...list,
            '--election',
            copy,
            '--out',
            path('copy'),
          ]),
        )
        const old = ['--old-register', path('codes/register.csv')]
        const signing = [
          copy,
          path('copy/roll.json'),
          ...list,
          ...old,
          '--register',
          ...entries,
          '--earlier-paper',
          'count',
        ]
        succeeded(await as('registrar 1', 'roll', 'publish', ...signing))
        succeeded(await as('registrar 2', 'roll', 'sign', ...signing))
        assert.equal(undecidedStrikes(recordOf(chain, copy)), 1)

        const files = ['--register', entries[0]!, ...old, '--other-registers', ...entries.slice(1)]
        succeeded(await as('registrar 1', 'roll', 'carry', copy, ...files, '--yes'))
        assert.equal(recordOf(chain, copy).paper?.struck, 1)
      },
      { spares: 0 },
    ))

  it("counts once if programs sign the copy's roll", () =>
    withSpares(async (scene) => {
      const { path, chain } = scene
      const copy = await correctLetters(scene)
      assert.equal(provisionsOf(recordOf(chain, copy)).release, true)

      const voters = LIST.trim()
        .split('\n')
        .slice(1)
        .map((line) => line.split(','))
        .map(([name = '', id = '', weight]) => ({ name, id, weight: Number(weight) }))
      const agree = (plan: Plan<unknown>) => plan.sign({ accept: plan.problems.map(({ code }) => code) })
      const counting = { earlierPaper: 'count' } as const
      await withFrontEnds(
        scene,
        async ({ registrar: first, warnings }) => {
          const { files } = await first.copyCodes(copy, { voters, from: path('codes'), out: path('copy') })
          await assert.rejects(first.planRoll(copy, files, voters), withCode('usage', 'earlierPaper'))
          await agree(await first.planRoll(copy, files, voters, counting))
          assertShows(warnings.join(), 'planCarry')
          await withFrontEnds(scene, async ({ registrar }) => {
            const plan = await registrar.planRollSignature(copy, files, voters, counting)
            assertShows(plan.text, 'Ada (11)')
            await agree(plan)
          })
          assert.equal(undecidedStrikes(recordOf(chain, copy)), 1)
          await agree(
            await first.planCarry(copy, { register: files.register!, oldRegister: files.oldRegister! }),
          )
        },
        'registrar 1',
      )

      await strikeIn(scene, copy, 'copy', 'Ben')
      extend(chain, [], recordOf(chain, copy).draft.opensAt)
      const [ada = '', , cy = ''] = codesIn(path('copy/credentials.csv'))
      for (const code of [ada, cy]) {
        const secret = credentialSecret(copy, code)
        const ballot = cast(
          unwrap(createBallot(beleniosOf(chain, copy), secret, [[1, 0]], seededRandom(code))),
        )
        if (checkTransaction(chain.state, ballot, chain.state.head.time).ok) extend(chain, [ballot])
      }
      assert.equal(recordOf(chain, copy).voted, 1)
    }))
})
