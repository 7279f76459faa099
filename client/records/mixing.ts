/**
 * Builds the acts for the trustees' shuffling and decryption of ballots (`core/ledger/mixing/mixing.ts`). One
 * shuffle or decryption may take several transactions, which are shown as a single act. The certified record
 * says whether that act was an accepted shuffle, an accepted decryption, or work that does not count.
 */

import { toHex } from '../../core/base/bytes.ts'
import { indexBy, sumOf } from '../../core/base/collections.ts'
import { countWhere, tabulate } from '../../core/base/lists.ts'
import { decryptionBytes, shuffleBytes } from '../../core/election/mixnet/bytes.ts'
import { isNumbers } from '../../core/election/question-types.ts'
import { choiceCount } from '../../core/election/setup/questions.ts'
import { MAX_MIXING_PART_BYTES } from '../../core/ledger/limits.ts'
import { statusOf } from '../../core/ledger/record/status.ts'
import { allTrustees, placeOfOwner } from '../../core/ledger/record/trustees.ts'
import type { ElectionDraft, ElectionRecord, ElectionWithCeremony, Mixing } from '../../core/ledger/types.ts'
import { type ActPhrase, phrase, withPhraseText } from './phrases.ts'
import type { RecordedAct } from './types.ts'

interface Work {
  readonly owner: number
  readonly what: 'shuffle' | 'decryption'
  /** The hash of the whole shuffle or decryption, in hexadecimal. */
  readonly hash: string
}

/** Lists the accepted shuffles and decryptions. */
function acceptedWork({ mixing, decryptions }: ElectionRecord): readonly Work[] {
  if (mixing === undefined) return []
  return [
    ...mixing.shuffles.map(({ owner, hash }) => ({ owner, what: 'shuffle', hash: toHex(hash) }) as const),
    ...decryptions.map(
      ({ owner, decryption }) => ({ owner, what: 'decryption', hash: toHex(decryption) }) as const,
    ),
  ]
}

/** Returns the number of parts needed to publish a whole shuffle or decryption. */
function partCount({ draft: { questions }, voted, review }: ElectionRecord, what: Work['what']): number {
  if (review !== undefined) return 1

  const rows = countWhere(questions, isNumbers)
  const sums = sumOf(questions, choiceCount)
  const bytes = what === 'shuffle' ? shuffleBytes(rows, voted) : decryptionBytes(sums + rows * voted)
  return Math.max(1, Math.ceil(bytes / MAX_MIXING_PART_BYTES))
}

/** Lists all parts of the accepted shuffles and decryptions. Each part must be a transaction on the chain. */
export function workParts(record: ElectionRecord): readonly (Work & { readonly index: number })[] {
  return acceptedWork(record).flatMap((work) =>
    tabulate(partCount(record, work.what), (index) => ({ ...work, index })),
  )
}

/**
 * The parts that a trustee published for one shuffle or decryption. `hash` is whatever the trustee claims, so
 * a rejected publication can have the same hash as an accepted one.
 */
interface Publication {
  readonly author: string | undefined
  readonly hash: string
  readonly parts: RecordedAct[]
}

function groupPublications(acts: readonly RecordedAct[]): readonly Publication[] {
  const publications: Publication[] = []
  const latest = new Map<string | undefined, Publication>()
  for (const act of acts) {
    if (act.work === undefined) continue
    const author = act.by?.publicKey
    const { hash, index } = act.work
    const begun = latest.get(author)
    const publication =
      index > 0 && begun?.hash === hash ? begun : { author, hash, parts: [] as RecordedAct[] }
    if (publication !== begun) publications.push(publication)
    publication.parts.push(act)
    latest.set(author, publication)
  }
  return publications
}

/** Finds the publications that are accepted or still incomplete, according to the record. */
function classifyPublications(
  { record, ceremony }: ElectionWithCeremony,
  publications: readonly Publication[],
): ReadonlyMap<Publication | undefined, Work['what'] | 'going-on'> {
  const { draft, mixing, review } = record
  const publishedBy = (owner: number): readonly Publication[] => {
    const key = toHex(allTrustees(draft)[placeOfOwner(draft, ceremony, owner)]!.publicKey)
    return publications.filter(({ author }) => author === key)
  }

  const standings = new Map<Publication | undefined, Work['what'] | 'going-on'>()
  if (review !== undefined) {
    for (const { kind, owner, step, outcome } of [
      ...review.arriving,
      ...review.waiting,
      ...review.accepted,
    ]) {
      if (kind !== 'shuffle' && kind !== 'decryption') continue
      const announced = publishedBy(owner).find(({ parts }) => (parts[0]?.work?.step ?? 0) === step)
      standings.set(announced, outcome === undefined ? 'going-on' : kind)
    }
    return standings
  }

  for (const { owner, hash } of mixing?.publications ?? [])
    standings.set(
      publishedBy(owner).findLast((publication) => publication.hash === toHex(hash)),
      'going-on',
    )

  for (const { owner, what, hash } of acceptedWork(record)) {
    const count = partCount(record, what)
    const whole = publishedBy(owner).filter(({ parts }) => parts.length >= count)
    // The hash alone does not identify the accepted publication, so use the order too. A trustee's accepted
    // shuffle is the first one after its invalid shuffles. Its accepted decryption is its last publication.
    const fault = mixing?.faults.find(
      (candidate) => candidate.owner === owner && candidate.kind === 'false-shuffle',
    )
    const candidates = what === 'shuffle' ? whole.slice(0, (fault?.times ?? 0) + 1) : whole
    standings.set(
      candidates.findLast((publication) => publication.hash === hash),
      what,
    )
  }
  return standings
}

/** Merges the parts of each shuffle or decryption into one act, which takes the position of the last part. */
export function joinWorkParts(
  election: ElectionWithCeremony,
  acts: readonly RecordedAct[],
): readonly RecordedAct[] {
  const publications = groupPublications(acts)
  const standings = classifyPublications(election, publications)
  const byLastPart = indexBy(publications, (publication) => publication.parts.at(-1))

  return acts.flatMap((act) => {
    const { work, ...rest } = act
    if (work === undefined) return [act]
    const publication = byLastPart.get(act)
    if (publication === undefined) return []

    const parts = publication.parts.length
    const inParts = (act: ActPhrase) => withPhraseText(parts === 1 ? act : phrase('inParts', { act, parts }))
    const standing = standings.get(publication)
    if (standing === undefined) return [{ ...rest, ...inParts(phrase('workRejected')) }]
    if (standing !== 'going-on') {
      const kind = standing === 'shuffle' ? 'shuffled' : 'decrypted'
      return [{ ...rest, kind, ...inParts(phrase(kind)) }]
    }

    const isAwaited = statusOf(election.record) === 'decrypting'
    const wording = election.record.review
      ? phrase('workAnnounced')
      : phrase('workBegun', { parts, isAwaited })
    return [{ ...rest, ...withPhraseText(wording) }]
  })
}

/** Says why a trustee's shuffle or decryption was skipped. `place` is the trustee's position in the draft. */
export function describeMixingFault(
  draft: ElectionDraft,
  place: number,
  { kind, times }: Mixing['faults'][number],
): ActPhrase {
  const act = phrase(kind, { name: allTrustees(draft)[place]?.name ?? '' })
  return times === 1 ? act : phrase('repeated', { act, times })
}
