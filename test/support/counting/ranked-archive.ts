/** Builds an archive with ranked questions. It has a result, but lacks the data that an audit needs. */
import { GENERATOR } from '../../../core/crypto/group.ts'
import { writeArchive } from '../../../core/election/archive/archive.ts'
import { nextEvent, payloadHash, setupJson } from '../../../core/election/archive/events.ts'
import { createAnyElection } from '../../../core/election/formats/election-json.ts'

export interface ArchivedRanking {
  readonly question: string
  readonly answers: readonly string[]
  readonly extra?: object
  /** The result: a row for each ballot. */
  readonly rows: readonly (readonly number[])[]
}

/** Writes the archive. Its first question is a homomorphic one. */
export function aRankedArchive(...ranked: readonly ArchivedRanking[]): Uint8Array {
  return aDescribedArchive('', ...ranked)
}

/** Like {@link aRankedArchive}, with a description, which can name a companion. */
export function aDescribedArchive(description: string, ...ranked: readonly ArchivedRanking[]): Uint8Array {
  return anArchiveOf({ description }, ...ranked)
}

/** Like {@link aRankedArchive}, with another uuid, name, description or number of voters. */
export function anArchiveOf(
  {
    uuid = 'aaaaaaaaaaaaaa',
    name = 'Board',
    description = '',
    voters = 0,
  }: Partial<Record<'uuid' | 'name' | 'description', string>> & { readonly voters?: number },
  ...ranked: readonly ArchivedRanking[]
): Uint8Array {
  const questions = ranked.map(({ question, answers, extra }) => {
    return {
      type: 'NonHomomorphic',
      question,
      answers,
      ...(extra !== undefined && { extra: JSON.stringify(extra) }),
    } as const
  })
  const simple = { answers: ['Yes', 'No'], min: 1, max: 1, blank: false, question: 'Agreed?' }
  const { json: election } = createAnyElection({
    uuid,
    name,
    description,
    publicKey: GENERATOR,
    questions: [simple, ...questions],
  })
  const result = JSON.stringify({ result: [[1, 0], ...ranked.map(({ rows }) => rows)] })
  const hash = payloadHash(election)
  const roll = JSON.stringify(Array.from({ length: voters }, (_, voter) => `${voter}`))
  const setup = setupJson(hash, hash, voters > 0 ? payloadHash(roll) : hash)
  const first = nextEvent(undefined, 'Setup', payloadHash(setup))
  const last = nextEvent(first.head, 'Result', payloadHash(result))
  return writeArchive(1_800_000_000, [
    { kind: 'data', json: election },
    ...(voters > 0 ? [{ kind: 'data', json: roll } as const] : []),
    { kind: 'data', json: setup },
    { kind: 'event', json: first.json },
    { kind: 'data', json: result },
    { kind: 'event', json: last.json },
  ])
}
