/** Tests of nearby friends. */
package io.windlass.features.friends;
