/**
 * AES-CCM. It has an index of its own, because loading it computes the tables of AES, and most processes and
 * threads encrypt nothing.
 */
export { CCM_NONCE_BYTES, CCM_TAG_BYTES, decryptCcm, encryptCcm, MAX_CCM_BYTES } from './ccm.ts'
