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
import java.util.regex.Pattern;

/** Finds the encoding of a text file: UTF-8 or UTF-16, with or without a byte order mark. */
public final class FileEncoding {

    private static final Pattern NOT_WESTERN =
            Pattern.compile("[\\x81\\x8d\\x8f\\x90\\x9d]|[\\x80-\\xff]{4}|\\xc3[\\x80-\\xbf]");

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

    /**
     * Like {@link #of}, but takes a file for Windows-1252 if it reads like Western text: other
     * scripts have long runs of bytes above 127, and a damaged UTF-8 file has its pairs of them.
     */
    public static Charset orWindows1252(Path file) throws IOException {
        try {
            return of(file);
        } catch (UnclearFileException notUtf8) {
            if (NOT_WESTERN
                    .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                    .find()) {
                throw new UnclearFileException("the text is neither UTF-8 nor Windows-1252. Save the file as"
                        + " UTF-8, or name its encoding, such as --encoding windows-1251");
            }
            return Charset.forName("windows-1252");
        }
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
