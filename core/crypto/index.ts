/**
 * Provides hashes, Ed25519 signatures, the Ed25519 group, and the arithmetic for verifying proofs. The code
 * in this folder is pure and knows nothing about elections.
 */
export type {
  CiphertextCommitments,
  CiphertextEquation,
  CiphertextGroup,
  DiscreteLogs,
  EncodedPair,
  GroupArithmetic,
  PowerCommitments,
  PowerStatement,
  SchnorrCommitment,
  SchnorrStatement,
  WeightedPoints,
} from './arithmetic.ts'
export * from './batch.ts'
export * from './batch-size.ts'
export { bulkFor, sumOfPoints } from './bulk.ts'
export { bulkSecretsFor } from './bulk-secrets.ts'
export * from './coordinates.ts'
export * from './eighths.ts'
export {
  decodeCurvePoint,
  encodePoint,
  encodePoints,
  GENERATOR,
  IDENTITY,
  modOrder,
  multiply,
  ORDER,
  POINT_BYTES,
  type Point,
  type PointRejection,
  pointsToHex,
  pointToHex,
  precompute,
  SCALAR_BYTES,
} from './group.ts'
export { deriveBytes, deriveScalar, deriveShortWeights, hashToScalar, sha256, sha256Hex } from './hash.ts'
export { MAX_BATCH_POINTS, MAX_BULK_PAIRS, MAX_LOGARITHM } from './limits.ts'
export type { SecretSum } from './plain-secrets.ts'
export { GOOD_POINT, MALFORMED_POINT, OUTSIDE_SUBGROUP, type PointValidity } from './point-validity.ts'
export {
  arithmetic,
  decodePoint,
  decodePoints,
  findPointFaults,
  linearCombination,
  loadArithmetic,
  pointFromHex,
} from './points.ts'
export * from './random.ts'
export { loadSecrets, multiplySecret, multiplySecrets } from './secrets.ts'
export {
  createSigner,
  isStrictPublicKey,
  isStrictSignature,
  PRIVATE_KEY_BYTES,
  PUBLIC_KEY_BYTES,
  pointOfKey,
  publicKeyOf,
  SIGNATURE_BYTES,
  type Signer,
  secretScalarOf,
  sign,
  verifySignature,
} from './signatures.ts'
