/** Lists with random headings and columns in any order, whose true voters the test knows. */

import { strict as assert } from 'node:assert'
import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import type { VoterMapping } from '../../../apps/office/importing/voters/mapping.ts'
import { readVoterList, type VoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { terminalLine } from '../../support/office/remedies.ts'

const RUNS = { numRuns: 400 }
const GIVEN = ['Ida', 'Jon', 'Kai', 'Lea', 'Max', 'Noa', 'Ola', 'Per']
const FAMILY = ['Ash', 'Birch', 'Cole', 'Dunn', 'Eld', 'Finch', 'Gray', 'Holt']
/** Headings that a column can have beside random ones. Those of the fee mislead. */
const HEADINGS = {
  given: ['First name', 'given_name', 'Nombre'],
  family: ['Surname', 'lastName'],
  whole: ['Name', 'Member name', 'Owner'],
  id: ['No.', 'voter_id'],
  email: ['E-mail', 'Work email'],
  weight: ['weight', 'Shares', 'vote_weight'],
  fee: ['Units', 'Cuota', '2026'],
  status: ['Status'],
  town: ['Town'],
} as const
type Column = keyof typeof HEADINGS
const COLUMNS = Object.keys(HEADINGS) as Column[]
const WORD = fc.stringMatching(/^[XQZ][a-z]{4,8}( [xqz][a-z]{3,5})?$/)

const LIST = fc
  .record({
    order: fc.shuffledSubarray(COLUMNS, { minLength: COLUMNS.length }),
    absent: fc.subarray<Column>(['id', 'email', 'weight', 'fee', 'status', 'town']),
    isSplit: fc.boolean(),
    words: fc.tuple(...COLUMNS.map((column) => fc.oneof(WORD, fc.constantFrom(...HEADINGS[column])))),
    hasHeading: fc.boolean(),
    titles: fc.array(WORD, { maxLength: 2 }),
    weights: fc.array(fc.integer({ min: 1, max: 900 }), { minLength: 3, maxLength: GIVEN.length }),
    sumLabel: fc.option(fc.oneof(WORD, fc.constantFrom('', 'Total held'))),
    separator: fc.constantFrom(',', ';', '\t'),
  })
  .map(({ order, absent, isSplit, words, hasHeading, titles, weights, sumLabel, separator }) => {
    const dropped: readonly string[] = [...absent, ...(isSplit ? ['whole'] : ['given', 'family'])]
    const columns = order.filter((column) => !dropped.includes(column))
    const people = weights.map((weight, i) => ({
      given: GIVEN[i]!,
      family: FAMILY[i]!,
      whole: `${GIVEN[i]} ${FAMILY[i]}`,
      id: `K-${70 + i}`,
      email: `${GIVEN[i]}@club.example`,
      weight: `${weight}`,
      fee: `${30 + 15 * (i % 3)}`,
      status: i % 2 ? 'Owner' : 'Tenant',
      town: 'Eastwick',
    }))
    const top = hasHeading
      ? [...titles.map((title) => [title]), columns.map((one) => words[COLUMNS.indexOf(one)])]
      : []
    const hasSum = sumLabel !== null && columns.includes('weight')
    const sum: Partial<Record<Column, unknown>> = {
      whole: sumLabel,
      given: sumLabel,
      weight: weights.reduce((a, b) => a + b),
    }
    const rows = [
      ...top,
      ...[...people, ...(hasSum ? [sum] : [])].map((cells) => columns.map((one) => cells[one])),
    ]
    const at = (...some: Column[]): number[] => some.map((one) => columns.indexOf(one) + 1).filter(Boolean)
    const mapping: VoterMapping = {
      separator,
      headingRow: top.length,
      skippedRows: hasSum ? [rows.length] : [],
      columns: {
        name: at('whole', 'given', 'family'),
        id: at('id'),
        email: at('email'),
        weight: at('weight'),
      },
    }
    const truth = {
      lines: people.map((_, i) => top.length + i + 1),
      names: people.map(({ whole }) => whole),
      weights: weights.map((weight) => (columns.includes('weight') ? weight : 1)),
      emails: people.map(({ email }) => (columns.includes('email') ? email : undefined)),
    }
    return { text: rows.map((cells) => cells.join(separator)).join('\n'), mapping, truth }
  })

const outcomeOf = ({ voters, lines }: VoterList) => ({
  lines,
  names: voters.map(({ name }) => name),
  weights: voters.map(({ weight }) => Number(weight)),
  emails: voters.map(({ email }) => email),
})

/** The options of which a doubt must name one, if this part of the outcome is wrong. */
const REMEDIES = {
  lines: ['headingRow', 'skipRows', 'separator'],
  names: ['nameColumn', 'separator'],
  weights: ['weightColumn'],
  emails: ['emailColumn'],
} as const

describe('a list with random headings, in any order of columns', () => {
  it('gives the right voters with a mapping, and raises no doubt', async () => {
    await fc.assert(
      fc.property(LIST, ({ text, mapping, truth }) => {
        const list = unwrap(readVoterList(utf8(text), { mapping }))
        assert.deepEqual([outcomeOf(list), list.layout.doubts], [truth, []])
      }),
      RUNS,
    )
  })

  it('gives the right voters without a mapping, or names the option for what is wrong', async () => {
    let right = 0
    await fc.assert(
      fc.property(LIST, ({ text, truth }) => {
        const list = readVoterList(utf8(text))
        if (!list.ok) return assert.match(terminalLine(list.error), / --[a-z]/)
        const outcome = outcomeOf(list.value)
        const named = new Set(list.value.layout.doubts.map(({ option }) => option))
        const parts = Object.keys(REMEDIES) as (keyof typeof REMEDIES)[]
        const wrong = parts.filter((part) => !isDeepStrictEqual(outcome[part], truth[part]))
        if (wrong.length === 0) right++
        // With other lines, all parts differ.
        for (const part of wrong.includes('lines') ? wrong.slice(0, 1) : wrong)
          assert.ok(
            REMEDIES[part].some((option) => named.has(option)),
            `wrong ${part} without a doubt`,
          )
      }),
      RUNS,
    )
    assert.ok(right > RUNS.numRuns / 10, `only ${right} proposals were right`)
  })

  it('is read again in the same way by its stored mapping', async () => {
    await fc.assert(
      fc.property(LIST, ({ text }) => {
        const first = readVoterList(utf8(text))
        fc.pre(first.ok)
        const again = unwrap(
          readVoterList(utf8(text), { mapping: first.value.layout.mapping, isInUse: true }),
        )
        assert.deepEqual([again.voters, again.address], [first.value.voters, first.value.address])
      }),
      RUNS,
    )
  })
})
