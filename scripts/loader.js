/**
 * Lets a process import TypeScript: `node --import ./scripts/loader.js`. Tests use it instead of
 * tsx, which takes longer to find each module, and names every closure at run time.
 */
import module from 'node:module'
import { load, resolve } from './loader-hooks.js'

process.setSourceMapsEnabled(true)

// Hooks in the importing thread save a second in each process. Before Node.js 24, they are missing or change
// how CommonJS is loaded.
if (Number.parseInt(process.versions.node, 10) >= 24) module.registerHooks({ load, resolve })
else module.register('./loader-hooks.js', import.meta.url)
