/**
 * A plugin of mocha that makes tests hash trees as a daemon does. The pages and most commands of the build
 * use the portable hasher. This is no part of `setup.ts`, which must load no code that `npm run mutate`
 * changes.
 */
import { tryEnableNativeHasher } from '../../node/system/process/native-hasher.ts'

export const mochaHooks: Mocha.RootHookObject = { beforeAll: tryEnableNativeHasher }
