/** The libraries for TypeScript and Python, as they are packaged, against real nodes. */
package io.windlass.server.it.libraries;
