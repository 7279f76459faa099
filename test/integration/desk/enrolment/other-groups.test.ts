/** How the desk signs the rolls of several groups. The clerk is the first registrar of three. */

import { strict as assert } from 'node:assert'
import { generateKeyPairSync } from 'node:crypto'
import { SignJWT } from 'jose'
import { indexExchanges } from '../../../../apps/enrolment/entries/terms.ts'
import { fromHex } from '../../../../core/base/bytes.ts'
import { exchangeIn, groupOf } from '../../../../core/election/exchange/exchange.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { type EnrolmentClerk, withEnrolmentClerk } from '../../../support/desk/enrolment-clerk.ts'
import { sharedScene } from '../../../support/desk/shared-scene.ts'
import { assertShows, fieldNamed, including } from '../../../support/desk/shows.ts'
import { texts } from '../../../support/desk/texts.ts'
import { CLOSES_AT, signedFile } from '../../../support/enrolment/evidence-files.ts'
import { anExchangedEntry } from '../../../support/enrolment/log-in-entries.ts'
import { extend, recordOf } from '../../../support/ledger/ledger-builders.ts'
import { signRollAs } from '../../../support/ledger/offices.ts'
import { rollChunksBy } from '../../../support/ledger/roll-builders.ts'

const EQUAL_LIST = 'Name;E-mail\nada;ada@x.example\nben;ben@x.example\nmal;mal@x.example\n'
const LIST =
  'Name;Email;Votes\nAda;ada@x.example;1\nBen;ben@x.example;1\nCy;cy@x.example;5\nHal;hal@x.example;5\n'

/** Makes entries and files of enrolment servers. */
function desksOf(network: string, election: string, exchanges: readonly string[]) {
  const provider = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const providerKeys = [{ ...provider.publicKey.export({ format: 'jwk' }), alg: 'ES256' }]
  const terms = {
    network,
    election,
    opensAt: CLOSES_AT - 3_600_000,
    closesAt: CLOSES_AT,
    issuer: 'https://login.example/',
    audiences: ['a', 'b', 'c'],
    acr: [],
    person: { email: 'email' },
    exchanges,
  }
  const keys = () => anExchangedEntry({ network, election }, [...indexExchanges({ exchanges }).values()])
  const keysIn = (group: number): ReturnType<typeof keys> => {
    const own = [...indexExchanges({ exchanges }).values()].filter((one) => one.group === group)
    for (;;) {
      const open = anExchangedEntry({ network, election }, own)
      const { tickets } = open.with('')
      if (tickets.every(({ credential }) => groupOf(fromHex(credential)!, 2) === group)) return open
    }
  }
  const entry = async (name: string, secondsLeft = 900, aud = 'a', open = keys()) => {
    const at = CLOSES_AT / 1000 - secondsLeft
    const claims = { iss: terms.issuer, aud, email: `${name}@x.example`, auth_time: at, iat: at }
    const token = await new SignJWT({ ...claims, email_verified: true, nonce: open.nonce })
      .setProtectedHeader({ alg: 'ES256' })
      .sign(provider.privateKey)
    return { at, entry: open.with(token) }
  }
  const file = (
    number: number,
    entries: readonly unknown[],
    exportedAt = CLOSES_AT + 3_600_000,
    closesAt = CLOSES_AT,
  ): Buffer => {
    const registrar = `registrar ${number}`
    const kind = 'psephos enrolment evidence'
    const time = exportedAt === 0 ? {} : { exportedAt }
    const head = {
      kind,
      version: 1,
      terms: { ...terms, closesAt },
      electionName: 'E',
      registrar,
      ...time,
      providerKeys,
    }
    return signedFile(
      number,
      head,
      entries.map((line) => JSON.stringify(line)),
    )
  }
  return { keys, keysIn, entry, file }
}

interface Clerk extends EnrolmentClerk, ReturnType<typeof desksOf> {
  /** The other registrars sign the roll of this weight that follows from these files. */
  accept(weight: number, files: readonly Buffer[]): Promise<void>
  /**
   * Registrar 3 signs the clerk's roll of this weight, if there is one. Returns the number of accepted
   * voters.
   */
  coSign(weight: number): number | undefined
  /** Uses up the clerk's replacements of the roll of this weight, so that the ledger refuses the next one. */
  exhaust(weight: number): void
  /** For each exchange with a published roll, whether it is in reserve. */
  published(): readonly boolean[]
}

