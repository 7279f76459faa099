/** `psephos config check` and `psephos config show`: check and show a node's settings. */

import { objectFrom } from '../../../core/base/collections.ts'
import { present } from '../../../core/base/present.ts'
import { isObject } from '../../../core/base/unknown.ts'
import { settingsPath } from '../../../node/home/home.ts'
import { MAX_SETTINGS_CHARACTERS } from '../../../node/home/limits.ts'
import {
  applyDefaultSettings,
  type CheckedSettings,
  checkSettings,
  describeSetting,
  formatSettingError,
  SETTING_NAMES,
  type SettingError,
} from '../../../node/home/settings.ts'
import { readHttpToken } from '../../../node/keys/private-file.ts'
import { NodeError } from '../../../node/system/error.ts'
import { loadAcmeRootCertificates, readTlsCertificate } from '../../../node/web-host/tls-certificate.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { readInput } from '../../office/base/files/read-write.ts'
import { indent, oneLine } from '../../office/base/format/text.ts'
import type { CommandContext } from '../context.ts'
import { countInWords } from '../wording.ts'

/** Maximum size of a settings file. A character of UTF-8 has up to four bytes. */
const SETTINGS_BYTES_MAX = 4 * MAX_SETTINGS_CHARACTERS

export async function runConfigCheck(
  typedFile: string | undefined,
  { home }: { readonly home?: string },
  context: CommandContext,
): Promise<void> {
  if ((typedFile === undefined) === (home === undefined)) throw usageError('give --home DIR, or a file')

  const file = typedFile ?? settingsPath(home!)
  const checked = checkSettings(await readInput(file, SETTINGS_BYTES_MAX))
  const faults = checked.faults.concat(home === undefined ? [] : await checkNamedFiles(home, checked))

  for (const warning of checked.warnings) context.warn(oneLine(formatSettingError(warning, file)))
  for (const fault of faults) context.say(formatSettingError(fault, file))
  context.end({ ok: faults.length === 0, file, faults })
  if (faults.length > 0) {
    const effect =
      checked.settings !== undefined && faults.every(({ setting }) => setting?.startsWith('pages.'))
        ? 'a node starts, but its pages get no certificate'
        : 'a node does not start with this file, and a running node keeps its present settings'
    throw new OfficeError(
      'settings-invalid',
      `${countInWords(faults.length, 'fault')} in ${file}; correct it: ${effect}`,
    )
  }
  context.say(`${file}: ${checked.warnings.length === 0 ? 'all is well' : 'a node starts with this file'}`)
}

/**
 * Checks the files that the settings refer to. Paths are relative to the node's home directory, unless they
 * are absolute.
 */
async function checkNamedFiles(
  directory: string,
  { settings, lineOf }: CheckedSettings,
): Promise<readonly SettingError[]> {
  const faultAt = (path: readonly string[], reason: string): SettingError =>
    present({ setting: path.join('.'), line: lineOf(path), reason })
  if (settings === undefined) return []

  const { pages } = settings
  const certificate = pages && (await readTlsCertificate(directory, pages))
  const faults =
    certificate?.ok === false ? [faultAt(['pages', certificate.error.code], certificate.error.detail)] : []
  const roots = pages?.acme && (await loadAcmeRootCertificates(directory, pages.acme))
  if (roots?.ok === false) faults.push(faultAt(['pages', 'acme', 'trust'], roots.error.detail))

  await readHttpToken({ directory, settings }).catch((error: unknown) => {
    if (!(error instanceof NodeError)) throw error
    faults.unshift(faultAt(['httpTokenFile'], error.message))
  })
  return faults
}

/**
 * Prints every setting of a node with its effective value. If a setting points to a file that holds a secret,
 * only the file's path is printed.
 */
export async function runConfigShow(
  { home }: { readonly home: string },
  context: CommandContext,
): Promise<void> {
  const file = settingsPath(home)
  const { settings, faults, lineOf } = checkSettings(await readInput(file, SETTINGS_BYTES_MAX))
  if (settings === undefined)
    throw new OfficeError(
      'settings-invalid',
      `${faults.map((fault) => formatSettingError(fault, file)).join('; ')}: correct the file`,
    )

  const values = applyDefaultSettings(settings)
  const shown = objectFrom(SETTING_NAMES, (name) => {
    const value = values[name] ?? null
    const isDefault = lineOf([name]) === undefined
    const description = describeSetting(name)
    context.say(`${entryText(name, value)}${isDefault ? '  (default)' : ''}\n${indent(description)}`)
    return { value, isDefault, description }
  })
  context.end({ file, settings: shown })
}

/** Formats a name with its value. The fields of an object get a line each. */
function entryText(name: string, value: unknown): string {
  if (Array.isArray(value)) return `${name}: ${value.join(' ') || 'none'}`
  if (!isObject(value)) return `${name}: ${value ?? 'not set'}`
  const fields = Object.entries(value).map(([field, inner]) => indent(entryText(field, inner)))
  return [`${name}:`, ...fields].join('\n')
}
