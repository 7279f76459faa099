/**
 * Canonical SSZ. This folder has its own `index.ts`, so that programs that do not use SSZ do not load the SSZ
 * libraries.
 */
export {
  checkedCodecOf,
  codec,
  codecOf,
  type SszCodec,
  type SszDecode,
  SszDecodeError,
  type SszEncode,
  type SszSchema,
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
  fixedBytes,
  listOf,
  oneOf,
  optional,
  SAFE_UINT64,
  type SszFields,
  textUpTo,
  UINT8,
  UINT16,
  UINT32,
  UINT64,
  vectorOf,
} from './schema.ts'
