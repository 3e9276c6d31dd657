/**
 * The parts that all verbs of the command {@code windlass} share: options, output and exit codes. A
 * verb is a picocli command that extends {@link io.windlass.server.cli.Subcommand}, and is listed
 * in {@code server.Verbs}.
 */
package io.windlass.server.cli;
