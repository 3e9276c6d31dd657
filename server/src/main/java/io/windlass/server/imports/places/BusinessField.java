package io.windlass.server.imports.places;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The fields of a business, with the names that files use for them. The name of a nested member is
 * its path: {@code names.primary}.
 */
enum BusinessField {
    BUSINESS_ID("businessid id osmid osmwayid placeid locationid storeid storecode"),
    /** An id only if there is no other: in OpenStreetMap two chains can both have the branch 12. */
    REFERENCE("key ref"),
    /** Google's {@code name} is the path of a resource, so its display name comes first. */
    NAME("displaynametext name title business businessname company companyname store storename shopname"
            + " namesprimary nameen brand operator"),
    CATEGORY("category categoryname categoriesprimary taxonomyprimary basiccategory primarytype"
            + " type kind industry fclass"),
    /** The keys of OpenStreetMap that tell what a place is. */
    TAG("amenity shop tourism craft office healthcare leisure"),
    CATEGORIES("categories categoriestitle categoriesalternate taxonomyalternates types cuisine"),
    LATITUDE("latitude lat y ycoord breite breitengrad latitud coordinateslatitude"
            + " locationlatitude locationlat geometrylocationlat centerlat"),
    LONGITUDE("longitude lon lng long x xcoord laenge laengengrad längengrad longitud"
            + " coordinateslongitude locationlongitude locationlng geometrylocationlng"
            + " centerlon"),
    /** An address that has its house number. */
    ADDRESS("address fulladdress addrfull streetaddress adresse direccion formattedaddress"
            + " addressesfreeform locationaddress1 addressobjaddressstring vicinity"),
    /** Stands in for a missing address or street, but is no part of a derived id: 0.3.0 did not read it. */
    ADDRESS_LINE("addrstreetaddress addressstreetaddress address1 addressline1"),
    STREET("street addrstreet addrplace strasse straße"),
    HOUSE_NUMBER("housenumber addrhousenumber houseno streetnumber hausnummer"),
    POSTCODE("postcode postalcode zip zipcode plz addrpostcode addressespostcode locationzipcode"),
    CITY("city town locality ort addrcity addresseslocality locationcity"),
    STATE("state province stateprovince statecode addrstate addrprovince addressesregion locationstate"),
    COUNTRY("country countrycode addrcountry addressescountry locationcountry"),
    HOURS("openinghoursweekdaytext regularopeninghoursweekdaydescriptions hoursweekdaytext"
            + " hours openinghours businesshours opening"),
    TIME_ZONE("timezone tz timezoneid"),
    PHONE("internationalphonenumber phone phones phonenumber telephone tel telefon contactphone"
            + " formattedphonenumber nationalphonenumber"),
    WEBSITE("website websites websiteuri contactwebsite homepage url"),
    EMAIL("email emails contactemail"),
    RATING("rating stars"),
    REVIEW_COUNT("reviewcount userratingcount userratingstotal numreviews");

    static final List<BusinessField> NEEDED = List.of(NAME, LATITUDE, LONGITUDE);

    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]");

    @SuppressWarnings("ImmutableEnumChecker") // List.of makes it immutable.
    private final List<String> names;

    /** Takes the field's names, separated by spaces, the preferred ones first. */
    BusinessField(String names) {
        this.names = List.of(names.split(" ", -1));
    }

    /** The field's name in requests. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Its names as {@link #letters}, the preferred ones first. */
    List<String> names() {
        return names;
    }

    static String letters(String name) {
        String lower = Normalizer.normalize(name, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
        return PUNCTUATION.matcher(lower).replaceAll("");
    }
}
