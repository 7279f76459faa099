// Ends the process if this Node.js cannot run psephos. The build, `prepare.js` and the bundled command run
// this first, so Node.js 12 must understand it.
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`psephos does not run on Node.js ${process.versions.node}: install Node.js 26, and try again`)
  process.exit(1)
}
