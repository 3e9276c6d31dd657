package io.windlass.kernel.record;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Access;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * An endpoint whose requests and answers are described records.
 *
 * @param number unique across all features, never reused
 * @param method the HTTP method
 * @param path literal segments, {@code {name}} and {@code {name}:verb}
 * @param access the scope that an API key needs
 * @param summary a one-line description
 */
public record RecordEndpoint(int number, Endpoint.Method method, String path, Access access, String summary) {

    /** Declares a GET endpoint. */
    public static RecordEndpoint get(int number, String path, Access access, String summary) {
        return new RecordEndpoint(number, Endpoint.Method.GET, path, access, summary);
    }

    /** Declares a PUT endpoint. */
    public static RecordEndpoint put(int number, String path, Access access, String summary) {
        return new RecordEndpoint(number, Endpoint.Method.PUT, path, access, summary);
    }

    /** Declares a POST endpoint. */
    public static RecordEndpoint post(int number, String path, Access access, String summary) {
        return new RecordEndpoint(number, Endpoint.Method.POST, path, access, summary);
    }

    /** Declares a DELETE endpoint. */
    public static RecordEndpoint delete(int number, String path, Access access, String summary) {
        return new RecordEndpoint(number, Endpoint.Method.DELETE, path, access, summary);
    }

    /** The members of an answer that is a record of this class. */
    public static Result result(Class<? extends Record> answer) {
        return Properties.of(answer).result();
    }

    /**
     * Builds an endpoint that parses a request into {@code command} and submits it.
     *
     * @param answer the body of a success
     * @param successes the kinds of success; {@link Answer.Success#DONE} if none is named
     */
    public <S, C extends Record & Command<S>> Endpoint<S> submits(
            Class<C> command, Class<? extends Record> answer, Answer.Success... successes) {
        return submits(command, answer, (made, request) -> Read.good(made), successes);
    }

    /**
     * Like the other {@code submits}, for the command that {@code command} makes of {@code form}.
     */
    public <S, C extends Record> Endpoint<S> submits(
            Class<C> form,
            Class<? extends Record> answer,
            BiFunction<C, Request, Read<Command<S>>> command,
            Answer.Success... successes) {
        RecordRequest<C> request = RecordRequest.of(form, method, path);
        Verb<S> verb = new Verb.Submit<>(
                result(answer), successes.length == 0 ? List.of(Answer.Success.DONE) : List.of(successes), read -> {
                    C made = request.read(read);
                    Route route = request.route(made, read.tenant());
                    return command.apply(made, read).then(one -> Read.good(new Verb.Intent<>(route, one)));
                });
        return endpoint(request, request.id().isPresent(), verb);
    }

    /** Builds an endpoint that parses a request into {@code form}, whose command finds its route by itself. */
    public <S, R> Endpoint<S> submits(
            Class<R> form, Result answer, BiFunction<R, Request, Read<Verb.Intent<S>>> intent) {
        return serves(form, bound -> new Verb.Submit<>(answer, read -> intent.apply(bound.read(read), read)));
    }

    /**
     * Builds an endpoint that parses a request into {@code question} and answers it from committed
     * rows.
     *
     * @param answer the body of a success
     */
    public <S, Q extends Record & Question<S>> Endpoint<S> asks(Class<Q> question, Class<? extends Record> answer) {
        return asks(question, answer, (made, request) -> made);
    }

    /**
     * Builds an endpoint that parses a request into {@code form} and asks the question that {@code
     * question} makes of it.
     *
     * @param answer the body of a success
     */
    public <S, Q extends Record> Endpoint<S> asks(
            Class<Q> form, Class<? extends Record> answer, BiFunction<Q, Request, Question<S>> question) {
        RecordRequest<Q> request = RecordRequest.of(form, method, path);
        Verb<S> verb = new Verb.Ask<>(result(answer), read -> {
            Q made = request.read(read);
            return Read.good(new Verb.Inquiry<>(request.route(made, read.tenant()), question.apply(made, read)));
        });
        return endpoint(request, false, verb);
    }

    /** Builds an endpoint that parses a request into {@code form} and answers it by a plan that only reads. */
    public <S, R> Endpoint<S> reads(
            Class<R> form, Class<? extends Record> answer, BiFunction<R, Request, Plan<S>> plan) {
        return reads(form, result(answer), (made, request) -> Read.good(plan.apply(made, request)));
    }

    /** Builds an endpoint that parses a request into {@code form} and only reads, unless the form is inconsistent. */
    public <S, R> Endpoint<S> reads(
            Class<R> form, Result answer, BiFunction<R, Request, Read<? extends Verb.Asking<S>>> asking) {
        return serves(form, bound -> new Verb.Ask<S>(answer, read -> asking.apply(bound.read(read), read)));
    }

    /** Builds an endpoint with the fields of {@code form} and any verb. */
    public <S, R> Endpoint<S> serves(Class<R> form, Function<RecordRequest<R>, Verb<S>> verb) {
        RecordRequest<R> request = RecordRequest.of(form, method, path);
        return endpoint(request, false, verb.apply(request));
    }

    /** Builds an endpoint that parses a request into {@code form} and runs the plan made of it. */
    public <S, R> Endpoint<S> runs(
            Class<R> form, Result answer, Answer.Success success, BiFunction<R, Request, Read<Plan<S>>> plan) {
        return serves(
                form, bound -> new Verb.Run<S>(answer, List.of(success), read -> plan.apply(bound.read(read), read)));
    }

    /**
     * Builds an endpoint that submits many commands of one kind, each with an outcome of its own.
     *
     * @param member the member of the body that lists the requests
     * @param item the endpoint of a single command, made by {@link #submits}
     */
    public <S> Endpoint<S> batches(String member, Endpoint<S> item) {
        List<Field<?>> fields = item.fields().stream()
                .filter(field -> field.place() == Field.Place.PATH)
                .filter(field -> path.contains("{" + field.name() + "}"))
                .collect(Collectors.toList());
        Verb<S> verb = new Verb.Batch<>(member, item, (Verb.Submit<S>) item.verb());
        return new Endpoint<>(number, method, path, access, summary, fields, Optional.empty(), verb);
    }

    private <S> Endpoint<S> endpoint(RecordRequest<?> request, boolean hasId, Verb<S> verb) {
        return new Endpoint<>(
                number, method, path, access, summary, request.fields(), hasId ? request.id() : Optional.empty(), verb);
    }
}
