/** Mocha's settings for `npm test`. */
module.exports = require('./folders.cjs').quick
