package io.windlass.edge.resp;

import java.util.List;
import java.util.Locale;

/**
 * A request of a client.
 *
 * @param words the command and its arguments, a character for each byte
 * @param bytes its size on the wire
 * @param name the command in upper case
 * @param arguments the words after the command
 */
record RespRequest(List<String> words, int bytes, String name, List<String> arguments) {
    RespRequest(List<String> words, int bytes) {
        this(words, bytes, words.get(0).toUpperCase(Locale.ROOT), words.subList(1, words.size()));
    }
}
