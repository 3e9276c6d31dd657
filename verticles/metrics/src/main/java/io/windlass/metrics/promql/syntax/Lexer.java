package io.windlass.metrics.promql.syntax;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** Splits a query into tokens. */
public final class Lexer {

    private static final String[] SIGNS = {
        "==", "!=", "=~", "!~", "<=", ">=", "</", ">/", "(", ")", "{", "}", "[", "]", ",", "=", "<", ">", "+", "-", "*",
        "/", "%", "^", "@", ":"
    };

    /** A token with its text, and its part of the expression. */
    private static final int TOKEN_BYTES = 100;

    private final String query;
    private final List<Token> tokens = new ArrayList<>();
    private int at;

    /** Colons divide a range from its step in brackets; elsewhere they belong to names. */
    private boolean inBrackets;

    private Lexer(String query) {
        this.query = query;
    }

    static List<Token> tokens(String query, LongConsumer memory) {
        Lexer lexer = new Lexer(query);
        lexer.run(memory);
        return lexer.tokens;
    }

    private void run(LongConsumer memory) {
        while (at < query.length()) {
            int before = tokens.size();
            char next = query.charAt(at);
            if (Character.isWhitespace(next)) {
                at++;
            } else if (next == '#') {
                skipComment();
            } else if (startsNumber()) {
                number();
            } else if (next == '"' || next == '\'' || next == '`') {
                string(next);
            } else if (isNameStart(next)) {
                name();
            } else {
                sign();
            }
            memory.accept((long) TOKEN_BYTES * (tokens.size() - before));
        }
        tokens.add(new Token(Token.Kind.END, "", at, at));
    }

    private boolean startsNumber() {
        int digit = query.charAt(at) == '.' ? at + 1 : at;
        return digit < query.length() && isDigit(query.charAt(digit));
    }

    private void skipComment() {
        while (at < query.length() && query.charAt(at) != '\n') {
            at++;
        }
    }

    private void number() {
        int start = at;
        boolean hexadecimal = query.startsWith("0x", at) || query.startsWith("0X", at);
        while (at < query.length() && belongsToNumber(start, hexadecimal)) {
            at++;
        }
        String text = query.substring(start, at);
        if (Durations.isDuration(text)) {
            tokens.add(new Token(Token.Kind.DURATION, text, start, at));
        } else if (Numbers.isNumber(text)) {
            tokens.add(new Token(Token.Kind.NUMBER, text, start, at));
        } else {
            throw error("bad number or duration syntax: " + Labels.quoted(text), start);
        }
    }

    private boolean belongsToNumber(int start, boolean hexadecimal) {
        char next = query.charAt(at);
        if (next != '+' && next != '-') {
            return next == '.' || next == '_' || isDigit(next) || isLetter(next);
        }
        char last = query.charAt(at - 1);
        return !hexadecimal && (last == 'e' || last == 'E') && at - 1 > start;
    }

    private void string(char quote) {
        int start = at++;
        while (at < query.length() && query.charAt(at) != quote) {
            char next = query.charAt(at);
            if (next == '\n' && quote != '`') {
                throw error("unterminated quoted string", start);
            }
            at += next == '\\' && quote != '`' ? 2 : 1;
        }
        if (at >= query.length()) {
            throw error(quote == '`' ? "unterminated raw string" : "unterminated quoted string", start);
        }
        String body = query.substring(start + 1, at++);
        try {
            String text = quote == '`' ? body : Escapes.unescape(body);
            tokens.add(new Token(Token.Kind.STRING, text, start, at));
        } catch (IllegalArgumentException malformed) {
            throw error(malformed.getMessage(), start);
        }
    }

    private void name() {
        int start = at;
        while (at < query.length() && (isNameStart(query.charAt(at)) || isDigit(query.charAt(at)))) {
            at++;
        }
        tokens.add(new Token(Token.Kind.NAME, query.substring(start, at), start, at));
    }

    private void sign() {
        for (String sign : SIGNS) {
            if (query.startsWith(sign, at)) {
                inBrackets = sign.equals("[") || (inBrackets && !sign.equals("]"));
                tokens.add(new Token(Token.Kind.SIGN, sign, at, at + sign.length()));
                at += sign.length();
                return;
            }
        }
        throw error("unexpected character: '" + query.charAt(at) + "'", at);
    }

    private boolean isNameStart(char letter) {
        return isLetter(letter) || letter == '_' || (letter == ':' && !inBrackets);
    }

    private static boolean isLetter(char letter) {
        return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z');
    }

    private static boolean isDigit(char letter) {
        return letter >= '0' && letter <= '9';
    }

    private QueryException error(String message, int position) {
        return error(query, message, position);
    }

    /** A parse error with its line and column. */
    static QueryException error(String query, String message, int position) {
        return QueryException.badData(place(query, position) + ": parse error: " + message);
    }

    /** A position in a query as {@code line:column}, both counted from 1. */
    public static String place(String query, int position) {
        int line = 1;
        int lineStart = 0;
        for (int i = 0; i < Math.min(position, query.length()); i++) {
            if (query.charAt(i) == '\n') {
                line++;
                lineStart = i + 1;
            }
        }
        return line + ":" + (position - lineStart + 1);
    }
}
