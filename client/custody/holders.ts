/**
 * Finds out who can really decrypt an election, and who decides which voters are on its roll. The names in a
 * draft prove nothing, because the administrator can write any name there. This module therefore compares the
 * draft's keys with the certified keys of the network's trustees, registrars and administrators.
 */

import { toHex } from '../../core/base/bytes.ts'
import { countWhere, without } from '../../core/base/lists.ts'
import { present } from '../../core/base/present.ts'
import { memberNumber } from '../../core/ledger/dkg/ceremony.ts'
import { provisionsOf } from '../../core/ledger/record/course.ts'
import { findNamedCodeMaker } from '../../core/ledger/record/maker.ts'
import { registrarsOf } from '../../core/ledger/record/registrars.ts'
import { allTrustees } from '../../core/ledger/record/trustees.ts'
import type { Ceremony, ElectionRecord, Party } from '../../core/ledger/types.ts'
import type { Custody, KeyHolder } from '../api.ts'
import type { CertifiedGenesis } from '../types.ts'
import { loneValidatorOf } from './lone-validator.ts'

/** An election, or a draft that is not published yet. */
export interface CustodySubject {
  readonly record: Pick<ElectionRecord, 'draft' | 'companion' | 'course' | 'requests'> & {
    readonly administrator?: Uint8Array | undefined
    readonly roll?: ElectionRecord['roll']
  }
  /**
   * The key ceremony, which might have left out some trustees. If this field is absent, all of the draft's
   * trustees are assumed to take part.
   */
  readonly ceremony?: Ceremony | undefined
}

/** The network's certified trustees, registrars and administrators. */
export type CertifiedOffices = Pick<CertifiedGenesis, 'institutionOf' | 'nameOf' | 'lone'>

/**
 * Works out who holds shares of an election's key, and which holders can decrypt without the others.
 *
 * `alone` and `outsideSuffice` take every trustee of the draft into account, even one that was left out of
 * the election's key ceremony. Such a trustee can still hold a share of an exchange's key, because an
 * exchange has its own ceremony.
 */
export function custodyOf({ record, ceremony }: CustodySubject, offices: CertifiedOffices): Custody {
  const { draft, administrator } = record
  const mandatoryCount = draft.mandatoryTrustees.length
  const holders = allTrustees(draft).map((party) => keyHolder(party, offices))
  const mandatory = holders.slice(0, mandatoryCount)
  const sharing = holders.slice(mandatoryCount)
  const members = sharing.filter(
    (_, i) => ceremony === undefined || memberNumber(ceremony, mandatoryCount + i) !== undefined,
  )
  const leftOut = without(sharing, members)

  const threshold = draft.trusteeThreshold
  const suffice = (isInGroup: (holder: KeyHolder) => boolean): boolean =>
    mandatory.every(isInGroup) && countWhere(sharing, isInGroup) >= threshold
  // An institution that has changed its key can appear several times among a draft's trustees.
  const distinct = holders.filter(
    (holder, i) => holders.findIndex((other) => isSameHolder(holder, other)) === i,
  )

  const nameOf = (office: 'administrator' | 'registrar', key: Uint8Array): string =>
    offices.nameOf(office, key) ?? toHex(key).slice(0, 16)
  const registrars = registrarsOf(record).map((key) => nameOf('registrar', key))
  const maker = findNamedCodeMaker(record)
  const signer = administrator && nameOf('administrator', administrator)
  const { administratorName = '', credentialAuthorityName = '' } = draft
  const loneValidator = loneValidatorOf(record, offices.lone)

  return present({
    mandatory,
    members,
    ...(leftOut.length > 0 && { leftOut }),
    threshold,
    alone: distinct.filter((holder) => suffice((other) => isSameHolder(holder, other))),
    outsideSuffice: suffice(({ standing }) => standing === 'outside'),
    loneValidator,
    registrars,
    registrarThreshold: draft.registrarThreshold,
    ...(provisionsOf(record).returnCodes && { printer: registrars[0]! }),
    // The codes of an accepted roll stay with its publisher, also if the seat passes to a successor.
    maker: maker && nameOf('registrar', record.roll?.registrar ?? maker),
    administrator: signer,
    ...(!['', signer].includes(administratorName) && {
      claimedAdministrator: sanitiseName(administratorName),
    }),
    ...(!['', ...registrars].includes(credentialAuthorityName) && {
      claimedCredentialAuthority: sanitiseName(credentialAuthorityName),
    }),
  })
}

/**
 * Identifies a draft's trustee by its key. If the network has certified the key, the result has the certified
 * name instead of the name in the draft.
 */
export function keyHolder({ name, publicKey }: Party, offices: CertifiedOffices): KeyHolder {
  const seated = offices.institutionOf(publicKey)?.holder.name
  const certified = seated ?? offices.nameOf('trustee', publicKey)
  const key = toHex(publicKey)
  if (certified === undefined) return { name: sanitiseName(name), publicKey: key, standing: 'outside' }
  return { name: certified, publicKey: key, standing: seated === undefined ? 'former' : 'network' }
}

function isSameHolder(a: KeyHolder, b: KeyHolder): boolean {
  if (a.standing === 'outside' || b.standing === 'outside') return a.publicKey === b.publicKey
  return a.name === b.name
}

/**
 * Maximum displayed length of a name chosen by the administrator. A longer name could push the warning next
 * to it out of sight.
 */
const NAME_MAX = 64

/**
 * Removes line breaks, text direction marks and quotation marks from a name, and truncates it. A malicious
 * name could use these characters to hide or fake the surrounding text.
 */
function sanitiseName(name: string): string {
  const characters = [...name.replace(/[\p{C}\p{Z}"“”„‟«»「」＂″]+/gu, ' ').trim()]
  return characters.length > NAME_MAX ? `${characters.slice(0, NAME_MAX).join('')}…` : characters.join('')
}
