/** The list of the kinds of files in a data directory, and the scrub of those that belong to no replica. */
package io.windlass.server.files;
