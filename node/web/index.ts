/** Exports the pages' files, settings and certificate for the apps. The validator does not import it. */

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
export * from '../system/http/closed-port.ts'
export { ServerCloser } from '../system/http/server-closer.ts'
export { type HttpAddress, parseListenAddress } from '../system/listen-address.ts'
export { MemoryQuota } from '../system/memory-quota.ts'
export { RequestQueue } from '../system/request-queue.ts'
export { createBroker, sanitiseAcmeProblem } from '../web-host/broker.ts'
export { type WatchedCertificate, watchTlsCertificateFiles } from '../web-host/certificate-watch.ts'
export * from '../web-host/hosts.ts'
export { loadAcmeRootCertificates, readTlsCertificate } from '../web-host/tls-certificate.ts'
export { AcmeStore } from './acme/store.ts'
export { buildBlockJson } from './api/chain.ts'
export type { BlockDetails } from './api/chain-types.ts'
export { GENESIS_FILE, loadSiteFiles, type SiteFile, type SiteOptions } from './files.ts'
export { createTlsServer } from './tls-server.ts'
