/** Exports the server of the web pages and the API, with its files, settings and certificate. */

export { CHECKPOINT_FILE, parseSite, SITE_FILE, type SiteSettings } from '../../client/site.ts'
export { hostOfIp, limitHttpSocketsAndRequests } from '../../network/index.ts'
export { MAX_HOSTS } from '../home/limits.ts'
export {
  type AcmeSettings,
  acmeListenAddressOf,
  findPagesSettingErrors,
  hostnameOfUrl,
  LETS_ENCRYPT,
  PAGES_SETTINGS,
  type PagesSettings,
} from '../home/pages-settings.ts'
export { type HttpAddress, parseListenAddress } from '../system/listen-address.ts'
export { MemoryQuota, RequestQueue } from '../system/request-queue.ts'
export { AcmeStore } from './acme/store.ts'
export { buildBlockJson } from './api/chain.ts'
export type { BlockDetails } from './api/chain-types.ts'
export { type WatchedCertificate, watchTlsCertificateFiles } from './certificate-watch.ts'
export * from './closed-port.ts'
export { GENESIS_FILE, loadSiteFiles, type SiteFile, type SiteOptions } from './files.ts'
export * from './hosts.ts'
export * from './server.ts'
export { ServerCloser } from './server-closer.ts'
export { loadAcmeRootCertificates, readTlsCertificate } from './tls-certificate.ts'
export { createTlsServer } from './tls-server.ts'
