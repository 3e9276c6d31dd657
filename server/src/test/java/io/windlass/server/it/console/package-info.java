/** The console and the manual in a real browser. */
package io.windlass.server.it.console;