/**
 * The voters of the equal list are split into two groups. The clerk's functions
 * then take the number of a group in place of a weight.
 */
function withClerkOf(list: string, use: (clerk: Clerk) => Promise<void>): Promise<void> {
  return withEnrolmentClerk(
    { access: 'hidden', list, ...(list !== LIST && { groups: 2 }) },
    async (clerk) => {
      const { chain, place, drafts, exchanges } = clerk
      const record = (id: string): ElectionRecord => recordOf(chain, id)
      const idOf = (weight: number): string =>
        drafts.find(({ questions }) => {
          const stated = exchangeIn(questions)!
          return !stated.isReserve && (list === LIST ? Number(stated.weight) : stated.group) === weight
        })!.uuid
      return use({
        ...clerk,
        ...desksOf(place.network, place.election, exchanges),
        accept: (weight, files) => clerk.signElsewhere(idOf(weight), files, 'registrar 2', 'registrar 3'),
        coSign: (weight) => {
          const uuid = idOf(weight)
          for (const { hash } of record(uuid).rolls.filter(({ signers }) => signers.length > 0))
            signRollAs(chain, uuid, hash, 'registrar 3')
          return record(uuid).roll?.voters
        },
        exhaust: (weight) => {
          for (let voters = 1; voters <= 9; voters++)
            extend(chain, rollChunksBy(chain, idOf(weight), 'registrar 1', voters))
        },
        published: () =>
          drafts
            .filter(({ uuid }) => record(uuid).rolls.length > 0)
            .map(({ questions }) => exchangeIn(questions)!.isReserve),
      })
    },
  )
}

const withClerk = sharedScene<[Clerk]>((use) => withClerkOf(LIST, use))
const withTwoGroups = sharedScene<[Clerk]>((use) => withClerkOf(EQUAL_LIST, use))

describe('a person whose number of votes is corrected after the roll of the old number was accepted', () => {
  it('does not get on the roll of the new number, although a desk has kept that ballot', () =>
    withClerk(async ({ entry, file, bring, sign, coSign, takeList }) => {
      const both = [await entry('ada'), await entry('cy')]
      await bring(file(1, both), file(2, both), file(3, [...both, await entry('ben', 900, 'c')]))
      await sign()
      assert.equal(coSign(1), 2)
      await takeList(LIST.replace('ben@x.example;1', 'ben@x.example;5'))
      await sign()
      assertShows(await bring(file(1, both)), 'Ben')
      await sign()
      assert.equal(coSign(5), 1)
    }))
})

describe('a reserve that is not needed', () => {
  it('gets no roll from the desk, so that no second result can be compared with the first', () =>
    withClerk(async ({ entry, file, bring, sign, published }) => {
      const all = [await entry('ada'), await entry('cy')]
      await bring(file(1, all), file(2, all), file(3, all))
      await sign()
      assert.deepEqual(published(), [false, false])
    }))
})

const QUESTION = fieldNamed('complete')

