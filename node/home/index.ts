/** Exports an institution's directory: its settings, card, keys and records, its owner and its service. */

export {
  createKeys,
  encodeKeyFile,
  loadKey,
  openKey,
  type PassphraseProvider,
  readHttpToken,
  readKeyFile,
  saveKey,
} from '../keys/keys.ts'
export {
  decodeKeystore,
  findPassphraseError,
  isKeystore,
  type KeyProtection,
  normalisePassphrase,
} from '../keys/keystore.ts'
export { MAX_KEY_FILE_BYTES } from '../keys/limits.ts'
export { createPracticeKey, requireNonPracticeKey } from '../keys/practice.ts'
export {
  deriveMonthKey,
  joinTrusteeKeys,
  type MonthKey,
  monthFromText,
  monthOf,
  monthText,
  splitTrusteeKeys,
  type TrusteeKeys,
} from '../keys/trustee-months.ts'
export { deriveTrusteeSigningKey, trusteePublicKey } from '../keys/trustee-secrets.ts'
export {
  type Card,
  createTrusteeCard,
  decodeCard,
  decodeTrusteeCard,
  encodeCard,
  extractTrustee,
  isPartyName,
  keysOf,
  type OfficeCard,
  requirePartyName,
  signCard,
  signedBytes,
  type TrusteeCard,
  type ValidatorCard,
  verifyCard,
} from './card.ts'
export { checkpointPath, foundingTrust, loadCheckpoint, loadTrustRoot } from './checkpoint.ts'
export {
  askOnlyOnce,
  cardPath,
  createHome,
  createHomeOfNoNetwork,
  createObserverHome,
  dataPaths,
  exists,
  genesisPath,
  type Home,
  homeKeyFiles,
  isOfNoNetwork,
  OTHER_LINE_ENDS,
  openHome,
  type PublicHome,
  peerIdPath,
  readAnyHome,
  readHome,
  readSettings,
  requireGenesis,
  requireNotBackup,
  settingsPath,
} from './home.ts'
export { sweepKeyDrafts, withKeyLock } from './key-lock.ts'
export {
  CARD_LIFETIME_MS,
  MAX_ADDRESS_LENGTH,
  MAX_CARD_BYTES,
  MAX_LISTEN_ADDRESSES,
  MAX_NAME_LENGTH,
  MAX_PEER_ADDRESSES,
  MAX_SETTINGS_CHARACTERS,
} from './limits.ts'
export { loadNote, saveNote } from './notes.ts'
export { asCaller, asOwner, type HomeOwner, isWithin, stayOwner } from './owner.ts'
export { type ProtectedKeys, protectHome, protectKey } from './protect-keys.ts'
export { createReload } from './reload.ts'
export {
  choicesPath,
  hasUnit,
  isServiceHome,
  LOCAL_UNITS,
  logPath,
  pidPath,
  SERVICE_HOMES,
  serviceCommands,
  unitOf,
} from './service.ts'
export {
  type CheckedSettings,
  checkSettings,
  describeSetting,
  formatSettings,
  type NodeSettings,
  SETTING_NAMES,
  type SettingError,
  settingErrorText,
  withDefaults,
} from './settings.ts'
export { causeText, SECOND_COUNT_WARNING } from './trustee-advice.ts'
export { decodeBackup, encodeBackup, openBackup, type TrusteeBackup } from './trustee-backup.ts'
export { openDecryptions, type WaitingDecryption } from './trustee-decryptions.ts'
export {
  beginForgettingRecord,
  type ForgettingRecord,
  forgettingPath,
  loadForgettingRecord,
  settleForgettingRecords,
} from './trustee-forgotten.ts'
export { parseYaml } from './yaml-file.ts'
