/** The certificate of the measured servers, and the devices of their voters. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { DeviceOptions } from '../../../../apps/cli/load/device.ts'
import { ROOT } from '../../../support/source/source-files.ts'
import { CheapTls } from './cheap-tls.ts'

export const TLS_FILES: { readonly certificate: string; readonly key: string } = {
  certificate: join(ROOT, 'test/fixtures/certificates/local.pem'),
  key: join(ROOT, 'test/fixtures/certificates/local.key'),
}

export const TLS_CA: Buffer = readFileSync(TLS_FILES.certificate)

const startTls: DeviceOptions['startTls'] = (link) => new CheapTls(link)

/** Gives each voter an IP address of its own. */
export function deviceOf(voter: number): DeviceOptions {
  return { localAddress: `127.${1 + (voter >> 16)}.${(voter >> 8) & 255}.${voter & 255}`, startTls }
}
