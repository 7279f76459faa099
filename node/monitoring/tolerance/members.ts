/** Reads from the chain which nodes the validators run or ran, and which node has each trustee's key. */
import { toHex } from '../../../core/base/bytes.ts'
import type { Amended } from '../../../core/ledger/state/amendments.ts'
import type { GenesisValidator, Party } from '../../../core/ledger/types.ts'
import type { PeerName } from '../../../network/types.ts'
import { peerOfValidator } from '../../chain/validators/validator-peers.ts'

/** All keys are in hexadecimal. */
export interface Members {
  /** The present, former and decided validators by their keys, the earliest first. */
  readonly validators: ReadonlyMap<string, { readonly name: string; readonly peer: PeerName | undefined }>
  readonly peers: ReadonlySet<PeerName>
  /** For a trustee's key, the key of the validator that had the same name when the trustee joined. */
  readonly holders: ReadonlyMap<string, string>
}

export function listMembers({ genesis, inside }: Amended): Members {
  const validators = new Map<string, { name: string; peer: PeerName | undefined }>()
  const keyByName = new Map<string, string>()
  const holders = new Map<string, string>()
  const addValidator = (validator: GenesisValidator): void => {
    validators.set(toHex(validator.publicKey), { name: validator.name, peer: peerOfValidator(validator) })
    keyByName.set(validator.name, toHex(validator.publicKey))
  }
  const addTrustee = ({ name, publicKey }: Party): void => {
    const holder = keyByName.get(name)
    if (holder !== undefined) holders.set(toHex(publicKey), holder)
  }

  genesis.validators.forEach(addValidator)
  genesis.trustees.forEach(addTrustee)
  for (const { measure, isAccepted } of inside.amendments) {
    if (measure.kind === 'addresses') {
      const validator = validators.get(toHex(measure.validator))
      if (validator !== undefined) validator.peer = peerOfValidator(measure)
    }
    if (measure.kind !== 'offices' || !isAccepted) continue
    for (const { office, joining } of measure.changes)
      if (office === 'validator' && joining) addValidator(joining)
    for (const { office, joining } of measure.changes)
      if (office === 'trustee' && joining) addTrustee(joining)
  }
  return { validators, holders, peers: new Set([...validators.values()].flatMap(({ peer }) => peer ?? [])) }
}
