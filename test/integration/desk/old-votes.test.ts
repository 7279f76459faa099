/** The desk's first page on a network with many ended elections. */
import assert from 'node:assert/strict'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { base58Digits } from '../../../core/election/voters/base58.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { DRAFT } from '../../support/desk/desk-drafts.ts'
import { addOldElections } from '../../support/ledger/many-drafts.ts'

const uuidOf = (number: number): string => base58Digits(BigInt(number), 14)

describe('the desk of an old network', () => {
  it('lists an old vote only on demand or if private files are left, and never as a draft', () =>
    atADesk(
      async ({ browser, chain, folder }) => {
        addOldElections(chain, 60)
        for (const [number, file] of [
          [1, 'draft.json'],
          [2, 'voters-1.csv'],
          [99, 'draft.json'],
        ] as const) {
          const path = join(folder, 'elections', uuidOf(number))
          mkdirSync(path, { recursive: true })
          writeFileSync(join(path, file), JSON.stringify(DRAFT))
        }
        const lists: string[][] = []
        for (let next: string | undefined = 'elections'; next !== undefined && lists.length < 5;) {
          const text: string = (await browser.open(next)).text
          lists.push([...text.matchAll(/href="election\?election=(\w+)"/g)].map(([, uuid]) => uuid!))
          next = /href="(elections\?newest=\w+)"[^>]*>Show earlier/.exec(text)?.[1]
        }
        assert.deepEqual(lists[0], [99, 59, 2].map(uuidOf))
        assert.deepEqual(
          lists.map(({ length }) => length),
          [3, 52, 61],
        )
        assert.deepEqual(lists[2]!.slice(1, 3), [59, 58].map(uuidOf))
      },
      { validators: 1, registrars: 3 },
    ))
})
