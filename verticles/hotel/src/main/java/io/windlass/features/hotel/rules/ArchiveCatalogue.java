package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/** Lets deleted hotels and room types leave memory. Nobody sends it: it stands as the cause of its event. */
@Message(value = 0x0646, format = 5)
public record ArchiveCatalogue(Hotel.Id first) implements HotelCommand {
    @Override
    public Outcome<Hotels> decide(Hotels state, Moment moment) {
        return Outcome.logged(new CatalogueEvent.CatalogueArchivingBegan(this));
    }

    /** Logs a deletion, and this command's event before the first one of format 5. */
    Outcome<Hotels> before(CatalogueEvent deletion, Hotels state) {
        Outcome.Logged<Hotels> alone = new Outcome.Logged<>(List.of(deletion));
        return state.archivesCatalogue()
                ? alone
                : alone.preferablyWith(new CatalogueEvent.CatalogueArchivingBegan(this));
    }
}
