/** Exports the keys of a home for the commands, which create, protect, rotate and back them up. */

export { createUnsignedTrusteeCard, signCard } from './files/cards.ts'
export {
  createHome,
  createHomeWithoutGenesis,
  createObserverHome,
  type Home,
  loadHomeWithKeys,
} from './files/home-keys.ts'
export {
  decodeKeyFile,
  encodeKeyFile,
  generateNodeKeys,
  loadKey,
  memoizePassphraseProvider,
  type PassphraseProvider,
  saveKey,
} from './files/key-files.ts'
export { addKeySet, destroyKeySets } from './files/key-sets.ts'
export {
  decodeKeystore,
  findPassphraseError,
  isKeystore,
  type KeyProtection,
  normalisePassphrase,
} from './files/keystore.ts'
export { createPracticeKey, requireNonPracticeKey } from './files/practice.ts'
export { type ProtectedKeys, setHomeKeysPassphrase, setKeyFilePassphrase } from './files/protect-keys.ts'
export {
  decodeTrusteeBackup,
  decryptTrusteeBackup,
  encryptTrusteeBackup,
  type TrusteeBackup,
} from './files/trustee-backup.ts'
export {
  type ForgettingRecord,
  keyForgettingRecordPath,
  loadKeyForgettingRecord,
  savePendingForgettingRecord,
  settlePendingForgettingRecords,
} from './files/trustee-forgotten.ts'
export { handOverKeySets } from './hand-over.ts'
export { type KeySet, listKeySets, type NodeKeys } from './key-set.ts'
export { MAX_KEY_FILE_BYTES, MAX_KEY_SETS } from './limits.ts'
export { readHttpToken, readKeyFile, requireHttpToken } from './private-file.ts'
export {
  createFirstMonthKey,
  decodeTrusteeRoots,
  deriveMonthKey,
  encodeTrusteeRoots,
  formatMonth,
  type MonthKey,
  parseMonth,
  type TrusteeKeys,
  timeToMonthNumber,
} from './trustee-months.ts'
export { deriveTrusteePublicKey, deriveTrusteeSigningKey } from './trustee-secrets.ts'
export { encodeUnlockedKeys, hideKeys } from './unlocked-keys.ts'
