/** Reads tables in text (CSV) as programs and people save them, one row after the other. */
package io.windlass.server.imports.rows;