describe('an accepted roll of one group of an exchange', () => {
  it('does not make a clerk drop an honest desk from the roll of another group', () =>
    withClerk(async ({ entry, file, accept, bring, sign, coSign }) => {
      const [ada, ben, cy] = [await entry('ada'), await entry('ben'), await entry('cy')]
      const honest = [file(1, [ada, ben, cy]), file(2, [ada, ben, cy, await entry('hal')])]
      await accept(5, [...honest, file(3, [ada, ben, cy, await entry('hal', 600, 'c')])])
      await bring(...honest, file(3, [ada, await entry('ben', 2000), cy]))
      await sign()
      assert.equal(coSign(1), 2)
    }))

  it('does not take away the question about missing files', () =>
    withClerk(async ({ entry, file, accept, bring, sign, coSign }) => {
      const [ada, cy] = [await entry('ada'), await entry('cy')]
      const files = [file(1, [ada, await entry('ben'), cy]), file(3, [ada, await entry('ben', 2000), cy])]
      await accept(5, files)
      assertShows(await bring(...files), QUESTION)
      await sign()
      assert.equal(coSign(1), undefined)
    }))

  it('does not hide a group whose voters are all in a missing file', () =>
    withClerk(async ({ entry, file, accept, bring }) => {
      const cy = await entry('cy')
      const files = [file(1, [cy]), file(3, [cy])]
      await accept(5, files)
      assertShows(await bring(...files), QUESTION)
    }))

  it('keeps its register when a later file puts another name beside a key', () =>
    withClerk(async ({ keys, entry, file, accept, bring, paperPeople }) => {
      const open = keys()
      const early = file(3, [await entry('cy', 900, 'c', open)], CLOSES_AT)
      const files = [file(1, []), file(2, []), early]
      await accept(5, files)
      await bring(...files)
      assert.deepEqual(await paperPeople(), ['Cy'])
      await bring(file(3, [await entry('hal', 900, 'c', open)]))
      assert.deepEqual(await paperPeople(), ['Cy'])
    }))

  it('keeps its register also while another group still needs a roll', () =>
    withClerk(async ({ keys, entry, file, accept, bring, paperPeople }) => {
      const open = keys()
      const files = [file(1, []), file(2, []), file(3, [await entry('cy', 900, 'c', open)], CLOSES_AT)]
      await accept(5, files)
      await bring(...files, file(3, [await entry('hal', 900, 'c', open), await entry('ada', 900, 'c')]))
      assert.deepEqual(await paperPeople(), ['Cy'])
    }))

  it('has its names although each group was accepted from other files', () =>
    withClerk(async ({ entry, file, accept, bring, paperPeople }) => {
      const both = [await entry('ada'), await entry('cy')]
      const honest = [file(1, both), file(2, both)]
      const [withBen, withHal] = [file(3, [await entry('ben')]), file(3, [await entry('hal')])]
      await accept(1, [...honest, withBen])
      await accept(5, [...honest, withHal])
      assertShows(await bring(...honest, withBen), texts.enrolment.otherAccepted)
      assert.deepEqual(await paperPeople(), ['Ada', 'Ben'])
      await bring(withHal)
      assert.deepEqual(await paperPeople(), ['Ada', 'Ben', 'Cy', 'Hal'])
    }))

  it('keeps the name that most desks hold against an older log-in in an unused file, and says so', () =>
    withClerk(async ({ keys, entry, file, accept, bring, paperPeople }) => {
      const open = keys()
      const [cy, hal] = [await entry('cy', 900, 'c', open), await entry('hal', 1000, 'c', open)]
      const files = [1, 2, 3].map((desk) => file(desk, [cy]))
      await accept(5, files)
      assert.match(await bring(...files, file(3, [hal], CLOSES_AT)), /belong to other people: Hal/)
      assert.deepEqual(await paperPeople(), ['Cy'])
    }))

  it("never keeps a helper's name beside a key, in whatever order the files come", () =>
    withClerk(async ({ keys, entry, file, accept, bring, paperPeople }) => {
      const open = keys()
      const [ada, cy, hal] = [
        await entry('ada'),
        await entry('cy', 900, 'a', open),
        await entry('hal', 600, 'c', open),
      ]
      const [lacking, whole, cheating] = [file(1, [ada]), file(2, [ada, cy]), file(3, [ada, hal])]
      for (const weight of [1, 5]) await accept(weight, [lacking, whole, cheating])
      await bring(file(1, [ada], CLOSES_AT - 1_000_000), cheating)
      assert.equal(await paperPeople(), undefined)
      await bring(lacking, whole)
      assert.deepEqual(await paperPeople(), ['Ada', 'Cy'])
    }))
})

describe('an outvoted file with a later end of enrolment', () => {
  it('makes the desk name the other desks and ask, but does not stop the roll', () =>
    withClerk(async ({ entry, file, bring, sign, coSign }) => {
      const ada = await entry('ada')
      const extended = file(1, [ada], CLOSES_AT + 90_000_000, CLOSES_AT + 86_400_000)
      const page = await bring(extended, file(2, [ada]), file(3, [ada]))
      assertShows(page, texts.enrolment.awaited({ names: including(', ') }))
      await sign()
      assert.equal(coSign(1), undefined)
      await sign({ complete: 'yes' })
      assert.equal(coSign(1), 1)
    }))
})

