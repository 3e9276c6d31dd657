package io.windlass.server.imports.payments;

import java.nio.charset.Charset;
import java.util.Optional;

/**
 * Options for a file whose encoding or decimal mark is not clear.
 *
 * @param encoding the character encoding
 * @param decimal the decimal mark of its amounts: a point or a comma
 */
public record Hints(Optional<Charset> encoding, Optional<Character> decimal) {}
