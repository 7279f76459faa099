/** Makes, compares and signs the rolls of several ballot papers with the files of the series' folder. */
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { memberUuids } from '../../../../core/ledger/index.ts'
import { replaceFile } from '../../../office/files.ts'
import type { Prompter } from '../../../office/prompter.ts'
import { REGISTERS_FILE } from '../../../office/series/registers.ts'
import { type PaperRolls, signPapers } from '../../../office/series/rolls.ts'
import { readRoll } from '../../../office/voters/roll.ts'
import { noteRolls } from '../../model/combined.ts'
import type { DeskElection } from '../../model/situation.ts'
import { keepRegister, noteComparedList } from '../../model/voters/kept-register.ts'
import { signingOptions } from '../../store/keys.ts'
import type { PageRequest } from '../page.ts'

/** Publishes and signs the rolls of the codes that are in use at this desk. */
export async function publishPapers(
  request: PageRequest,
  { uuid: id, folder, papers }: DeskElection,
  prompter: Prompter,
): Promise<void> {
  const hashIn = async (directory: string): Promise<Uint8Array> =>
    (await readRoll(join(folder.credentials, directory, 'roll.json'))).hash
  const hashes = new Map<string, Uint8Array>()
  for (const uuid of memberUuids(id, papers!.series)) hashes.set(uuid, await hashIn(uuid))
  await noteRolls(folder, await hashIn('.'), hashes)
  const options = { ...signingOptions(request, 'registrar'), publishes: true }
  await signPapers(id, join(folder.credentials, REGISTERS_FILE), options, prompter)
}

/** Compares another registrar's `registers.zip` with this desk's list, keeps its registers, and signs. */
export async function cosignPapers(
  request: PageRequest,
  { uuid: id, folder, journal }: DeskElection,
  packed: Uint8Array,
  prompter: Prompter,
): Promise<void> {
  const list = journal.voters!
  const offered = join(folder.path, 'register-offered.zip')
  const keep = async ({ all, papers }: PaperRolls): Promise<void> => {
    await noteRolls(
      folder,
      all.roll.hash,
      new Map(papers.map((one) => [one.record.draft.uuid, one.roll.hash])),
    )
    for (const { roll, people, spares = [] } of [...papers, all])
      await keepRegister(folder, roll.hash, [...people, ...spares])
    await noteComparedList(folder, all.roll.hash, list, false)
  }
  const options = {
    ...signingOptions(request, 'registrar'),
    ...list.options,
    voters: join(folder.path, list.file),
  }
  try {
    await replaceFile(offered, packed, 0o600)
    await signPapers(id, offered, { ...options, publishes: false, keep }, prompter)
  } finally {
    request.network!.forget(id)
    await rm(offered, { force: true })
  }
}
