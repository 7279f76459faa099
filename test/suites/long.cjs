/** Mocha's settings for `npm run test:long`. */
module.exports = require('./folders.cjs').long
