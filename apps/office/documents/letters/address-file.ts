/** Keeps the roles of the address columns of `credentials.csv` in the mapping beside that file. */
import { join } from 'node:path'
import { includesAll } from '../../../../core/base/lists.ts'
import { jsonFileText } from '../../../../core/base/text.ts'
import { pathExists } from '../../../../node/home/home.ts'
import { changeFile } from '../../base/files/change-file.ts'
import { loadMapping } from '../../importing/tables/mapping-file.ts'
import { headingsOf } from '../../importing/voters/addresses/address.ts'
import { type AddressColumns, proposeAddress } from '../../importing/voters/addresses/address-roles.ts'
import { loadAddress, MAPPING_FILE, VOTER_MAPPING } from '../../importing/voters/mapping.ts'

/** Returns the stored roles. Proposes roles if there are none, or if a stored heading is not among `columns`. */
export async function loadAddressColumns(
  directory: string,
  columns: readonly string[],
): Promise<AddressColumns> {
  const stored = await loadAddress(directory)
  return stored && includesAll(columns, headingsOf(stored)) ? stored : proposeAddress(columns)
}

/** Replaces the stored roles, and keeps the rest of the mapping. */
export async function saveAddress(directory: string, addressHeadings: AddressColumns): Promise<void> {
  const path = join(directory, MAPPING_FILE)
  await changeFile(path, async () => {
    const mapping = (await pathExists(path)) ? await loadMapping(path, VOTER_MAPPING) : { columns: {} }
    return jsonFileText({ ...mapping, addressHeadings })
  })
}
