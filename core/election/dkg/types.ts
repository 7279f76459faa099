/**
 * The types of the key ceremony, a distributed key generation (DKG; specification 4.6). Members are numbered
 * from 1.
 */
import type { Point } from '../../crypto/group.ts'
import type { Proof } from '../types.ts'

/** The number of members, and how many members are needed to decrypt: 1 <= threshold <= size. */
export interface CeremonyContext {
  readonly size: number
  readonly threshold: number
}

/** The private keys of one trustee for one attempt at a ceremony (4.6.1). Both keys are in 0..q-1. */
export interface CeremonyKeys {
  readonly signing: bigint
  readonly decryption: bigint
}

/** The keys in a certificate (4.6.2), and its signature. */
export interface TrusteeCertificate {
  readonly verification: Point
  readonly encryption: Point
  readonly signature: Proof
}

/**
 * The data needed to create or verify a polynomial: the context, the verified certificates of all members,
 * and the dealer's index, counted from 1.
 */
export interface PolynomialPlace {
  readonly context: CeremonyContext
  readonly certificates: readonly TrusteeCertificate[]
  readonly index: number
}

/** A dealer's commitments A_0, A_1, ... to its `threshold` coefficients, and its two signatures (4.6.4). */
export interface PublicPolynomial {
  readonly coefficients: readonly Point[]
  readonly signature: Proof
  /** Signature over all certificates and the coefficients. */
  readonly certificatesSignature: Proof
}

/**
 * An encrypted message (specification 4.6.1), as created by `send` (4.6.3). The points are known to be in the
 * group; `data` is unchecked.
 */
export interface EncryptedMessage {
  readonly alpha: Point
  readonly beta: Point
  readonly data: Uint8Array
}

/** An encrypted share: `send(sk_i, ek_j, {"secret":...})`. */
export type EncryptedShare = EncryptedMessage

/**
 * The data needed to verify a share: the verified certificates of the dealer and the recipient, the
 * recipient's index (counted from 1), and the dealer's verified coefficients.
 */
export interface SharePlace {
  readonly dealer: TrusteeCertificate
  readonly recipient: TrusteeCertificate
  readonly index: number
  readonly coefficients: readonly Point[]
}

/** A recipient's claim that a share is bad. It includes the secret that decrypts the share. */
export interface Complaint {
  /** The share's alpha to the power of the recipient's decryption key dk. */
  readonly sharedSecret: Point
  /** Proof of log_g(ek) = log_alpha(sharedSecret). */
  readonly proof: Proof
}
