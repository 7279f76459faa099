/**
 * AES-CCM has its own index file, because loading it computes the AES tables, and most processes and threads
 * encrypt nothing.
 */
export { CCM_NONCE_BYTES, CCM_TAG_BYTES, decryptCcm, encryptCcm, MAX_CCM_BYTES } from './ccm.ts'
