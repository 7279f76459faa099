/**
 * A genesis file must name an administrator and a registrar. If the founders have no card for an office, they
 * name a placeholder, which the first holder replaces. So an operator never has to make a clerk's key.
 */
import { equalBytes, utf8 } from '../../core/base/bytes.ts'
import { sha256 } from '../../core/crypto/hash.ts'
import { isStrictPublicKey } from '../../core/crypto/signatures.ts'
import type { Genesis, Party } from '../../core/ledger/types.ts'

const NAME = '(vacant)'

/** Returns the placeholder. Its public key is a hash, so its private key is unknown to everybody. */
export function vacancy(): Party {
  for (let attempt = 0; ; attempt++) {
    const publicKey = sha256(utf8(`psephos/vacancy/1|${attempt}`))
    if (isStrictPublicKey(publicKey)) return { name: NAME, publicKey }
  }
}

export function isVacancy({ name, publicKey }: Party): boolean {
  return name === NAME && equalBytes(publicKey, vacancy().publicKey)
}

/** Whether the network still lacks an administrator or a registrar. */
export function hasVacancy({ administrators, registrars }: Genesis): boolean {
  return administrators.every(isVacancy) || registrars.every(isVacancy)
}
