/**
 * The manual that each node serves under {@code /docs/}: the Markdown files of the resource folder
 * {@code manual} as HTML, their pictures, and an index for the search. A page belongs to the manual
 * once a table of {@code index.md} lists it.
 */
package io.windlass.server.manual;
