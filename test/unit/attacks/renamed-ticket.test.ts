/** The third desk gives each clerk another file, in which its helper Max has Ada's ticket. */
import { strict as assert } from 'node:assert'
import { readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { makeRolls } from '../../../apps/enrolment/rolls/roll.ts'
import type { Prompter } from '../../../apps/office/prompter.ts'
import type { Entry } from '../../../client/index.ts'
import { toHex } from '../../../core/base/index.ts'
import { payloadHash } from '../../../core/election/index.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { anEnrolment, DESKS } from '../../support/enrolment/merged-desks.ts'

const LIST = 'name,votes,email\nAda,5,ada@x.example\nMax,5,max@x.example\nBob,5,bob@x.example\n'
const QUIET = { warn: () => {}, progress: () => {}, confirms: async () => true } as unknown as Prompter
const at = (time: number) => ({ auth_time: time, iat: time })

describe('a desk that gives each clerk another file', () => {
  let town: ReturnType<typeof anEnrolment>
  let bob: Entry
  beforeEach(async () => {
    town = anEnrolment()
    bob = await town.entry('bob', [town.ticket(0), town.ticket(4)], at(2000))
  })

  /**
   * Makes the roll from these entries of the three desks. `hash` is that of the accepted roll, if there is
   * one.
   */
  const count = (held: readonly (readonly Entry[])[], hash?: string) =>
    inTemporaryDirectory(async (directory) => {
      const voters = join(directory, 'voters.csv')
      await writeFile(voters, LIST)
      const head = { exportedAt: 20_000_000 }
      const files = await Promise.all(
        held.map((own, i) => town.evidence(directory, DESKS[i]!, { entries: [...own, bob], head })),
      )
      const accepted = new Map(hash === undefined ? [] : [[town.uuids[4]!, hash]])
      const { rolls, faults } = await makeRolls(
        files,
        { voters, out: join(directory, 'out'), accepted },
        QUIET,
      )
      const { roll } = rolls[0]!
      const register = await readFile(join(dirname(roll), 'register.csv'), 'utf8')
      return { hash: toHex(payloadHash((await readFile(roll, 'utf8')).trimEnd())), register, faults }
    })

  it("does not get the helper's name beside the ticket of an unusable entry", async () => {
    const tickets = [town.ticket(0), town.ticket(4)]
    const ada = await town.entry('ada', tickets, at(2000))
    const copies = tickets.map(({ handed }) => ({ handed }))
    const max = await town.entry('max', copies, at(6000))
    const { election, credential } = ada.tickets[1]!
    const unusable = { ...ada, tickets: [ada.tickets[0]!, { election, credential }] }

    const signed = await count([[unusable], [unusable], [ada]])
    assert.match(signed.register, /Ada/)
    const other = await count([[unusable], [unusable], [max]], signed.hash)
    assert.doesNotMatch(other.register, /Max/)
  })

  it('has both people named if the accepted roll seems to give a latest key to the helper', async () => {
    const ticket = town.ticket(4)
    const first = await town.entry('ada', [town.ticket(4)], at(2000))
    const latest = await town.entry('ada', [ticket], at(5000))
    const oldest = await town.entry('ada', [town.ticket(4)], at(1500))
    const copy = await town.entry('max', [{ handed: ticket.handed }], at(6000))

    const signed = await count([[latest], [first], [latest]])
    const other = await count([[latest], [first], [oldest, copy]], signed.hash)
    const notes = other.faults.filter(({ code }) => code === 'key-shared').map(({ people }) => people)
    assert.deepEqual(notes, [['Max', 'Ada']])
  })
})
