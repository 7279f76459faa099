/** A desk whose voters have codes and e-mail addresses, with a mail server beside it. */

import { readFile } from 'node:fs/promises'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import {
  aDraft,
  aPreparation,
  aRoll,
  aTrustee,
  beleniosOf,
  cast,
  extend,
  keyOf,
  recordOf,
  seededRandom,
  signed,
} from '../ledger/ledger-builders.ts'
import { aMailServer, type TestMailServer } from '../office/mail-server.ts'
import { atADesk, type DeskBrowser, type DeskScene, PASSPHRASE } from './desk.ts'
import { previewList } from './lists.ts'
import { plainCodes } from './plain-codes.ts'

const DRAFT = aDraft({
  name: 'The bridge',
  registrars: [keyOf('registrar 1'), keyOf('registrar 2')],
  mandatoryTrustees: [],
  trustees: [aTrustee('trustee 1')],
  trusteeThreshold: 1,
  // Clients believe a block that is a little ahead of their clock.
  opensAt: Date.now() + 60_000,
  closesAt: Date.now() + 300_000,
})

/** The uuid of the election. */
export const ELECTION: string = DRAFT.uuid

export interface MailScene extends DeskScene {
  readonly server: TestMailServer
  /** Lets the voting begin, and the voters at these places of the list vote. */
  open(...voters: readonly number[]): Promise<DeskBrowser>
}

/** Calls `use` with a desk that has made codes for a list of voters, which another registrar has signed. */
export function withMail(
  list: string,
  options: Parameters<typeof aMailServer>[0],
  use: (scene: MailScene) => Promise<void>,
  name: string = DRAFT.name,
): Promise<void> {
  return withMailCodes(list, (scene) => withMailServer(scene, options, use), name)
}

/** Like {@link withMail}, but without a mail server, so that tests can share the scene. */
export function withMailCodes(
  list: string,
  use: (scene: DeskScene) => Promise<void>,
  name: string = DRAFT.name,
): Promise<void> {
  return atADesk(async (scene) => {
    const { draft, keys } = aPreparation(scene.chain.networkId, { ...DRAFT, name }, aRoll(3))
    extend(scene.chain, [draft, ...keys])
    await makeCodes(scene, list)
    // A desk that was just opened reads the election again.
    await use({ ...scene, browser: await scene.restart() })
  })
}

/** Calls `use` with a new mail server beside a scene of {@link withMailCodes}. */
export async function withMailServer(
  scene: DeskScene,
  options: Parameters<typeof aMailServer>[0],
  use: (scene: MailScene) => Promise<void>,
): Promise<void> {
  const { chain, restart } = scene
  const open = async (...voters: readonly number[]): Promise<DeskBrowser> => {
    extend(chain, [], DRAFT.opensAt)
    const file = plainCodes(scene.folder, ELECTION, 'credentials.csv')
    const codes = (await readFile(file, 'utf8')).match(/\w{5}-\w{6}-\w{5}-\w{6}/g) ?? []
    for (const voter of voters) {
      const secret = credentialSecret(ELECTION, codes[voter]!)
      const random = seededRandom(`ballot of ${voter}`)
      extend(chain, [cast(unwrap(createBallot(beleniosOf(chain, ELECTION), secret, [[1, 0]], random)))])
    }
    return restart()
  }
  const server = await aMailServer(options)
  try {
    await use({ ...scene, server, open })
  } finally {
    await server.stop()
  }
}

async function makeCodes({ browser, chain }: DeskScene, list: string): Promise<void> {
  const election = ELECTION
  const page = await previewList(browser, { election, list: Buffer.from(list) })
  const seen = /name="seen" value="(\w+)"/.exec(page.text)?.[1] ?? ''
  await browser.send('voters', { election, does: 'take', seen })
  await browser.send('codes', { election, passphrase: PASSPHRASE })
  const [roll] = recordOf(chain, election).rolls
  const signature = {
    ...({ kind: 'rollSignature', uuid: election, registrar: keyOf('registrar 2') } as const),
    rollHash: roll!.hash,
  }
  extend(chain, [signed(chain.networkId, signature, 'registrar 2')])
}

/** Returns the mail server's settings as a clerk types them into the form. */
export function settingsOf({ settings }: TestMailServer): Record<string, string> {
  return {
    election: ELECTION,
    host: settings.host,
    port: `${settings.port}`,
    encryption: 'starttls',
    from: 'vote@athens.example',
    name: 'Town hall',
    replyTo: '',
    pace: '6000',
    to: 'clerk@athens.example',
  }
}
