/** The verbs for operators that show a node and manage its API keys. */
package io.windlass.server.admin;
