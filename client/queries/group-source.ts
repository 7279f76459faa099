/** Lets the reader of election groups ask peers. */
import { encodeUuid } from '../../network/messages/queries.ts'
import { type ChainReader, electionCheck, queryProved, readElection } from './certified-reads.ts'
import type { GroupSource } from './group.ts'

/** Returns the source of groups that reads each election with `read`. */
export function groupSource(reader: ChainReader, read: typeof readElection = readElection): GroupSource {
  return {
    networkId: reader.trust.networkId,
    election: (uuid) => read(reader, uuid),
    position: (uuid) => fetchPosition(reader, uuid),
  }
}

/** Reads the certified position of an election in the list of all elections; undefined if it does not exist. */
export async function fetchPosition(reader: ChainReader, uuid: string): Promise<number | undefined> {
  const { value, proof } = await queryProved(reader, 'election', encodeUuid(uuid), electionCheck(uuid))
  return value && proof.record?.index
}
