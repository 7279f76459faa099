/** Exports the server of the web pages and the API, with its files, settings and certificate. */

export { CHECKPOINT_FILE, parseSite, SITE_FILE, type SiteSettings } from '../../client/site.ts'
export { guardHttp, hostOfIp } from '../../network/index.ts'
export { AcmeStore } from './acme/store.ts'
export { describeBlock } from './api/chain.ts'
export type { BlockDetails } from './api/chain-types.ts'
export { type WatchedCertificate, watchCertificate } from './certificate-watch.ts'
export { type ClosedPort, describeClosedPort } from './closed-port.ts'
export { GENESIS_FILE, loadSiteFiles, type SiteFile, type SiteOptions } from './files.ts'
export { chooseOtherHosts } from './hosts.ts'
export { MAX_HOSTS } from './limits.ts'
export { type HttpAddress, parseHttpListen } from './listen-address.ts'
export { MemoryQuota, RequestQueue } from './request-queue.ts'
export { type RunningWeb, startWeb, type WebOptions } from './server.ts'
export { ServerCloser } from './server-closer.ts'
export {
  type AcmeSettings,
  challengeAddressOf,
  findPagesSettingErrors,
  hostOf,
  LETS_ENCRYPT,
  PAGES_SETTINGS,
  type PagesSettings,
} from './settings.ts'
export { loadRoots, readCertificate } from './tls-certificate.ts'
export { createTlsServer } from './tls-server.ts'
