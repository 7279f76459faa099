/**
 * Makes a process import TypeScript faster than Node.js does by itself: `node --import ./scripts/loader.js`.
 */
import module from 'node:module'
import { load, resolve } from './loader-hooks.js'

process.setSourceMapsEnabled(true)

module.registerHooks({ load, resolve })
