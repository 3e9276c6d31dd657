/** The kinds of the files of a replica, from all packages that write them. */
package io.windlass.kernel.files;
