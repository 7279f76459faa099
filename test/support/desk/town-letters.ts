/** A desk that can print the letters of an election with an organiser. */

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { utf8 } from '../../../core/base/bytes.ts'
import { inTemporaryDirectory } from '../basics/temporary-directory.ts'
import { aLogo } from '../ledger/appearance.ts'
import { succeeded } from './ballot-papers.ts'
import { PASSPHRASE as passphrase } from './desk.ts'
import { formFields } from './desk-drafts.ts'
import { previewList } from './lists.ts'
import { type SparesScene, withSpares } from './spares.ts'

export function withTownLetters(
  list: string,
  use: (scene: SparesScene) => Promise<void>,
  name = 'Town of <Athens>',
): Promise<void> {
  return inTemporaryDirectory((directory) => {
    const logo = join(directory, 'logo.png')
    writeFileSync(logo, aLogo())
    return withSpares(
      async (scene) => {
        const { uuid: election, browser, save } = scene
        const preview = await previewList(browser, { election, list: utf8(list) })
        await browser.send('voters', { election, does: 'take', seen: formFields(preview.text).seen! })
        await browser.send('codes', { election, passphrase })
        await save('list.csv', list)
        await save('register.csv', (await browser.open(`roll?election=${election}&register=1`)).bytes)
        succeeded(
          await scene.cosign(
            await save('roll.json', (await browser.open(`roll?election=${election}`)).bytes),
          ),
        )
        await use({ ...scene, browser: await scene.restart() })
      },
      { timeZone: 'Europe/Athens', organiser: { name, colour: '#1d4f91', logo } },
    )
  })
}
