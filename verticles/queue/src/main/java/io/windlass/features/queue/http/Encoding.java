package io.windlass.features.queue.http;

import io.windlass.kernel.record.StoredCode;

/** The encoding of binary keys and values. */
enum Encoding implements StoredCode {
    /** RFC 4648, section 4. */
    @Code(1)
    BASE64
}
