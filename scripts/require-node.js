// Ends the process if this Node.js cannot run psephos. The build, `prepare.js` and the bundled command run
// this first, so Node.js 12 must understand it. The block hides its names from the bundle.
{
  const { node } = process.versions
  const [major, minor] = node.split('.').map(Number)
  if (major < 26 || (major === 26 && minor < 9)) {
    console.error(`psephos does not run on Node.js ${node}: install Node.js 26.9 or newer, and try again`)
    process.exit(1)
  }
}
