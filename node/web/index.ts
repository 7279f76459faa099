/** Serves the web pages, and answers the queries of browsers and other software. */

export { CHECKPOINT_FILE, parseSite, SITE_FILE, type SiteSettings } from '../../client/site.ts'
export { guardHttp, hostOfIp } from '../../network/index.ts'
export { type WatchedCertificate, watchCertificate } from './certificate-watch.ts'
export { GENESIS_FILE, type SiteFile, type SiteOptions, siteFiles } from './files.ts'
export type { HttpHeaders } from './headers.ts'
export { type HttpAddress, httpSockets, parseHttpListen } from './listen-address.ts'
export { MemoryQuota, RequestQueue } from './request-queue.ts'
export { type RunningWeb, startWeb, type WebOptions } from './server.ts'
export {
  type AcmeSettings,
  challengeAddress,
  hostOf,
  LETS_ENCRYPT,
  PAGES_SETTINGS,
  type PagesSettings,
  pagesSettingErrors,
} from './settings.ts'
export { type CertificateError, loadRoots, readCertificate } from './tls-certificate.ts'
