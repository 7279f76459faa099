/** The fingerprints of the registers with which a registrar has compared rolls. */
import { strict as assert } from 'node:assert'
import { chmodSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  fingerprintOf,
  fixRegisters,
  loadFixedRegisters,
} from '../../../../apps/office/register/codes/fixed-registers.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { atSecond, credentialOf, frozenWith } from '../../../support/ledger/changes.ts'
import {
  aChain,
  aDraft,
  extend,
  keyOf,
  privateKeyOf,
  recordOf,
} from '../../../support/ledger/ledger-builders.ts'
import { aPrompter } from '../../../support/office/prompter.ts'

/** Returns the records of one election before and after its opening, and the hash of its roll. */
function anElection() {
  const chain = aChain()
  const uuid = frozenWith(chain, aDraft())
  const frozen = recordOf(chain, uuid)
  extend(chain, [], atSecond(10))
  return { frozen, open: recordOf(chain, uuid), hash: frozen.roll!.hash }
}

describe('the fingerprint of a register', () => {
  it('stays if the lines are sorted, and changes with each pairing and with the registrar', () => {
    const of = (lines: readonly (readonly [string, number])[], signer = 'registrar 1'): string =>
      fingerprintOf(
        lines.map(([name, voter]) => ({ name, credentialOf: () => credentialOf(voter) })),
        { privateKey: privateKeyOf(signer), publicKey: keyOf(signer) },
      )
    const lines = [
      ['Ada', 0],
      ['Ben', 1],
    ] as const
    assert.equal(of(lines.toReversed()), of(lines))
    const others = [
      of([
        ['Ada', 1],
        ['Ben', 0],
      ]),
      of([
        ['Ada', 0],
        ['Cy', 1],
      ]),
      of([
        ['Ada', 0],
        ['Ben', 2],
      ]),
      of(lines, 'registrar 2'),
    ]
    assert.ok(!others.includes(of(lines)))
  })

  it('is noted once, refuses any other for its roll, and counts only for the accepted roll', () =>
    inTemporaryDirectory(async (directory) => {
      const [key, warnings, { frozen, hash }] = [join(directory, 'key'), [] as string[], anElection()]
      const fix = (roll: Uint8Array, ...fingerprints: string[]) =>
        fixRegisters(key, frozen, roll, fingerprints, aPrompter(warnings))
      await fix(new Uint8Array(32), 'replaced')
      await fix(hash, 'own', 'reserve')
      const notes = readFileSync(`${key}.registers`, 'utf8')

      await fix(hash, 'reserve')
      await assert.rejects(fix(hash, 'own', 'other'), { code: 'register-differs' })
      assert.deepEqual([readFileSync(`${key}.registers`, 'utf8'), warnings], [notes, []])
      assert.deepEqual(await loadFixedRegisters(key, [frozen]), new Set(['own', 'reserve']))
    }))

  for (const [when, isLate] of [
    ['after the opening', true],
    ['in a read-only folder', false],
  ] as const)
    it(`is still compared ${when}, but a new one only causes a warning`, () =>
      inTemporaryDirectory(async (directory) => {
        const [key, warnings, { frozen, open, hash }] = [join(directory, 'key'), [] as string[], anElection()]
        await fixRegisters(key, frozen, hash, ['own'], aPrompter())
        const fix = (roll: Uint8Array, fingerprint: string) =>
          fixRegisters(key, isLate ? open : frozen, roll, [fingerprint], aPrompter(warnings))
        if (!isLate) chmodSync(directory, 0o500)
        try {
          await fix(hash, 'own')
          await assert.rejects(fix(hash, 'other'), { code: 'register-differs' })
          assert.equal(warnings.length, 0)
          await fix(new Uint8Array(32), 'new')
          assert.deepEqual([warnings.length, readdirSync(directory)], [1, ['key.registers']])
          assert.doesNotMatch(readFileSync(`${key}.registers`, 'utf8'), /new$/m)
        } finally {
          chmodSync(directory, 0o700)
        }
      }))
})
