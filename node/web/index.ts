/** Serves the web pages, and answers the queries of browsers and other software. */

export { CHECKPOINT_FILE, parseSite, SITE_FILE, type Site } from '../../client/site.ts'
export { guardHttp, hostOfIp } from '../../network/index.ts'
export { type CertificateFault, loadRoots, readCertificate } from './certificate.ts'
export { type KeptCertificate, watchCertificate } from './certificate-watch.ts'
export { GENESIS_FILE, type SiteFile, type SiteOptions, siteFiles } from './files.ts'
export type { Headers } from './headers.ts'
export { type HttpAddress, httpSockets, parseHttpListen } from './listen.ts'
export { RequestQueue, Room } from './request-queue.ts'
export { type RunningWeb, startWeb, type WebOptions } from './server.ts'
export {
  type AcmeSettings,
  challengePlace,
  hostOf,
  LETS_ENCRYPT,
  PAGES_SETTINGS,
  type PagesSettings,
  pagesFaults,
} from './settings.ts'
