/** Exports an institution's directory: its settings, card, keys and records, its owner and its service. */

export {
  type Card,
  createUnsignedTrusteeCard,
  decodeCard,
  decodeTrusteeCard,
  encodeCard,
  encodeCardSigningBytes,
  extractTrusteeCard,
  isValidPartyName,
  listCardPublicKeys,
  type OfficeCard,
  requireValidPartyName,
  signCard,
  type TrusteeCard,
  type ValidatorCard,
  verifyCard,
} from './card.ts'
export {
  checkpointPath,
  loadCheckpoint,
  loadCheckpointRoot,
  toGenesisRoot,
} from './checkpoint.ts'
export {
  cardPath,
  createHome,
  createHomeWithoutGenesis,
  createObserverHome,
  dataPaths,
  genesisPath,
  type Home,
  homeKeyFiles,
  isHomeWithoutGenesis,
  listKeySetNumbers,
  loadHomeWithKeys,
  memoizePassphraseProvider,
  OTHER_LINE_ENDS,
  type PublicHome,
  parseGenesisOrThrow,
  pathExists,
  peerIdPath,
  readHome,
  readPartialHome,
  readSettings,
  requireNotBackup,
  settingsPath,
} from './home.ts'
export { deleteTemporaryKeyFiles, KEYS_LOCKED, withKeyFilesLock } from './key-lock.ts'
export { addKeySet, destroyKeySets, handOverKeySets, judgeKey, type KeyStanding } from './key-sets.ts'
export {
  decodeKeyFile,
  encodeKeyFile,
  generateNodeKeys,
  type KeySet,
  listKeySets,
  loadKey,
  type PassphraseProvider,
  readHttpToken,
  readKeyFile,
  requireHttpToken,
  saveKey,
} from './keys/keys.ts'
export {
  decodeKeystore,
  findPassphraseError,
  hexSchema,
  isKeystore,
  type KeyProtection,
  normalisePassphrase,
} from './keys/keystore.ts'
export { MAX_KEY_FILE_BYTES, MAX_KEY_SETS } from './keys/limits.ts'
export { createPracticeKey, requireNonPracticeKey } from './keys/practice.ts'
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
} from './keys/trustee-months.ts'
export { deriveTrusteePublicKey, deriveTrusteeSigningKey } from './keys/trustee-secrets.ts'
export {
  CARD_LIFETIME_MS,
  MAX_ADDRESS_LENGTH,
  MAX_CARD_BYTES,
  MAX_LISTEN_ADDRESSES,
  MAX_NAME_LENGTH,
  MAX_PEER_ADDRESSES,
  MAX_SETTINGS_CHARACTERS,
} from './limits.ts'
export { hasHadBlocks } from './lost-data.ts'
export { loadBackupFolder, loadHomeNote, saveHomeNote } from './notes.ts'
export {
  accessNamedPath,
  dropRootPermanently,
  type HomeOwner,
  isPathInFolder,
  runAsHomeOwner,
} from './owner.ts'
export { type ProtectedKeys, setHomeKeysPassphrase, setKeyFilePassphrase } from './protect-keys.ts'
export { createSettingsReloader } from './reload.ts'
export { listOutdatedSettings } from './running-settings.ts'
export {
  detectStartStopCommands,
  isSystemdHome,
  isSystemdUnitEnabled,
  LOCAL_UNITS,
  logPath,
  pidPath,
  SERVICE_HOMES,
  setupChoicesPath,
  systemdUnitNameOf,
} from './service.ts'
export {
  applyDefaultSettings,
  type CheckedSettings,
  checkSettings,
  describeSetting,
  formatSettingError,
  formatSettingsYaml,
  type NodeSettings,
  SETTING_NAMES,
  type SettingError,
} from './settings.ts'
export {
  decodeTrusteeBackup,
  decryptTrusteeBackup,
  encryptTrusteeBackup,
  type TrusteeBackup,
} from './trustee-backup.ts'
export {
  type ForgettingRecord,
  keyForgettingRecordPath,
  loadKeyForgettingRecord,
  savePendingForgettingRecord,
  settlePendingForgettingRecords,
} from './trustee-forgotten.ts'
export { parseYaml } from './yaml-file.ts'
