/** The `Setup` event against the certified draft, roll and ceremony (specification 4.5 to 4.10). */
import type { PlainArchive } from './archive.ts'
import {
  ascends,
  base64,
  demand,
  demandSame,
  type Hex,
  hash,
  hashHex,
  hexOf,
  littleEndian,
} from './basics.ts'
import {
  combine,
  NEUTRAL,
  type PlainPoint,
  type PlainProof,
  point,
  proofBytes,
  provesKey,
  show,
  sum,
} from './group.ts'
import {
  type PlainCeremony,
  type PlainDraft,
  type PlainRecord,
  type PlainRollEntry,
  ROLL_ENTRY,
} from './record.ts'
import { list } from './ssz.ts'

export type PlainSetupQuestion =
  | Readonly<{ type?: undefined; answers: readonly string[]; blank?: boolean; min: number; max: number }>
  | Readonly<{ type: 'Lists'; value: { answers: readonly (readonly string[])[] } }>
  | Readonly<{ type: 'NonHomomorphic'; value: { answers: readonly string[] } }>

/** A trustee. `index` is its Belenios index among the members, and 0 if it is mandatory. */
export type PlainOwner = Readonly<{ signer: Hex; key: PlainPoint; index: number }>

export interface PlainSetupElection {
  readonly uuid: string
  readonly fingerprint: string
  readonly key: PlainPoint
  readonly questions: readonly PlainSetupQuestion[]
  readonly roll: readonly PlainRollEntry[]
  /** The trustees by their owner numbers, less 1. */
  readonly owners: readonly PlainOwner[]
  readonly threshold: number
}

type Signed = Readonly<{ message: string; signature: PlainProof }>
type PublicKey = Readonly<{ pok: PlainProof; public_key: Hex; signature: PlainProof }>
type Pedersen = Readonly<{
  threshold: number
  certs: readonly Signed[]
  coefexps: readonly Signed[]
  signatures: readonly PlainProof[]
  verification_keys: readonly PublicKey[]
}>
type Trustees = readonly (readonly ['Single', PublicKey] | readonly ['Pedersen', Pedersen])[]
type Certified = Readonly<{ networkId: Hex; record: PlainRecord; ceremony: PlainCeremony }>

function provedKey({ pok, public_key }: PublicKey): PlainPoint {
  const key = point(public_key)
  demand(!key.is0() && provesKey(`pok|Ed25519|${public_key}`, key, pok), "a trustee's key has a false proof")
  return key
}

function commitment({ networkId, record, ceremony }: Certified, signer: Hex, points: Hex): Hex {
  const attempt = hash(record.draft.uuid) + littleEndian(ceremony.attempt, 2)
  return hashHex(hexOf('psephos/ceremony-commitment/1') + networkId + attempt + signer + points)
}

function checkMembers(certified: Certified, item: Pedersen): { owners: PlainOwner[]; key: PlainPoint } {
  const { draft } = certified.record
  const { members } = certified.ceremony
  const { threshold, certs } = item
  const lists = [certs, item.coefexps, item.signatures, item.verification_keys]
  demand(
    threshold === draft.trusteeThreshold && lists.every(({ length }) => length === members.length),
    'the archive has other members or another threshold',
  )
  demand(
    ascends([draft.mandatoryTrustees.length - 1, ...members.map(({ place }) => place)]),
    'a member repeats',
  )
  const dealers = members.map((member, i) => {
    const signer = draft.trustees[member.place - draft.mandatoryTrustees.length]!.publicKey
    const [cert, dealt, seen, share] = [
      certs[i]!,
      item.coefexps[i]!,
      item.signatures[i]!,
      item.verification_keys[i]!,
    ]
    const { context, verification, encryption } = JSON.parse(cert.message)
    const { coefexps } = JSON.parse(dealt.message) as { coefexps: Hex[] }
    const expected = { group: 'Ed25519', size: members.length, threshold, index: i + 1 }
    demandSame([context, coefexps.length], [expected, threshold], 'a member took part in another ceremony')
    demandSame(
      [member.certificate[0], member.commitment[0], member.dealing[0]?.polynomial, member.key[0]],
      [
        verification + encryption + proofBytes(cert.signature),
        commitment(certified, signer, coefexps.join('')),
        proofBytes(dealt.signature) + proofBytes(seen) + coefexps.join(''),
        share.public_key + proofBytes(share.pok) + proofBytes(share.signature),
      ],
      "a member's messages are not the certified ones",
    )
    const signed: Signed[] = [
      cert,
      dealt,
      { message: `certs_sig|${JSON.stringify({ certs, coefexps })}`, signature: seen },
      { message: share.public_key, signature: share.signature },
    ]
    const author = point(verification)
    for (const { message, signature } of signed)
      demand(
        provesKey(`sigmsg|${message}`, author, signature),
        'a message of the ceremony has a false signature',
      )
    return { signer, key: provedKey(share), index: i + 1, coefficients: coefexps.map(point) }
  })
  const polynomial = dealers[0]!.coefficients.map((_, k) => sum(dealers.map((one) => one.coefficients[k]!)))
  for (const { key, index } of dealers) {
    const powers = polynomial.map((_, k) => BigInt(index) ** BigInt(k))
    demand(key.equals(combine(polynomial, powers)), "a member's key does not follow from the coefficients")
  }
  return { owners: dealers, key: polynomial[0]! }
}

