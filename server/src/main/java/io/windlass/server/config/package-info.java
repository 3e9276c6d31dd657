/**
 * The validated configuration of a node, a record for each subject. {@code server.settings} reads
 * the raw values.
 */
package io.windlass.server.config;
