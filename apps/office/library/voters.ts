/**
 * Turns a program's records into a list of voters. They go through the reader of lists, so they get the
 * checks of a file. The mapping is complete, so the reader guesses nothing and leaves no row out.
 */

import * as z from 'zod'
import { assert } from '../../../core/base/assert.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { maxOf, objectFrom } from '../../../core/base/collections.ts'
import { tabulate, unique } from '../../../core/base/lists.ts'
import { ofFile, usageError } from '../base/error.ts'
import type { VoterMapping } from '../importing/voters/mapping.ts'
import { readVoterList } from '../importing/voters/voter-list.ts'
import type { VotersFile } from '../importing/voters/voters-file.ts'
import { checkArgument, TEXT, TEXTS } from './arguments.ts'

const FIELDS = ['name', 'id', 'email', 'weight'] as const
const WHOLE = 'give a whole number from 1 on, or decimals as a text such as "125.5"'

const RECORDS = z
  .array(
    z.strictObject({
      name: TEXT.trim().min(1),
      id: z.union([TEXT, z.int()], 'give a text or a whole number').nullish(),
      email: TEXT.nullish(),
      weight: z
        .union(
          [z.int(WHOLE).positive(WHOLE), z.bigint().positive(WHOLE), TEXT.regex(/^\d+(?:[./]\d+)?$/, WHOLE)],
          WHOLE,
        )
        .optional(),
      address: TEXTS.default([]),
      columns: z.record(TEXT.min(1), TEXT).optional(),
    }),
  )
  .min(1)

/** Returns the list with one voter for each record, in the same order. */
export function buildVoterList(voters: unknown): VotersFile {
  const records = checkArgument('voters', RECORDS, voters)
  const fields = FIELDS.filter((field) => records.some((record) => (record[field] ?? '') !== ''))
  const unweighted = records.findIndex(({ weight }) => weight === undefined)
  if (fields.includes('weight') && unweighted >= 0)
    throw usageError(`voters[${unweighted}] has no weight; give one for all voters or for none`)

  const headings = unique(records.flatMap(({ columns = {} }) => Object.keys(columns)))
  const length = maxOf(records, ({ address }) => address.length, 0)
  const lines = tabulate(length, (i) => `address ${i + 1}`)
  const taken = [...FIELDS, ...lines].find((field) => headings.includes(field))
  if (taken !== undefined)
    throw usageError(`give "${taken}" as a field of the voter, not among its "columns"`)

  const rows = records.map((record) => [
    ...fields.map((field) => `${record[field] ?? ''}`),
    ...lines.map((_, i) => record.address[i] ?? ''),
    ...headings.map((heading) => record.columns?.[heading] ?? ''),
  ])
  const text = [[...fields, ...lines, ...headings], ...rows]
    .map((row) => row.map((cell) => `"${cell.replaceAll('"', '""')}"`).join())
    .join('\n')

  const columns = { ...objectFrom(fields, (field) => [field]), line: lines }
  const mapping: VoterMapping = {
    encoding: 'utf-8',
    separator: ',',
    decimalSign: '.',
    headingRow: 1,
    skippedRows: [],
    columns,
  }

  const path = 'the list of voters'
  const list = ofFile(path, readVoterList(utf8(text), { mapping }))
  assert(list.voters.length === records.length, 'a complete mapping leaves no voter out')
  return { ...list, path }
}
