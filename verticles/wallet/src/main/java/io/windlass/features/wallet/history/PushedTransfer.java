package io.windlass.features.wallet.history;

import io.windlass.base.csv.Row;
import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.index.NameCache;
import io.windlass.features.wallet.ledger.EventNames;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.Reversals;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferNoted;
import io.windlass.features.wallet.ledger.Transferred;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.JsonTemplate;
import io.windlass.kernel.query.EventFilter;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.PushedEvent;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A transfer within one partition for streams, written from a template. It needs the partition only for names that
 * are not cached. The template has no reversals, so a past transfer that has some is made as on a page.
 */
final class PushedTransfer implements PushedEvent<Wallets> {
    private static final byte[][] HEAD =
            JsonTemplate.of("{'position':'?:?','time':'?','type':'?','data':{'transaction_id':'?','status':'SUCCEEDED',"
                    + "'from_account':'?','to_account':'?','amount':'?','currency':'?',");
    private static final byte[][] LOGGED =
            JsonTemplate.of("'position':'?:?','time':'?','reversed':'?','reversals':[],");
    private static final byte[][] LEG = JsonTemplate.of("'leg':0,");
    private static final byte[][] NOTE =
            JsonTemplate.of("'reverses':null,'description':'?','metadata':{?},'value_date':null,'hold_id':null");
    private static final byte[][] BALANCES =
            JsonTemplate.of(",'balances':[{'account_id':'?','posted':'?'},{'account_id':'?','posted':'?'}]}}");
    private static final byte[][] END = JsonTemplate.of("}}");

    private final LoggedEvents.Logged<Wallets> logged;
    private final NameCache names;
    private final Row loggedRow = this::writeLogged;
    private final Row businessRow = this::writeBusiness;
    private final CommandId id;
    private final Note note;
    private final int tenant;
    private final int currency;
    private final long amount;
    private final long fromPosted;
    private final long toPosted;
    private String from;
    private String to;
    private NameCache.Unit unit;
    private Optional<Reversals.Names> reversalNames = Optional.empty();
    private Optional<PushedRows> reversed = Optional.empty();

    /** Whether the template fits an event. */
    static boolean takes(LoggedEvents.Logged<Wallets> logged) {
        if (logged.event() instanceof TransferNoted noted) {
            Note note = noted.cause().transfer().note();
            return note.original().isEmpty()
                    && note.valueDate().isEmpty()
                    && note.holdId().isEmpty()
                    && note.reference().isEmpty();
        }
        return logged.event() instanceof Transferred;
    }

    PushedTransfer(LoggedEvents.Logged<Wallets> logged, NameCache names) {
        this.logged = logged;
        this.names = names;
        if (logged.event() instanceof Transferred plain) {
            id = plain.id();
            note = Note.NONE;
            tenant = plain.tenant();
            currency = plain.currency();
            amount = plain.amount();
            fromPosted = plain.from().posted();
            toPosted = plain.to().posted();
            from = "";
            to = "";
        } else {
            TransferNoted noted = (TransferNoted) logged.event();
            Transfer transfer = noted.cause().transfer();
            id = transfer.id();
            note = transfer.note();
            tenant = transfer.tenant();
            currency = transfer.currency();
            amount = transfer.amount();
            fromPosted = noted.from().posted();
            toPosted = noted.to().posted();
            from = transfer.from().text();
            to = transfer.to().text();
        }
        unit = names.unit(currency);
    }

    @Override
    public Moment moment() {
        return logged.moment();
    }

    @Override
    public boolean hasTemplate() {
        return true;
    }

    @Override
    public boolean completeFromCache(Audience audience) {
        if (logged.event() instanceof Transferred plain) {
            from = names.id(moment().partition(), plain.from().handle());
            to = names.id(moment().partition(), plain.to().handle());
        }
        if (showsReversals(audience) && !from.isEmpty() && names.hasReversals) {
            reversalNames = Optional.of(reversalNames());
        }
        return !from.isEmpty() && !to.isEmpty() && unit.number() == currency && !showsReversals(audience);
    }

    private static boolean showsReversals(Audience audience) {
        return audience.isPast() && audience.wantsLoggedEvents();
    }

    private Reversals.Names reversalNames() {
        return Reversals.Names.of(new Reversal.Id(Wallets.name(tenant, from), id.value()));
    }

    @Override
    public void complete(Wallets state, Audience audience) {
        if (logged.event() instanceof Transferred plain) {
            int partition = moment().partition();
            from = from.isEmpty() ? names.loadId(partition, plain.from().handle(), state) : from;
            to = to.isEmpty() ? names.loadId(partition, plain.to().handle(), state) : to;
        }
        if (unit.number() != currency) {
            unit = names.loadUnit(currency, state);
        }
        if (showsReversals(audience) && !state.reversals().areNone()) {
            names.hasReversals = true;
            if (state.reversals().has(reversalNames.orElseGet(this::reversalNames))) {
                reversed = Optional.of(new PushedRows(logged));
                reversed.get().complete(state, audience);
            }
        }
    }

    @Override
    public List<String> subjects() {
        return List.of(from, to);
    }

    @Override
    public List<Row> rows(EventFilter<Wallets> filter) {
        if (reversed.isPresent()) {
            return reversed.get().rows(filter);
        }
        StreamFilter wanted = (StreamFilter) filter;
        if (wanted.tenant() != tenant) {
            return List.of();
        }
        int type = logged.event().type();
        if (wanted.takesBusiness(type, EventNames.TRANSFER_SUCCEEDED)) {
            return wanted.takesLogged(type) ? List.of(loggedRow, businessRow) : List.of(businessRow);
        }
        return wanted.takesLogged(type) ? List.of(loggedRow) : List.of();
    }

    private void writeLogged(Sink sink, Function<Document, byte[]> json) {
        JsonTemplate out = new JsonTemplate(sink, json);
        writeHead(out, logged.name());
        writeMoment(out.begin(LOGGED)).decimal(0, unit.scale());
        writeNote(out);
        out.begin(BALANCES)
                .text(from)
                .decimal(fromPosted, unit.scale())
                .text(to)
                .decimal(toPosted, unit.scale());
    }

    private void writeBusiness(Sink sink, Function<Document, byte[]> json) {
        JsonTemplate out = new JsonTemplate(sink, json);
        writeHead(out, EventNames.TRANSFER_SUCCEEDED);
        writeNote(out.begin(LEG));
        out.begin(END);
    }

    private void writeHead(JsonTemplate out, String type) {
        writeMoment(out.begin(HEAD)).word(type);
        if (id.isUuid()) {
            out.word(id.words());
        } else {
            out.text(id.text());
        }
        out.text(from).text(to).decimal(amount, unit.scale()).word(unit.code());
    }

    private JsonTemplate writeMoment(JsonTemplate out) {
        Moment moment = moment();
        return out.decimal(moment.partition(), 0).decimal(moment.sequence(), 0).word(names.time(moment.timeNanos()));
    }

    private void writeNote(JsonTemplate out) {
        out.begin(NOTE).text(note.description()).members(note.metadata().texts());
    }
}
