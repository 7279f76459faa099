/** `psephos pages export DIR`: writes the web pages to a directory, so that any web server can serve them. */

import { resolve } from 'node:path'
import { shell } from '../../../core/base/shell.ts'
import { count } from '../../office/base/format/text.ts'
import { joinLines } from '../../office/base/lists.ts'
import { exportPages, type PagesExportOptions, planExport } from '../../office/hosting/export.ts'
import type { CommandContext } from '../context.ts'
import { sayDeclined } from '../prompter.ts'

export async function runPagesExport(
  directory: string,
  options: PagesExportOptions,
  context: CommandContext,
): Promise<void> {
  const path = resolve(directory)
  const plan = await planExport(path, options, context)
  const { site, created, replaced, unchanged, others } = plan
  const origin = plan.hasPages
    ? 'from an earlier export'
    : 'not from psephos, because it has no pages there yet'
  const preview = joinLines(
    `These files in ${path} are ${origin}, and will be replaced:`,
    ...replaced.map((name) => `  ${name}`),
  )
  const done =
    replaced.length === 0 || (await context.agrees(preview, `Replace ${count(replaced.length, 'file')}?`))
  const end = (): void => context.end({ directory: path, site, created, replaced, unchanged, others, done })
  if (!done) {
    sayDeclined(context, 'Nothing was changed.', 'To replace the files')
    return end()
  }

  await exportPages(path, plan)
  if (site.hosts.length === 1)
    context.warn('the pages ask only one node, which could show them an old state: name several with --host')

  const stayed = others.length === 0 ? '' : ` ${count(others.length, 'other file')} stayed.`
  context.say(
    `The pages are in ${path}: ${count(created.length, 'new file')}, ` +
      `${replaced.length} replaced, ${unchanged.length} unchanged.${stayed}`,
    '',
    `Network: ${site.network}`,
    `The pages ask: ${site.hosts.join(', ')}`,
    site.enrolment !== undefined && `Voters log in at: ${site.enrolment.join(', ')}`,
    '',
    'Apache, Netlify and Cloudflare Pages read the headers by themselves. ' +
      'For nginx, add this to the block of the pages:',
    `  include ${path}/nginx.conf;`,
    'Then check what arrives:',
    shell`  psephos pages check ${options.address ?? 'ADDRESS'}`,
  )
  end()
}
