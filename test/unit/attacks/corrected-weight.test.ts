/** Ada enrols twice, and her number of votes is then corrected to 5. The third desk cheats. */
import { strict as assert } from 'node:assert'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type MakeRollOptions, makeRolls } from '../../../apps/enrolment/rolls/roll.ts'
import type { Prompter } from '../../../apps/office/prompter.ts'
import type { Entry } from '../../../client/index.ts'
import { toHex } from '../../../core/base/index.ts'
import { payloadHash } from '../../../core/election/index.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { anEnrolment, DESKS, type TestEnrolment } from '../../support/enrolment/merged-desks.ts'

const LIST = 'name,votes,email\nAda,5,ada@x.example\nMax,5,max@x.example\n'
const QUIET = { warn: () => {}, progress: () => {}, confirms: async () => true } as unknown as Prompter

/** Returns an entry as an honest desk stores it for a person with one vote. */
function stripped(entry: Entry): Entry {
  const { election, credential } = entry.tickets[1]!
  return { ...entry, tickets: [entry.tickets[0]!, { election, credential }] }
}

describe('the entries of a person whose number of votes is corrected', () => {
  let town: TestEnrolment
  let old: Entry
  let fresh: Entry
  let max: Entry

  before(async () => {
    town = anEnrolment()
    const entry = (name: string, at: number) =>
      town.entry(name, [town.ticket(0), town.ticket(4)], { auth_time: at, iat: at })
    old = await entry('ada', 2000)
    fresh = await entry('ada', 5000)
    max = await entry('max', 2000)
  })

  /**
   * Makes the rolls from Ada's entries at each desk. `other` has those of a second file of the third desk.
   */
  const rollsOf = (held: readonly Entry[][], options: Partial<MakeRollOptions> = {}, other: Entry[] = []) =>
    inTemporaryDirectory(async (directory) => {
      const file = (own: Entry[], i: number) =>
        town.evidence(directory, DESKS[i]!, { entries: [...own, max] })
      const voters = join(directory, 'voters.csv')
      await writeFile(voters, LIST)
      const all = { voters, out: join(directory, 'out'), otherFiles: [await file(other, 2)], ...options }
      const made = await makeRolls(await Promise.all(held.map(file)), all, QUIET)
      const text = (path?: string) => (path === undefined ? '' : readFile(path, 'utf8'))
      return {
        roll: await text(made.rolls[0]!.roll),
        missing: await text(made.missing),
        ballots: await text(made.ballots),
        named: (code: string) => made.faults.find((fault) => fault.code === code)?.people,
      }
    })
  const has = (text: string, entry: Entry): boolean => text.includes(entry.tickets[1]!.credential)

  it('do not let one desk bring back a replaced key', async () => {
    const { roll, missing, named } = await rollsOf([[stripped(fresh)], [stripped(fresh)], [old]])
    assert.equal(has(roll, old), false)
    assert.match(missing, /Ada/)
    assert.deepEqual(named('entries-unusable'), ['Ada'])
  })

  it('count with one usable copy, whose ballot is passed on', async () => {
    const { roll, ballots, named } = await rollsOf([[stripped(fresh)], [stripped(fresh)], [fresh]])
    assert.ok(has(roll, fresh) && has(ballots, fresh))
    assert.deepEqual(named('ballots-needed'), ['Ada'])
    assert.equal(named('entries-missing'), undefined)
  })

  it('are not cancelled by the unusable entries of one desk', async () => {
    assert.ok(has((await rollsOf([[old], [old], [stripped(old), stripped(fresh)]])).roll, old))
    assert.ok(has((await rollsOf([[fresh], [], [stripped(fresh)]])).roll, fresh))
  })

  it('have their ballots passed on if only another file gives the accepted roll', async () => {
    const { roll } = await rollsOf([[], [], [fresh]])
    const accepted = new Map([[town.uuids[4]!, toHex(payloadHash(roll.trimEnd()))]])
    const { ballots, named } = await rollsOf([[], [], []], { accepted }, [fresh])
    assert.ok(has(ballots, fresh))
    assert.deepEqual(named('ballots-needed'), ['Ada'])
  })
})
