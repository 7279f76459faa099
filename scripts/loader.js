/**
 * Lets a process import TypeScript: `node --import ./scripts/loader.js`. Tests use it instead of
 * tsx, which takes longer to find each module, and names every closure at run time.
 */
import { register } from 'node:module'

process.setSourceMapsEnabled(true)
register('./loader-hooks.js', import.meta.url)
