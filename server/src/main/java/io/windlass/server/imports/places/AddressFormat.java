package io.windlass.server.imports.places;

import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The order in which a country writes the parts of an address. */
enum AddressFormat {
    /** The format of all countries that no other one lists. */
    CENTRAL_EUROPEAN("STREET HOUSE_NUMBER, POSTCODE CITY", ""),
    AMERICAN("HOUSE_NUMBER STREET, CITY, STATE POSTCODE", "US PR GU VI AS MP CA IE IN TH VN NG EG AE"),
    BRITISH("HOUSE_NUMBER STREET, CITY POSTCODE", "GB IM JE GG GI MT NZ ZA SG HK PK BD LK KE GH JM SA"),
    AUSTRALIAN("HOUSE_NUMBER STREET, CITY STATE POSTCODE", "AU"),
    FRENCH("HOUSE_NUMBER STREET, POSTCODE CITY", "FR LU MC MA DZ TN SN GP MQ RE GF YT NC PF"),
    MALAYSIAN("HOUSE_NUMBER STREET, POSTCODE CITY, STATE", "MY PH"),
    SPANISH("STREET HOUSE_NUMBER, POSTCODE CITY, STATE", "ES MX AR CL UY TR"),
    ITALIAN("STREET HOUSE_NUMBER, POSTCODE CITY STATE", "IT"),
    BRAZILIAN("STREET, HOUSE_NUMBER, CITY, STATE, POSTCODE", "BR RU UA"),
    INDONESIAN("STREET HOUSE_NUMBER, CITY, STATE POSTCODE", "ID CO PE IL LV"),
    HUNGARIAN("POSTCODE CITY, STREET HOUSE_NUMBER", "HU"),
    /** These countries write an address in Latin letters in the American order. */
    EAST_ASIAN("POSTCODE STATE CITY STREET HOUSE_NUMBER", "JP CN TW KR");

    private final String fields;
    private final String countries;

    AddressFormat(String fields, String countries) {
        this.fields = fields;
        this.countries = countries;
    }

    /** The format of the country with this two-letter code. */
    static AddressFormat of(String country) {
        return Stream.of(values())
                .filter(format -> format.countries.contains(country))
                .findFirst()
                .orElse(CENTRAL_EUROPEAN);
    }

    /** Joins the parts that are not empty. */
    String join(Function<BusinessField, String> parts) {
        return Stream.of(fields.split(", ", -1))
                .map(line -> Stream.of(line.split(" ", -1))
                        .map(BusinessField::valueOf)
                        .map(parts)
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(" ")))
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(", "));
    }
}
