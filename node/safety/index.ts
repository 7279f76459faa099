/** Exports what commands need of the guards: the consent of an operator, and the records of a trustee. */

export { type ConsentWait, OperatorConsent } from '../home/consent.ts'
export {
  DISCLOSURE_WARNING,
  describeCountPatience,
  describeRestoreMarkCause,
  SECOND_COUNT_WARNING,
} from './trustee-advice.ts'
export { openDecryptionRecords, type WaitingDecryption } from './trustee-decryptions.ts'
