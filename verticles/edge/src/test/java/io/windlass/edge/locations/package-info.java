/** Tests of the past locations. */
package io.windlass.edge.locations;
