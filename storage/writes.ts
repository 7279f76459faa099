export { createDirectoryDurably, createPrivateDirectory, removeRecursively, writeAllBytes } from './files.ts'
