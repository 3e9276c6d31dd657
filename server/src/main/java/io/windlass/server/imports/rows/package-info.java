/** Opens the text files of imports, and refuses those that can be read in two ways. */
package io.windlass.server.imports.rows;
