/** Creates the cards of a network's founders. Everything in them is derived from names. */
import { toHex } from '../../../core/base/bytes.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import type { OfficeCard, OfficeFields, ValidatorCard, ValidatorFields } from '../../../node/home/card.ts'
import { signCard } from '../../../node/keys/files/cards.ts'
import { keyOf, privateKeyOf } from '../basics/parties.ts'

/** The creation time of the cards. */
export const MADE = '2027-01-04T09:00:00.000Z'

/**
 * Creates the card of an institution. The keys are those of `NAME` and `trustee of NAME`, unless the fields
 * contain others.
 */
export function anInstitution(
  name: string,
  { owner = name, ...fields }: Partial<Omit<ValidatorFields, 'office'>> & { readonly owner?: string } = {},
): ValidatorCard {
  return signCard(
    {
      office: 'validator',
      name,
      publicKey: toHex(keyOf(owner)),
      trustee: toHex(keyOf(`trustee of ${owner}`)),
      addresses: [
        `/dns4/${owner.toLowerCase()}.example/tcp/7000/p2p/${derivePeerName(privateKeyOf(`host of ${owner}`))}`,
      ],
      made: MADE,
      ...fields,
    },
    [privateKeyOf(owner), privateKeyOf(`trustee of ${owner}`)],
  )
}

/** Creates the card of an administrator or registrar. */
export function anOffice(office: OfficeFields['office'], name: string, made: string = MADE): OfficeCard {
  return signCard({ office, name, publicKey: toHex(keyOf(name)), made }, [privateKeyOf(name)])
}
