package io.windlass.features.places;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;

/** Asks for the details of a business. */
record ShowBusiness(Business.Id id) implements Question<Businesses> {
    @Override
    public Finding<Businesses> ask(Businesses committed, Moment now) {
        return new Finding.Found<>(committed
                .find(id)
                .map(Answer::done)
                .orElseGet(() -> Answer.rejected(PlacesRejection.BUSINESS_NOT_FOUND)));
    }
}
