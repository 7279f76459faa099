/**
 * Changes one value anywhere in a transaction and signs it again. It knows no kind of transaction, so it
 * covers new ones.
 */
import { equalBytes } from '../../../../../core/base/bytes.ts'
import { unwrap } from '../../../../../core/base/result.ts'
import { sha256 } from '../../../../../core/crypto/hash.ts'
import { signAnyBallot } from '../../../../../core/election/ballots/create-ballot.ts'
import { signReplacement } from '../../../../../core/election/ballots/replacement.ts'
import { decodeAnyBallot, encodeAnyBallot } from '../../../../../core/election/formats/ballot-bytes.ts'
import type { Transaction, TransactionOf } from '../../../../../core/ledger/transactions/transaction.ts'
import { seededRandom } from '../../../../support/basics/parties.ts'
import { encodeWithId } from '../../../../support/ledger/plain-transactions.ts'
import { ballotIdIn } from '../checkers/chain.ts'
import type { Play } from '../types.ts'
import type { TrickScene } from './trick.ts'

/** Returns the values that may replace a value; none if it is to stay. */
export type Replacements = (value: unknown) => readonly unknown[]

/** How many changes are tried, because many have no encoding. */
const ATTEMPTS = 8
/** These fields travel as numbers, so no party can put another text there. */
const KINDS = /^(request\.(change|parts\.\d+\.act)\.)?kind$/

/**
 * A party that sends changed transactions, before or in place of some of its own. A stranger changes those of
 * others.
 */
export function changing(scene: TrickScene, replacements: Replacements): Play {
  const { world, party, dice } = scene
  return {
    sends: (transaction) => {
      const copies = Array.from({ length: dice.between(0, 2) }, () =>
        changed(scene, transaction, replacements),
      )
      return [...copies.flat(), ...(copies.length > 0 && dice.chance(0.3) ? [] : [transaction])]
    },
    sees: (transaction) => {
      if (party !== 'stranger' || !dice.chance(0.3)) return
      for (const one of changed(scene, transaction, replacements))
        world.start(() => world.deliver(party, one))
    },
  }
}

function changed(
  scene: TrickScene,
  original: Transaction,
  replacements: Replacements,
): readonly Transaction[] {
  const { dice, tried } = scene
  const places = placesIn(original, []).filter(
    ({ path, value }) => !KINDS.test(path.join('.')) && replacements(value).length > 0,
  )
  for (let attempt = 0; attempt < ATTEMPTS && places.length > 0; attempt++) {
    const { path, value } = dice.pick(places)
    const body = withValue(original, path, dice.pick(replacements(value))) as Transaction
    try {
      const transaction = path.includes('signature') ? body : signedAgain(scene, original, body)
      encodeWithId(transaction)
      scene.world.note(`${scene.party} changes ${path.join('.')} of a ${original.kind}`)
      tried()
      return [transaction]
    } catch {
      // The value has no encoding, so no party can send it.
    }
  }
  return []
}

type Path = readonly string[]

function placesIn(value: unknown, path: Path): readonly { readonly path: Path; readonly value: unknown }[] {
  const isLeaf = typeof value !== 'object' || value === null || value instanceof Uint8Array
  const inner = isLeaf ? [] : Object.entries(value).flatMap(([key, one]) => placesIn(one, [...path, key]))
  return [{ path, value }, ...inner]
}

function withValue(whole: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value
  if (Array.isArray(whole)) return whole.with(Number(key), withValue(whole[Number(key)], rest, value))
  const fields = whole as Readonly<Record<string, unknown>>
  return { ...fields, [key]: withValue(fields[key], rest, value) }
}

/**
 * Signs a changed transaction if the party has a key. A field that was the hash of another one follows the
 * change.
 */
export function signedAgain(scene: TrickScene, original: Transaction, body: Transaction): Transaction {
  if (scene.party === 'stranger' || body.kind === 'evidence' || body.kind === 'mixingPiece') return body
  if (body.kind === 'ballot') return ballotSignedAgain(scene, original, body)
  const before = Object.entries(original).filter(([, value]) => value instanceof Uint8Array)
  const fields: Record<string, unknown> = { ...body }
  for (const [key, content] of before)
    for (const [hashKey, hash] of before)
      if (fields[key] !== content && equalBytes(sha256(content), hash))
        fields[hashKey] = sha256(fields[key] as Uint8Array)
  return scene.world.sign(scene.party, fields as typeof body)
}

function ballotSignedAgain(
  { world, party }: TrickScene,
  original: Transaction,
  changed: TransactionOf<'ballot'>,
): Transaction {
  const person = world.contests.flatMap(({ people }) => people).find(({ name }) => name === party)!
  const cast = world.ballots.get(ballotIdIn(original))
  const [secret, random] = [cast ? cast.person.secret : person.ticket, seededRandom(party)]
  const ballot = unwrap(decodeAnyBallot(encodeAnyBallot(signAnyBallot(changed.ballot, secret, random))))
  const replacement =
    changed.replacement && signReplacement(ballot, changed.replacement.replaced, secret, random)
  const transaction = { kind: 'ballot', ballot, ...(replacement && { replacement }) } as const
  // If the ledger takes it, it must still count as the original.
  if (cast !== undefined && !world.ballots.has(ballotIdIn(transaction)))
    world.ballots.set(ballotIdIn(transaction), cast)
  return transaction
}
