/** Tests the choice of the files that leave a log. */
package io.windlass.kernel.retention;
