/** Stands in for the package `debug`, which reads and writes the page's localStorage as soon as it is imported. */
module.exports = () => () => undefined;
