/** Ada's entry is unusable at both honest desks. The third desk gives each clerk another file. */
import { strict as assert } from 'node:assert'
import { readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { toHex } from '../../../base/index.ts'
import { payloadHash } from '../../../election/index.ts'
import type { Entry } from '../../../enrolment/entry.ts'
import { makeRolls } from '../../../enrolment/roll.ts'
import { anEnrolment, DESKS } from '../../support/merged-desks.ts'
import { inTemporaryDirectory } from '../../support/temporary-directory.ts'

const LIST = 'name,votes,email\nAda,5,ada@x.example\nMax,5,max@x.example\nBob,5,bob@x.example\n'
const QUIET = { warn: () => {}, progress: () => {}, confirms: async () => true }
const EARLY = { auth_time: 2000, iat: 2000 }

describe('a desk that hands in the ticket of an unusable entry for a helper', () => {
  it("does not get the helper's name into the register of the accepted roll", async () => {
    const town = anEnrolment()
    const tickets = [town.ticket(0), town.ticket(4)]
    const ada = await town.entry('ada', tickets, EARLY)
    const bob = await town.entry('bob', [town.ticket(0), town.ticket(4)], EARLY)
    const copies = tickets.map(({ handed }) => ({ handed }))
    const max = await town.entry('max', copies, { auth_time: 6000, iat: 6000 })
    const { election, credential } = ada.tickets[1]!
    const unusable = { ...ada, tickets: [ada.tickets[0]!, { election, credential }] }
    const countWith = (third: Entry, accepted = new Map<string, string>()) =>
      inTemporaryDirectory(async (directory) => {
        const voters = join(directory, 'voters.csv')
        await writeFile(voters, LIST)
        const files = await Promise.all(
          [unusable, unusable, third].map((entry, i) =>
            town.evidence(directory, DESKS[i]!, { entries: [entry, bob], head: { exportedAt: 20_000_000 } }),
          ),
        )
        const { rolls } = await makeRolls(files, { voters, out: join(directory, 'out'), accepted }, QUIET)
        const { roll } = rolls[0]!
        const register = await readFile(join(dirname(roll), 'register.csv'), 'utf8')
        return { hash: toHex(payloadHash((await readFile(roll, 'utf8')).trimEnd())), register }
      })

    const first = await countWith(ada)
    assert.match(first.register, /Ada/)
    const second = await countWith(max, new Map([[election, first.hash]]))
    assert.doesNotMatch(second.register, /Max/)
  })
})
