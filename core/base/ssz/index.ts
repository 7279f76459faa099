/** Canonical SSZ. It has an index of its own, so that programs without SSZ do not load its libraries. */
export {
  type Codec,
  checkedCodecOf,
  codec,
  codecOf,
  type Decode,
  type Encode,
  type Schema,
  Unreadable,
} from './codec.ts'
export { ByteListType, ListBasicType, ListCompositeType } from './lists.ts'
export {
  BIG_UINT64,
  BOOLEAN,
  BYTES32,
  bytesUpTo,
  constant,
  container,
  converted,
  type Fields,
  fixedBytes,
  listOf,
  oneOf,
  optional,
  SAFE_UINT64,
  textUpTo,
  UINT8,
  UINT16,
  UINT32,
  UINT64,
  vectorOf,
} from './schema.ts'
