package io.windlass.server.imports.places;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The fields of a business, with the names that files use for them. */
enum BusinessField {
    BUSINESS_ID("businessid id osmid placeid storeid storecode key ref"),
    NAME("name title business businessname company companyname store storename shopname"),
    CATEGORY("category type kind amenity shop tourism industry"),
    LATITUDE("latitude lat y ycoord breite breitengrad latitud"),
    LONGITUDE("longitude lon lng long x xcoord laenge laengengrad längengrad longitud"),
    ADDRESS("address fulladdress addrfull streetaddress street addrstreet adresse direccion"),
    HOURS("hours openinghours businesshours opening"),
    TIME_ZONE("timezone tz");

    private final String names;

    /** Takes the field's names, separated by spaces, the preferred ones first. */
    BusinessField(String names) {
        this.names = names;
    }

    /** Finds a field by name, ignoring case and the punctuation between words. */
    static Optional<BusinessField> named(String name) {
        String letters = letters(name);
        return Arrays.stream(values()).filter(one -> one.all().contains(letters)).findFirst();
    }

    /** The rank of a name among this field's names; 0 is the preferred one. */
    int rank(String name) {
        return all().indexOf(letters(name));
    }

    /** The field's name in requests. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    private List<String> all() {
        return List.of(names.split(" ", -1));
    }

    boolean isDegrees() {
        return this == LATITUDE || this == LONGITUDE;
    }

    private static String letters(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}]", "");
    }
}
