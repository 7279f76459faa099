/**
 * The lists of voters and files of ballots in the tests of a release, with how that release read each
 * (`make-readings.ts`). An outcome has what decides an election, and no wording.
 */
import { join } from 'node:path'
import type { readRankings } from '../../../apps/office/counting/ballots/read.ts'
import type { readPabulib } from '../../../apps/office/counting/budgets/read.ts'
import type { readList } from '../../../apps/office/importing/tables/read.ts'
import type { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import type { readHolders } from '../../../apps/office/register/codes/credentials-file.ts'
import type { readEnrolments } from '../../../apps/office/register/codes/enrolments-file.ts'
import type { CodedError, Result } from '../../../core/base/result.ts'

/** Returns the path of a JSON array of {@link Reading}, compressed with Brotli. */
export function readingsFile(release: string): string {
  return join(import.meta.dirname, '../../fixtures/promises', `${release}-readings.json.br`)
}

/** The readers of one release. */
export interface ReleaseReaders {
  readonly readVoterList: typeof readVoterList
  readonly readRankings: typeof readRankings
  readonly readPabulib: typeof readPabulib
  readonly readHolders: typeof readHolders
  readonly readEnrolments: typeof readEnrolments
  readonly readList: typeof readList
}

export interface ReaderInput {
  readonly reader: keyof ReleaseReaders
  /** The file, with one character for each byte. */
  readonly bytes: string
  /** A `bigint` is written as `{ "bigint": "100" }`. */
  readonly options: object
}

export interface RecordedReading extends ReaderInput {
  readonly outcome: unknown
}

/** Reads an input, and returns the outcome as a value of JSON. */
export function outcomeOf(input: ReaderInput, readers: ReleaseReaders): unknown {
  const plain = (_: string, value: unknown): unknown => {
    if (typeof value === 'bigint') return String(value)
    return value instanceof Map || value instanceof Set || value instanceof Uint8Array ? [...value] : value
  }
  return JSON.parse(JSON.stringify(read(input, readers), plain))
}

function read({ reader, bytes, options: noted }: ReaderInput, readers: ReleaseReaders): unknown {
  const options = JSON.parse(JSON.stringify(noted), (_, value) =>
    value?.bigint ? BigInt(value.bigint) : value,
  )
  const file = Uint8Array.from(Buffer.from(bytes, 'latin1'))
  switch (reader) {
    case 'readVoterList':
      return shown(readers[reader](file, options), ({ voters, lines, isWeighted, otherColumns }) => ({
        voters: voters.map(({ digits: _, ...voter }) => voter),
        lines,
        isWeighted,
        otherColumns,
      }))
    case 'readRankings':
      return shown(
        readers[reader](file, options),
        ({ answers, ballots, irregular, kind, seats, withdrawn, grades, method, settings }) => ({
          answers,
          ballots,
          irregular,
          kind,
          seats,
          withdrawn,
          grades,
          method,
          settings,
        }),
      )
    case 'readList':
      return shown(readers[reader](file, options), ({ sheets }) =>
        sheets.map(({ rows }) => rows.map(({ cells }) => cells)),
      )
    case 'readPabulib':
      return shown(
        readers[reader](Buffer.from(file).toString()),
        ({ amount, minimumVotes, names, costs, totals, ballots }) => ({
          amount,
          minimumVotes,
          names,
          costs,
          totals,
          ballots,
        }),
      )
    case 'readHolders':
    case 'readEnrolments':
      return shown<unknown>(readers[reader](file), (entries) => entries)
  }
}

function shown<T>(result: Result<T, CodedError>, partsOf: (value: T) => unknown): unknown {
  return result.ok ? partsOf(result.value) : { refused: result.error.code }
}
