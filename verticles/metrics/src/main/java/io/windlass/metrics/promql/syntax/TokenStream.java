package io.windlass.metrics.promql.syntax;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** The tokens of a query, read from left to right. */
final class TokenStream {

    private final String query;
    private final List<Token> tokens;
    private final LongConsumer memory;
    private int at;

    /** Splits a query; {@code memory} gets the bytes of all that is parsed from it. */
    TokenStream(String query, LongConsumer memory) {
        this.query = query;
        this.tokens = Lexer.tokens(query, memory);
        this.memory = memory;
    }

    LongConsumer memory() {
        return memory;
    }

    Token peek() {
        return tokens.get(at);
    }

    Token peekBehind() {
        return tokens.get(Math.min(at + 1, tokens.size() - 1));
    }

    Token next() {
        Token token = tokens.get(at);
        at = Math.min(at + 1, tokens.size() - 1);
        return token;
    }

    boolean accept(String sign) {
        boolean there = peek().is(sign);
        if (there) {
            next();
        }
        return there;
    }

    boolean acceptWord(String word) {
        boolean there = peek().isWord(word);
        if (there) {
            next();
        }
        return there;
    }

    void expect(String sign, String context) {
        if (!accept(sign)) {
            throw unexpected(context, Labels.quoted(sign));
        }
    }

    Token expect(Kind kind, String context, String expected) {
        if (peek().kind() != kind) {
            throw unexpected(context, expected);
        }
        return next();
    }

    /** Names of labels in parentheses; quotes allow any characters. */
    List<String> names(String context) {
        expect("(", context);
        List<String> names = new ArrayList<>();
        while (!accept(")")) {
            Token name = peek();
            boolean plain = name.kind() == Kind.NAME && !name.text().contains(":");
            if (!plain && name.kind() != Kind.STRING) {
                throw unexpected(context, "label");
            }
            names.add(next().text());
            if (!peek().is(")")) {
                expect(",", context);
            }
        }
        return List.copyOf(names);
    }

    /** The parse error for an unexpected next token. */
    QueryException unexpected(String context, String expected) {
        String place = context.isEmpty() ? "" : " in " + context;
        String wish = expected.isEmpty() ? "" : ", expected " + expected;
        return error("unexpected " + peek().shown() + place + wish, peek().start());
    }

    QueryException error(String message, int position) {
        return Lexer.error(query, message, position);
    }
}
