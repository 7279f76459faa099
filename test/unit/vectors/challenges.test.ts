/**
 * Every row of "Challenges, commitments and derived secrets" in docs/specification/hashes.md depends on each
 * input that it lists.
 */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { ChallengeInputs } from './challenges/inputs.ts'
import { PROOFS } from './challenges/proofs.ts'
import { RETURN_CODES } from './challenges/return-codes.ts'
import { SECRETS } from './challenges/secrets.ts'

const ROWS = { ...PROOFS, ...SECRETS, ...RETURN_CODES }

/** The inputs of each row, as the page lists them. */
function documented(): ReadonlyMap<string, readonly string[]> {
  const page = readFileSync(new URL('../../../docs/specification/hashes.md', import.meta.url), 'utf8')
  const rows = [...page.matchAll(/^\| (.+?) \| (.+?) \| /gm)].filter((cells) => cells[2] !== 'inputs')
  return new Map(rows.map((cells) => [cells[1]!, cells[2]!.split(', ')]))
}

/** The outputs of a row that has several. Each of them must change. */
function partsOf(output: unknown): readonly unknown[] {
  return output?.constructor === Object ? Object.values(output) : [output]
}

describe('the table of challenges, commitments and derived secrets', () => {
  const table = documented()

  it('has the rows that are tested here', () => {
    assert.deepEqual([...table.keys()], Object.keys(ROWS))
  })

  for (const [name, row] of Object.entries(ROWS))
    it(`says what ${name} covers: the output changes with each input`, async () => {
      const usual = new ChallengeInputs()
      const output = await row(usual)
      assert.notEqual(output, undefined)
      assert.deepEqual(await row(new ChallengeInputs()), output)
      assert.deepEqual([...usual.used].sort(), table.get(name)?.toSorted())
      for (const input of usual.used) {
        const changed = partsOf(await row(new ChallengeInputs(input)))
        for (const [i, part] of partsOf(output).entries()) assert.notDeepEqual(changed[i], part, input)
      }
    })
})
