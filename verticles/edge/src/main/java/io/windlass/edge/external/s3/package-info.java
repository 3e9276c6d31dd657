/**
 * An object store that speaks the S3 protocol. The client library is loaded when the first store is
 * opened.
 *
 * <p>Only PutObject, GetObject, ListObjectsV2 and DeleteObject are used, on objects of a few MiB.
 * The library is given its region, credentials and defaults, so it reads no profile and asks no
 * metadata service.
 */
package io.windlass.edge.external.s3;
