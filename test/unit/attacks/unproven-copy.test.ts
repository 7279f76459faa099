/** A cheating desk holds two tokens of Max for Eve's nonce. The earlier one comes with unusable tickets. */
import { strict as assert } from 'node:assert'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { decodeJwt } from 'jose'
import { type MakeRollOptions, makeRolls } from '../../../apps/enrolment/rolls/roll.ts'
import type { Prompter } from '../../../apps/office/prompter.ts'
import type { Entry } from '../../../client/index.ts'
import { toHex } from '../../../core/base/index.ts'
import { payloadHash } from '../../../core/election/index.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { anEnrolment, DESKS } from '../../support/enrolment/merged-desks.ts'

const QUIET = { warn: () => {}, progress: () => {}, confirms: async () => true } as unknown as Prompter

describe('a clerk who has all files of the signer', () => {
  it('finds the accepted roll, although an unusable copy decides who owns a key', () =>
    inTemporaryDirectory(async (directory) => {
      const town = anEnrolment()
      const voters = join(directory, 'voters.csv')
      const rows = ['ada', 'max', 'eve', 'zoe'].map((name) => `${name},5,${name}@x.example\n`)
      await writeFile(voters, `name,votes,email\n${rows.join('')}`)
      const at = (time: number) => ({ auth_time: time, iat: time, aud: 'c' })
      const tickets = [town.ticket(4)]
      const eve = await town.entry('eve', tickets, at(2001))
      const ada = await town.entry('ada', [town.ticket(4)])
      const zoe = await town.entry('zoe', [town.ticket(4)], at(2000))
      const asMax = async (time: number): Promise<Entry> => {
        const { token } = await town.entry('max', tickets, { ...at(time), nonce: decodeJwt(eve.token).nonce })
        return { ...eve, token }
      }
      const bare = eve.tickets.map(({ election, credential }) => ({ election, credential }))
      const file = (desk: number, entries: Entry[]) =>
        town.evidence(directory, DESKS[desk]!, { entries, head: { exportedAt: 2e7 } })
      const honest = [await file(0, [ada, eve]), await file(1, [ada, eve])]
      const cheating = await file(2, [ada, { ...(await asMax(2000)), tickets: bare }, await asMax(2002), zoe])
      const hashOf = async (files: string[], out: string, more: Partial<MakeRollOptions> = {}) => {
        const { rolls } = await makeRolls(files, { voters, out: join(directory, out), ...more }, QUIET)
        return toHex(payloadHash((await readFile(rolls[0]!.roll, 'utf8')).trimEnd()))
      }
      const signed = await hashOf([...honest, cheating], 'signed')
      const accepted = new Map([[town.uuids[4]!, signed]])
      const otherFiles = [cheating, await file(2, [ada])]
      assert.equal(await hashOf(honest, 'found', { accepted, otherFiles }), signed)
    }))
})
