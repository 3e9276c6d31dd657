package io.windlass.server.imports.rows;

import io.windlass.base.csv.CsvFile;
import io.windlass.base.csv.TextEncoding;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the encoding of a text file: UTF-8 or UTF-16, with or without a byte order mark. */
public final class FileEncoding {

    private FileEncoding() {}

    /** Detects the encoding; refuses any other, since code pages cannot be told apart. */
    public static Charset of(Path file) throws IOException {
        byte[] beginning;
        try (InputStream bytes = Files.newInputStream(file)) {
            beginning = bytes.readNBytes(TextEncoding.BEGINNING_BYTES);
        }
        Charset charset = TextEncoding.guess(beginning);
        if (charset.equals(StandardCharsets.UTF_8)) {
            check(file);
        }
        return charset;
    }

    /** In UTF-8 a line break is never part of another character, so each line is checked alone. */
    private static void check(Path file) throws IOException {
        long number = 0;
        try (BufferedReader lines = reader(file, StandardCharsets.ISO_8859_1)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                number++;
                byte[] bytes = line.getBytes(StandardCharsets.ISO_8859_1);
                StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            }
        } catch (CharacterCodingException e) {
            throw new UnclearFileException(
                    number,
                    "the text is not UTF-8. Save the file as UTF-8, or name its encoding, for"
                            + " example --encoding windows-1252");
        }
    }

    /** Opens a file. */
    public static BufferedReader reader(Path file, Charset charset) throws IOException {
        return new BufferedReader(new InputStreamReader(Files.newInputStream(file), charset));
    }

    /** A file as CSV in which a stray quote spoils only its own row. */
    public static CsvFile csv(Path file, Charset charset) {
        return new CsvFile(() -> reader(file, charset), CsvFile.Quotes.STRICT);
    }
}
