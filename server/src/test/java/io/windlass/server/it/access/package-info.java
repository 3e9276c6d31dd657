/** Keys, grants and tokens on real nodes, on every port. */
package io.windlass.server.it.access;
