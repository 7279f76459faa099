/** Exports what `psephos trustee forget` needs to see which elections a home's keys open. */

export { deriveCeremonySecrets, hasPublishedStep, type SecretHolder } from './dkg-secrets.ts'
