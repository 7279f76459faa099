/** Exports an institution's directory: its settings, card and records, its owner and its service. */

export { adviseStatus, adviseStopping, NEEDING_TYPED_HOME, namePresetHome, omitHome } from './advice.ts'
export {
  type Card,
  decodeCard,
  decodeTrusteeCard,
  encodeCard,
  encodeCardSigningBytes,
  extractTrusteeCard,
  isValidPartyName,
  listCardPublicKeys,
  type OfficeCard,
  requireValidPartyName,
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
  dataPaths,
  genesisPath,
  homeKeyFiles,
  isHomeWithoutGenesis,
  listKeySetNumbers,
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
export { judgeKey, type KeyStanding } from './key-standing.ts'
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
export { parseYaml } from './yaml-file.ts'
