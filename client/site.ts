/**
 * Reads `site.json`, which holds the settings of the server that hosts the web pages. All other files that
 * make up the pages are the same on every server, so that anybody can compare them with a release.
 *
 * The checkpoint is a file of its own, because released readers limit `site.json` to 64 KiB.
 */
import { isTexts } from '../core/base/unknown.ts'

/** The name of the settings file, which is served from the pages' folder. */
export const SITE_FILE = 'site.json'

/** The name of the checkpoint's file in the pages' folder. */
export const CHECKPOINT_FILE = 'checkpoint.json'

/** The office that helps voters. */
export interface SiteOffice {
  readonly name: string
  readonly telephone?: string | undefined
  readonly email?: string | undefined
}

/** The settings of one site. */
export interface SiteSettings {
  /**
   * The network id, 64 hexadecimal digits. The page refuses a genesis file (`genesis.json`) of another
   * network.
   */
  readonly network: string
  /**
   * URLs of the nodes that the page reads from. Any node might lie, so list nodes run by several
   * institutions. `./` stands for the page's own folder.
   */
  readonly hosts: readonly string[]
  readonly office?: SiteOffice | undefined
  /**
   * Web addresses of enrolment servers, at which voters log in to get on a roll. Missing if there are none.
   */
  readonly enrolment?: readonly string[] | undefined
  /**
   * Set if the validators have changed. Only then does a page load the checkpoint, and it fails without it.
   */
  readonly hasCheckpoint?: true | undefined
  /** The text of `genesis.json`, which saves a page one request. Missing if that file is large. */
  readonly genesis?: string | undefined
}

/** The entry of `hosts` for the node that serves the pages. Exported pages have none. */
export const OWN_HOST = './'

/** Reads the settings, without `genesis`. Returns undefined if they do not have the right form. */
export function parseSite(value: unknown): SiteSettings | undefined {
  const { network, hosts, office, enrolment, hasCheckpoint } = (value ?? {}) as Partial<
    Record<keyof SiteSettings, unknown>
  >
  if (typeof network !== 'string' || !isTexts(hosts)) return undefined

  const { name, telephone, email } = (office ?? {}) as Partial<Record<keyof SiteOffice, unknown>>
  return {
    network,
    hosts,
    ...(typeof name === 'string' && {
      office: {
        name,
        ...(typeof telephone === 'string' && { telephone }),
        ...(typeof email === 'string' && { email }),
      },
    }),
    ...(isTexts(enrolment) && { enrolment }),
    ...(hasCheckpoint === true && { hasCheckpoint }),
  }
}