describe('a roll that the ledger refuses', () => {
  it('does not keep the clerk from signing the next one', () =>
    withClerk(async ({ entry, file, exhaust, bring, sign, coSign }) => {
      const all = [await entry('ada'), await entry('cy')]
      exhaust(1)
      await bring(file(1, all), file(2, all), file(3, all))
      assertShows(await sign(), 'roll-invalid', 8)
      assert.deepEqual([coSign(1), coSign(5)], [undefined, 1])
    }))
})

describe('a person whom a later file moves to another group', () => {
  const filesOf = async ({ keysIn, entry, file }: Clerk, from: number) => {
    const both = [await entry('ada', 900, 'a', keysIn(0)), await entry('ben', 900, 'a', keysIn(1))]
    const undated = file(3, [...both, await entry('mal', 900, 'c', keysIn(from))], 0)
    const later = file(3, [...both, await entry('mal', 600, 'c', keysIn(1 - from))])
    return { honest: [file(1, both), file(2, both)], undated, later }
  }

  it('is not signed onto a second roll after the first one was accepted', () =>
    withTwoGroups(async (clerk) => {
      const { honest, undated, later } = await filesOf(clerk, 0)
      await clerk.bring(...honest, undated)
      await clerk.sign({ complete: 'yes' })
      assert.equal(clerk.coSign(0), 2)
      const page = await clerk.bring(later)
      await clerk.sign()
      assert.equal(clerk.coSign(1), 1)
      assert.match(page, /on the accepted roll of another group[^<]*mal/)
    }))

  it('is left out alike by a clerk who did not sign the first roll', () =>
    withTwoGroups(async (clerk) => {
      const { honest, undated, later } = await filesOf(clerk, 0)
      await clerk.bring(...honest, later)
      await clerk.accept(0, [...honest, undated])
      await clerk.bring(undated)
      await clerk.sign()
      assert.equal(clerk.coSign(1), 1)
      assert.deepEqual(await clerk.paperPeople(), ['ada', 'ben', 'mal'])
    }))

  it('is not left out for a key that the person has replaced since an early file', () =>
    withTwoGroups(async ({ keysIn, entry, file, accept, bring, sign, coSign }) => {
      const [old, renewed] = [
        await entry('ada', 2000, 'a', keysIn(0)),
        await entry('ada', 900, 'a', keysIn(1)),
      ]
      const [early, cheating] = [file(1, [old], CLOSES_AT - 1_000_000), file(3, [old])]
      await accept(0, [early, cheating])
      await bring(early, file(1, [renewed]), file(2, [renewed]), cheating)
      await sign({ complete: 'yes' })
      assert.equal(coSign(1), 1)
    }))

  it('is named, and signed onto a second roll only if the clerk insists', () =>
    withTwoGroups(async ({ keysIn, entry, file, bring, sign, coSign }) => {
      const [first, second] = [
        await entry('mal', 900, 'c', keysIn(0)),
        await entry('mal', 600, 'c', keysIn(1)),
      ]
      await bring(file(1, [first]), file(2, [second]), file(3, [first], CLOSES_AT))
      await sign({ complete: 'yes' })
      assert.equal(coSign(0), 1)
      assert.match(await bring(file(3, [second])), /also on another group’s list[^<]*mal.*second vote</s)
      await sign()
      assert.equal(coSign(1), undefined)
      await sign({ does: 'twice' })
      assert.equal(coSign(1), 1)
    }))

  it('is signed onto the new roll when the clerk can still withdraw the old one', () =>
    withTwoGroups(async (clerk) => {
      const { honest, undated, later } = await filesOf(clerk, 1)
      await clerk.bring(...honest, undated)
      await clerk.sign({ complete: 'yes' })
      await clerk.bring(later)
      await clerk.sign()
      assert.deepEqual([clerk.coSign(0), clerk.coSign(1)], [2, 1])
    }))

  it('makes the desk ask if it does not know who is on the accepted roll', () =>
    withTwoGroups(async (clerk) => {
      const { honest, undated, later } = await filesOf(clerk, 0)
      await clerk.accept(0, [...honest, undated])
      assertShows(await clerk.bring(...honest, later), QUESTION)
      await clerk.sign()
      assert.equal(clerk.coSign(1), undefined)
    }))
})
