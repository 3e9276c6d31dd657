package io.windlass.features.places;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/** A tenant's rules for end users. The lowest partition has the row, unless it is the default. */
record PlacesSettings(
        @Tenant int tenant,

        @Property(
                value = "The businesses that an end user may add; with 0, users neither add nor delete any.",
                example = "3",
                max = 100)
        int businessesPerUser)
        implements RecordDocument {
    static final RecordTable<Integer, PlacesSettings> ROWS =
            RecordTable.of("places-settings", Integer.class, PlacesSettings.class);

    private static final String PATH = "/v1/places/settings";

    static List<Endpoint<Businesses>> endpoints() {
        Result result = RecordEndpoint.result(PlacesSettings.class);
        return List.of(
                Preconditions.withIfMatch(RecordEndpoint.put(
                                541, PATH, Endpoint.Scope.OPERATE, "Sets what end users may do with businesses")
                        .submits(PlacesSettings.class, result, PlacesSettings::intent)),
                RecordEndpoint.get(545, PATH, Endpoint.Scope.READ, "Reads what end users may do with businesses")
                        .reads(
                                ShowSettings.class,
                                result,
                                (show, request) -> Read.good(new Verb.Inquiry<>(Route.lowest(show.tenant), show))));
    }

    private Read<Verb.Intent<Businesses>> intent(Request request) {
        Optional<String> tags = request.find(Preconditions.IF_MATCH);
        return Read.good(new Verb.Intent<>(
                Route.lowest(tenant), BusinessCommand.CONDITIONS.guard(new SetPlacesSettings(this), tags)));
    }

    record ShowSettings(@Tenant int tenant) implements Question<Businesses> {
        @Override
        public Finding<Businesses> ask(Businesses committed, Moment now) {
            return new Finding.Found<>(Answer.done(committed.settingsOf(tenant)));
        }
    }

    @Message(value = 0x0511, format = 5)
    record SetPlacesSettings(PlacesSettings wish) implements RecordCommand<Businesses>, Edit<Businesses> {
        /** A lower limit stops users who fill the node, and a tenant has only one row. */
        @Override
        public Growth growth(Businesses decided) {
            return Growth.NONE;
        }

        @Override
        public boolean isFreeing() {
            return wish.businessesPerUser == 0;
        }

        @Override
        public Optional<Document> edited(Businesses state) {
            return Optional.of(state.settingsOf(wish.tenant));
        }

        @Override
        public Outcome<Businesses> decide(Businesses state, Moment moment) {
            return Outcome.logged(new PlacesSettingsSet(this));
        }
    }

    @Message(value = 0x0591, format = 5)
    record PlacesSettingsSet(SetPlacesSettings cause) implements RecordEvent<Businesses> {
        @Override
        public void evolve(Businesses state, Moment moment) {
            if (cause.wish.businessesPerUser == 0) {
                state.settings.removeIfPresent(cause.wish.tenant);
            } else {
                state.settings.put(cause.wish);
            }
        }

        @Override
        public Answer answer(Businesses state, Moment moment) {
            return Answer.done(cause.wish);
        }
    }
}