function checkTrustees(certified: Certified, items: Trustees): { owners: PlainOwner[]; key: PlainPoint } {
  const { mandatoryTrustees, trustees } = certified.record.draft
  const kinds = [...mandatoryTrustees.map(() => 'Single'), ...(trustees.length > 0 ? ['Pedersen'] : [])]
  demandSame(
    items.map(([kind]) => kind),
    kinds,
    'the archive has other trustees than the draft',
  )
  const parts = items.map(([kind, item], place) => {
    if (kind === 'Pedersen') return checkMembers(certified, item)
    const signer = mandatoryTrustees[place]!.publicKey
    demandSame(
      certified.ceremony.mandatory[place],
      {
        commitment: [commitment(certified, signer, item.public_key)],
        key: [item.public_key + proofBytes(item.pok)],
      },
      "a mandatory trustee's key is not the certified one",
    )
    const key = provedKey(item)
    return { owners: [{ signer, key, index: 0 }], key }
  })
  return { owners: parts.flatMap(({ owners }) => owners), key: sum(parts.map(({ key }) => key)) }
}

function checkRoll(record: PlainRecord, name: Hex, lines: readonly string[]): PlainRollEntry[] {
  const entries = lines.map((line) => {
    const [credential, weight = '1'] = line.split(',')
    demand(/^[1-9]\d*$/.test(weight) && !point(credential!).is0(), 'an entry of the roll is invalid')
    return { credential: credential!, weight: Number(weight) }
  })
  demand(
    ascends(entries.map(({ credential }) => littleEndian(BigInt(`0x${credential}`), 32))),
    'the roll is unsorted',
  )
  const roll = record.roll[0]
  const totalWeight = entries.reduce((all, { weight }) => all + weight, 0)
  demandSame(
    [roll?.hash, roll?.root, roll?.voters, roll?.totalWeight],
    [name, list(ROLL_ENTRY, 2 ** 20).root(entries), entries.length, totalWeight],
    'the archive has another roll than the record',
  )
  return entries
}

function questionsOf(draft: PlainDraft): PlainSetupQuestion[] {
  return draft.questions.map(({ question, answers, blank, min, max }) =>
    min > max ? JSON.parse(answers.join('')) : { answers, ...(blank && { blank }), min, max, question },
  )
}

/** Checks the election, its trustees and its roll in the archive, and returns them. */
export function checkSetup(certified: Certified, archive: PlainArchive): PlainSetupElection {
  const { record } = certified
  const { draft } = record
  const names = archive.read<{ election: Hex; trustees: Hex; credentials: Hex }>(
    archive.payloads('Setup')[0]!,
  )
  const roll = checkRoll(record, names.credentials, archive.read(names.credentials))
  const { owners, key } = checkTrustees(certified, archive.read(names.trustees))
  demand(
    !key.equals(NEUTRAL) && show(key) === record.electionKey[0],
    "the election's key is not the trustees'",
  )
  const questions = questionsOf(draft)
  const json = {
    version: 1,
    description: draft.description,
    name: draft.name,
    group: 'Ed25519',
    public_key: show(key),
    questions,
    uuid: draft.uuid,
    administrator: draft.administratorName[0],
    credential_authority: draft.credentialAuthorityName[0],
  }
  demandSame(archive.read(names.election), json, 'the archive has another election than the draft')
  demand(names.election === record.electionHash[0], 'the archive has another election than the record')
  const threshold = draft.trustees.length > 0 ? draft.trusteeThreshold : 0
  return { uuid: draft.uuid, fingerprint: base64(names.election), key, questions, roll, owners, threshold }
}
