/**
 * Makes the archive of an election with one yes/no question, and its hints. The archive is written piece by
 * piece, because it may be larger than memory. Both files stay in `~/.cache/psephos-bench` for the next run:
 * a million ballots take 3.9 GB. The ballots share their randomness (`quick-ballots.ts`), so the hints of
 * those with the same choice differ only in the credential.
 */
import { stat } from 'node:fs/promises'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { makePrivateDirectory, replaceFileBy } from '../../apps/office/files/read-write.ts'
import { hintsPath } from '../../apps/office/reading/archives/hints.ts'
import { concatAll, unwrap } from '../../core/base/index.ts'
import {
  arithmetic,
  COORDINATES_BYTES,
  eighthOf,
  type Random,
  randomScalar,
} from '../../core/crypto/index.ts'
import { archivePieces, type HashedEntry } from '../../core/election/archive/archive.ts'
import { hintsHead } from '../../core/election/audit/hints.ts'
import { accelerateBallot } from '../../core/election/batch-verification/accelerator.ts'
import {
  addBallots,
  type BoardHead,
  ballotJson,
  computeResult,
  createElection,
  createPartialDecryption,
  createTrusteeKey,
  createUuid,
  type Election,
  type EventType,
  electionKey,
  emptyTally,
  nextEvent,
  ownedDecryptionJson,
  partialDecryptionJson,
  payloadHash,
  publicCredentialsJson,
  resultJson,
  setupJson,
  sizedTallyJson,
  type TrusteeKind,
  tallyJson,
  trusteesJson,
} from '../../core/election/index.ts'
import { publicCredential, publicCredentials } from '../../core/election/voters/credentials.ts'
import { aQuestion, seeded } from '../support/election/builders.ts'
import { quickBallots } from '../support/election/quick-ballots.ts'
import { progress } from './report.ts'

const QUESTIONS = [aQuestion({ answers: ['Yes'], min: 0, max: 1 })]
const POINT_BYTES = 32
const PIECE_BYTES: number = 4 * 1024 * 1024

/** Returns the paths of an archive with this many ballots and of its hints. */
export async function madeArchive(
  ballots: number,
): Promise<{ readonly archive: string; readonly hints: string }> {
  const directory = join(homedir(), '.cache', 'psephos-bench')
  await makePrivateDirectory(directory)
  const archive = join(directory, `yes-no-${ballots}.bel`)
  const hints = hintsPath(archive)
  const isMade = (path: string): Promise<boolean> =>
    stat(path).then(
      () => true,
      () => false,
    )
  if (!(await isMade(archive))) {
    progress(`making ${ballots} ballots`)
    await replaceFileBy(archive, async (file) => {
      for await (const piece of archivePieces(1_800_000_000, entriesOf(ballots), PIECE_BYTES))
        await file.write(piece)
    })
  }
  if (!(await isMade(hints))) {
    progress('making their hints')
    await replaceFileBy(hints, async (file) => {
      for (const piece of hintsOf(openElection(), ballots)) await file.write(piece)
    })
  }
  return { archive, hints }
}

/** Everything that is drawn before the first ballot. */
interface MadeElection {
  readonly random: Random
  readonly key: bigint
  readonly trustees: readonly TrusteeKind[]
  readonly election: Election
  readonly makeBallot: ReturnType<typeof quickBallots>
}

function openElection(): MadeElection {
  const random = seeded('a made archive')
  const key = randomScalar(random)
  const trustees: readonly TrusteeKind[] = [{ kind: 'single', key: createTrusteeKey(key, random) }]
  const parameters = { name: 'A million voters', description: '', questions: QUESTIONS }
  const election = createElection({
    ...parameters,
    publicKey: electionKey(trustees),
    uuid: createUuid(random),
  })
  return { random, key, trustees, election, makeBallot: quickBallots(election, random) }
}

const secretOf = (voter: number): bigint => BigInt(voter + 1)
const isYes = (voter: number): boolean => voter % 2 === 0
const VOTERS_AT_ONCE = 4096

/** The hints of all ballots. The first point is that of the credential (`core/election/batch-verification/accelerator.ts`). */
function* hintsOf({ election, makeBallot }: MadeElection, voters: number): Generator<Uint8Array, void> {
  yield hintsHead(election)
  const rest = [0, 1].map((voter) => {
    const ballot = makeBallot(secretOf(voter), publicCredential(secretOf(voter)), isYes(voter))
    return unwrap(accelerateBallot(election, ballot)).subarray(COORDINATES_BYTES)
  })
  for (let from = 0; from < voters; from += VOTERS_AT_ONCE) {
    const some = Array.from({ length: Math.min(VOTERS_AT_ONCE, voters - from) }, (_, i) => from + i)
    const eighths = arithmetic().coordinates(
      publicCredentials(some.map((voter) => eighthOf(secretOf(voter)))),
    )!
    yield concatAll(
      some.flatMap((voter, i) => [
        eighths.subarray(i * COORDINATES_BYTES, (i + 1) * COORDINATES_BYTES),
        rest[isYes(voter) ? 0 : 1]!,
      ]),
    )
  }
}

async function* entriesOf(voters: number): AsyncGenerator<HashedEntry, void> {
  const { random, key, trustees, election, makeBallot } = openElection()
  const credentials = publicCredentials(Array.from({ length: voters }, (_, voter) => secretOf(voter)))
  const credentialOf = (voter: number): Uint8Array =>
    credentials.subarray(voter * POINT_BYTES, (voter + 1) * POINT_BYTES)
  let head: BoardHead | undefined
  const events = function* (type: EventType, ...payloads: readonly string[]): Generator<HashedEntry, void> {
    for (const json of payloads) yield { kind: 'data', json, hash: payloadHash(json) }
    const payload = payloads.at(-1)
    const event = nextEvent(head, type, payload === undefined ? undefined : payloadHash(payload))
    yield { kind: 'event', json: event.json, hash: event.head.hash }
    head = event.head
  }
  const entries = Array.from({ length: voters }, (_, voter) => ({
    credential: credentialOf(voter),
    weight: 1n,
  }))
  const roll = publicCredentialsJson(entries, false)
  const parties = trusteesJson(trustees)
  const setup = setupJson(payloadHash(election.json), payloadHash(parties), payloadHash(roll))
  yield* events('Setup', election.json, parties, roll, setup)
  for (let voter = 0; voter < voters; voter++)
    yield* events('Ballot', ballotJson(makeBallot(secretOf(voter), credentialOf(voter), isYes(voter))))
  yield* events('EndBallots')
  // All ballots with the same choice have the same ciphertext.
  const chosen = [true, false].map((isChosen) => makeBallot(1n, credentialOf(0), isChosen))
  const counts = [Math.ceil(voters / 2), Math.floor(voters / 2)]
  const weighted = chosen.map((ballot, i) => ({ ballot, weight: BigInt(counts[i]!) }))
  const tally = addBallots(emptyTally(QUESTIONS), weighted)
  const encrypted = tallyJson(tally)
  yield* events('EncryptedTally', encrypted, sizedTallyJson(voters, BigInt(voters), payloadHash(encrypted)))
  const decryption = createPartialDecryption(election, tally, key, random)
  const partial = partialDecryptionJson(decryption)
  yield* events('PartialDecryption', partial, ownedDecryptionJson(1, payloadHash(partial)))
  yield* events(
    'Result',
    resultJson(unwrap(computeResult(trustees, tally, [{ owner: 1, decryption }], BigInt(voters)))),
  )
}
