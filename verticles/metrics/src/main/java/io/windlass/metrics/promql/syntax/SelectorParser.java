package io.windlass.metrics.promql.syntax;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.syntax.DurationParser.Written;
import io.windlass.metrics.promql.syntax.Token.Kind;
import java.util.ArrayList;
import java.util.List;

/** Reads selectors, and the ranges and modifiers after an expression. */
final class SelectorParser {

    private final TokenStream words;
    private final DurationParser.Scope scope;

    SelectorParser(TokenStream words, DurationParser.Scope scope) {
        this.scope = scope;
        this.words = words;
    }

    Expression.Selector selector() {
        Token first = words.peek();
        List<Matcher> matchers = new ArrayList<>();
        if (first.kind() == Kind.NAME) {
            matchers.add(
                    Matcher.of(Labels.METRIC, Matcher.Kind.EQUAL, words.next().text()));
        }
        if (words.peek().is("{")) {
            read(matchers);
        }
        if (matchers.stream().allMatch(matcher -> matcher.matches(""))) {
            throw words.error("vector selector must contain at least one non-empty matcher", first.start());
        }
        return new Expression.Selector(List.copyOf(matchers), Timing.NOW, first.start());
    }

    /** Reads matchers in braces; unlike in a selector, all may match the empty value. */
    List<Matcher> conditions() {
        List<Matcher> matchers = new ArrayList<>();
        read(matchers);
        return List.copyOf(matchers);
    }

    private void read(List<Matcher> matchers) {
        words.expect("{", "label matching");
        while (!words.accept("}")) {
            matchers.add(matcher(matchers));
            if (!words.peek().is("}")) {
                words.expect(",", "label matching");
            }
        }
    }

    private Matcher matcher(List<Matcher> others) {
        Token name = words.peek();
        boolean plain = name.kind() == Kind.NAME && !name.text().contains(":");
        if (!plain && name.kind() != Kind.STRING) {
            throw words.unexpected("label matching", "identifier or \"}\"");
        }
        words.next();
        if (name.kind() == Kind.STRING && (words.peek().is(",") || words.peek().is("}"))) {
            return metric(name, others);
        }
        Matcher.Kind kind = kind();
        Token value = words.expect(Kind.STRING, "label matching", "string");
        try {
            return Matcher.of(name.text(), kind, value.text(), words.memory());
        } catch (QueryException refusal) {
            throw refusal.kind() == QueryException.Kind.BAD_DATA
                    ? words.error(refusal.getMessage(), value.start())
                    : refusal;
        }
    }

    /** The name of a metric in quotes, as {@code {"http.requests"}} has it. */
    private Matcher metric(Token name, List<Matcher> others) {
        for (Matcher other : others) {
            if (other.name().equals(Labels.METRIC) && other.kind() == Matcher.Kind.EQUAL) {
                String message = "metric name must not be set twice: %s or %s";
                String both = message.formatted(Labels.quoted(other.value()), Labels.quoted(name.text()));
                throw words.error(both, name.start());
            }
        }
        return Matcher.of(Labels.METRIC, Matcher.Kind.EQUAL, name.text());
    }

    private Matcher.Kind kind() {
        for (Matcher.Kind kind : Matcher.Kind.values()) {
            if (words.accept(kind.sign())) {
                return kind;
            }
        }
        throw words.unexpected("label matching", "label matching operator");
    }

    /** A range, or with a colon a subquery. */
    Expression range(Expression of, boolean inParentheses) {
        words.next();
        Written length = duration("subquery or range selector").range();
        if (words.accept(":")) {
            if (of.type() != Expression.Type.VECTOR && of.type() != Expression.Type.SCALAR) {
                String message = "subquery is only allowed on instant vector, got %s instead";
                throw words.error(message.formatted(of.type().word()), of.start());
            }
            Written step = words.peek().is("]")
                    ? Written.NONE
                    : duration("subquery selector").step();
            words.expect("]", "subquery selector");
            return new Expression.Subquery(of, length, step, Timing.NOW, of.start());
        }
        words.expect("]", "subquery or range selector");
        if (!(of instanceof Expression.Selector selector) || inParentheses) {
            throw words.error("ranges only allowed for vector selectors", of.start());
        }
        if (!selector.timing().offset().equals(Written.NONE)) {
            throw words.error("no offset modifiers allowed before range", of.start());
        }
        if (selector.timing().at() != Timing.At.EVALUATION) {
            throw words.error("no @ modifiers allowed before range", of.start());
        }
        return new Expression.Range(selector, length, of.start());
    }

    private DurationParser duration(String context) {
        return new DurationParser(words, scope, context);
    }

    /** An expression with {@code offset} or {@code @}. */
    Expression timed(Expression of, boolean inParentheses) {
        Token modifier = words.next();
        boolean offset = !modifier.is("@");
        boolean allowed = of instanceof Expression.Selector
                || of instanceof Expression.Range
                || of instanceof Expression.Subquery;
        if (!allowed || inParentheses) {
            String message = "%s modifier must be preceded by an instant vector selector or range vector"
                    + " selector or a subquery";
            throw words.error(message.formatted(offset ? "offset" : "@"), of.start());
        }
        return offset ? offset(of, modifier) : at(of, modifier);
    }

    private Expression offset(Expression of, Token modifier) {
        Written offset = duration("offset").offset();
        Timing timing = timing(of);
        if (!timing.offset().equals(Written.NONE)) {
            throw words.error("offset may not be set multiple times", modifier.start());
        }
        return with(of, timing.shifted(offset));
    }

    private Expression at(Expression of, Token modifier) {
        Timing timing = timing(of);
        if (timing.at() != Timing.At.EVALUATION) {
            throw words.error("@ <timestamp> may not be set multiple times", modifier.start());
        }
        boolean start = words.peek().isWord("start");
        if (start || words.peek().isWord("end")) {
            words.next();
            words.expect("(", "@");
            words.expect(")", "@");
            return with(of, timing.at(start ? Timing.At.START : Timing.At.END, 0));
        }
        boolean negative = words.peek().is("-");
        if (negative || words.peek().is("+")) {
            words.next();
        }
        Token time = words.peek();
        boolean word = time.isWord("inf") || time.isWord("nan");
        if (time.kind() != Kind.NUMBER && time.kind() != Kind.DURATION && !word) {
            throw words.unexpected("@", "timestamp");
        }
        String text = words.next().text();
        double seconds = time.kind() == Kind.DURATION ? Durations.millis(text) / 1000.0 : Numbers.parse(text);
        if (!(Math.abs(seconds) < Long.MAX_VALUE / 1e6)) {
            throw words.error("timestamp out of bounds for @ modifier: " + seconds, time.start());
        }
        long millis = Math.round(seconds * 1000);
        return with(of, timing.at(Timing.At.TIME, negative ? -millis : millis));
    }

    private static Timing timing(Expression of) {
        if (of instanceof Expression.Range range) {
            return range.selector().timing();
        }
        return of instanceof Expression.Subquery subquery ? subquery.timing() : ((Expression.Selector) of).timing();
    }

    private static Expression with(Expression of, Timing timing) {
        if (of instanceof Expression.Range range) {
            Expression.Selector selector = (Expression.Selector) with(range.selector(), timing);
            return new Expression.Range(selector, range.length(), range.start());
        }
        if (of instanceof Expression.Subquery query) {
            return new Expression.Subquery(query.of(), query.length(), query.step(), timing, query.start());
        }
        return new Expression.Selector(((Expression.Selector) of).matchers(), timing, of.start());
    }
}
