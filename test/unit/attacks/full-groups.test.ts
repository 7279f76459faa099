/** A desk fills one group of an exchange, so that the ledger would refuse its roll. */
import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex, unwrap, utf8 } from '../../../base/index.ts'
import { earlierEntry, writeEnrolmentFile } from '../../../cli/credentials/enrolment-file.ts'
import { withAcceptedRolls } from '../../../enrolment/accepted.ts'
import { type Enrollee, mergeChoices } from '../../../enrolment/merge.ts'
import { capGroups } from '../../../enrolment/overfull.ts'
import type { Found } from '../../../enrolment/standing.ts'
import { MAX_MIXED } from '../../../ledger/index.ts'
import { readVoterList } from '../../../office/index.ts'
import { askDesks } from '../../../pages/vote/enrolment/log-in.ts'
import { anEnrolment, DESKS, type TestEnrolment } from '../../support/merged-desks.ts'
import { inTemporaryDirectory } from '../../support/temporary-directory.ts'

describe('a group of an exchange that a desk has filled', () => {
  let town: TestEnrolment
  before(() => {
    town = anEnrolment()
  })

  it('loses the latest entries of the desk with the most, and other groups lose none', () => {
    let place = 0
    const through = (client: string, length: number, group = 0): readonly Found[] =>
      Array.from({ length }, () => {
        const tickets = [{ election: town.uuids[group] }, { election: town.uuids[group + 2] }]
        return { client, tickets, issuedAt: place, person: { place: place++ } } as never
      })
    const stolen = through('c', MAX_MIXED)
    const all = [...stolen, ...through('a', 3000), ...through('b', 3000), ...through('c', MAX_MIXED, 1)]
    assert.deepEqual(capGroups(all, town.terms, new Map()).dropped, stolen.slice(-6000))
    const letters = new Map([[town.uuids[2]!, 5]])
    assert.deepEqual(capGroups(all.toReversed(), town.terms, letters).dropped, stolen.slice(-6005).reverse())
  })

  it('has the same roll and reserve for each clerk, also once accepted, and the report names the others', () =>
    inTemporaryDirectory(async (directory) => {
      const [first, , reserve] = town.uuids as [string, string, string]
      const entry = (name: string, aud: string, iat: number) =>
        town.entry(name, [town.ticket(0), town.ticket(2)], { aud, iat })
      const entries = [
        await entry('ada', 'a', 2009),
        await entry('ben', 'c', 2002),
        await entry('cy', 'c', 2001),
      ]
      const paths = await Promise.all(DESKS.map((desk) => town.evidence(directory, desk, { entries })))
      const list = 'Name;Email\nAda;ada@x.example\nBen;ben@x.example\nCy;cy@x.example\n'
      const countLetters = async () => new Map([[first, MAX_MIXED - 2]])
      const hashOf = (roll: readonly Enrollee[]): string => roll.map((one) => toHex(one.credential)).join()
      for (const files of [paths, paths.toReversed()]) {
        const choices = await mergeChoices(files, [], unwrap(readVoterList(utf8(list))), { countLetters })
        const accepted = new Map([[first, hashOf(choices.merged.rolls.get(first)!)]])
        for (const { rolls, faults } of [choices.merged, withAcceptedRolls(choices, accepted, hashOf)]) {
          for (const uuid of [first, reserve])
            assert.deepEqual(
              rolls.get(uuid)!.map(({ person }) => person.name),
              ['Ada', 'Cy'],
            )
          assert.deepEqual(
            faults.map(({ code, people }) => [code, ...people]),
            [['group-full', 'Ben']],
          )
        }
      }
    }))
})

describe('a device whose entry a desk has refused', () => {
  it('makes the next key of the page for the groups of the last one', async () => {
    const asked: unknown[] = []
    const client = {
      readDesk: async () => ({ election: 'E', opensAt: 0, closesAt: Number.MAX_SAFE_INTEGER }),
      prepareLogIn: async (voter: unknown) => asked.push(voter),
    }
    const keys = { of: () => ({ entry: 'last' }) }
    const visit = { voter: async () => client }
    await askDesks({ keys, visit, election: { uuid: 'E' }, addresses: ['desk'] } as never)
    assert.deepEqual(asked, [{ election: 'E', earlierEntry: 'last' }])
  })

  it('finds the last entry of the command, also for another --out', () =>
    inTemporaryDirectory(async (directory) => {
      const entry = { tickets: [{ election: 'exchange', credential: '00' }] }
      const file = {
        election: 'E',
        hidesWhoVotes: true,
        nonce: '',
        entry,
        registrar: '',
        closesAt: 1,
        receipts: [],
      }
      await writeFile(join(directory, 'damaged.enrolment.json'), '{')
      await writeEnrolmentFile(join(directory, 'first'), file)
      assert.equal(await earlierEntry(join(directory, 'second'), 'E'), JSON.stringify(entry))
      assert.equal(await earlierEntry(join(directory, 'second'), 'other'), undefined)
    }))
})
