/** Tests of the codecs between nodes. */
package io.windlass.edge.cluster.codec;
