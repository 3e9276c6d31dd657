/** Kinds of files, their checks, and the scrub that runs them. Knows no file format. */
package io.windlass.kernel.scrub;
