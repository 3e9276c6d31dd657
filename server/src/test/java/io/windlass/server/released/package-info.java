/**
 * The promises to users of released versions: their data opens, their programs work, and their
 * clusters upgrade without an interruption. The files in {@code resources/released} were written by
 * those versions and never change.
 */
package io.windlass.server.released;
