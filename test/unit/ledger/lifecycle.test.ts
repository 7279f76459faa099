import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { rulesOfKind } from '../../../core/ledger/kinds/kinds.ts'
import {
  abbreviateNames,
  createFailureCause,
  formatCauseInEnglish,
  SENTENCES,
  truncateReason,
} from '../../../core/ledger/reasons.ts'
import { LIFECYCLE } from '../../../core/ledger/state/lifecycle.ts'
import type { TransactionKind } from '../../../core/ledger/transactions/transaction.ts'
import { ROOT } from '../../support/source/source-files.ts'

const PROTOCOL: string = readFileSync(join(ROOT, 'docs/specification/life.md'), 'utf8')

describe("an election's life", () => {
  it('has exactly the moves that the protocol draws', () => {
    const drawn = [...PROTOCOL.matchAll(/^ {2}(\w+) --> (\w+): (.+)$/gm)].flatMap(([, from, to, moves]) =>
      moves!.split(', ').map((move) => `${move}: ${from} to ${to}`),
    )
    // The picture has one state for a count that waits.
    const nameOf = (status: string): string => status.replace('on-hold', 'closed')
    const made = Object.entries(LIFECYCLE).flatMap(([move, { from, to }]) =>
      from.map((one) => `${move}: ${nameOf(one)} to ${nameOf(to)}`),
    )
    assert.deepEqual([...new Set(made)].sort(), drawn.sort())
  })

  it('takes each kind of transaction in the phases that the protocol lists', () => {
    const table = /^\| in the phases .*\n.*\n((?:\|.*\n)+)/m.exec(PROTOCOL)![1]!
    for (const row of table.trim().split('\n')) {
      const [, phases, kinds] = row.split('|').map((cell) => cell.match(/\w+/g))
      for (const kind of kinds!) assert.deepEqual(rulesOfKind(kind as TransactionKind).phases, phases, kind)
    }
  })
})

describe('the sentences in the state', () => {
  it('all stand in the protocol with their codes, word for word', () => {
    const missing = Object.entries(SENTENCES).filter(
      ([code, text]) => !PROTOCOL.includes(`| \`${code}\` | \`${text}\` |`),
    )
    assert.deepEqual(missing, [])
  })

  it('keep names that look like blanks or patterns', () => {
    assert.equal(
      formatCauseInEnglish(createFailureCause('sameKey', { first: '{second}', second: '$&' })),
      '{second} and $& have the same key',
    )
  })

  it('name four trustees, and count the others', () => {
    assert.equal(abbreviateNames([...'ABCD']), 'A, B, C, D')
    const waits = createFailureCause('ceremonyWaits', {
      step: 'a step',
      names: abbreviateNames([...'ABCDE']),
    })
    assert.match(formatCauseInEnglish(waits), / for A, B, C, D and 1 more$/)
  })

  it('are cut between characters if they have more than 2,048 bytes', () => {
    assert.equal(truncateReason('a'.repeat(2048)), 'a'.repeat(2048))
    assert.equal(truncateReason('a'.repeat(2049)), `${'a'.repeat(2045)}\u2026`)
    assert.equal(truncateReason('\u{1f5f3}'.repeat(513)), `${'\u{1f5f3}'.repeat(511)}\u2026`)
  })
})
