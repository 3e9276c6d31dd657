/** Tests of the records of end users. */
package io.windlass.features.users;
