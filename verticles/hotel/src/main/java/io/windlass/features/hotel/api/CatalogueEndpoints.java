package io.windlass.features.hotel.api;

import static io.windlass.kernel.endpoint.Endpoint.Scope.OPERATE;
import static io.windlass.kernel.endpoint.Endpoint.Scope.READ;
import static io.windlass.kernel.record.RecordEndpoint.delete;
import static io.windlass.kernel.record.RecordEndpoint.get;
import static io.windlass.kernel.record.RecordEndpoint.put;

import io.windlass.features.hotel.rules.CatalogueCommand;
import io.windlass.features.hotel.rules.OwnerCommand;
import io.windlass.features.hotel.rules.OwnerEvent;
import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.HotelTerms;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.RoomType;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.stream.Stream;

/** The endpoints that list, read and delete the catalogue, and those of taxes. */
public final class CatalogueEndpoints {
    /** The conditional writes of the catalogue. */
    public static final Preconditions CONDITIONS = new Preconditions("hotel", 0x061B);

    private static final String HOTEL = "/v1/hotels/{hotel_id}";
    private static final String TYPE = HOTEL + "/room-types/{room_type}";
    private static final String PRICING = HOTEL + "/pricing";
    private static final String TAXES = HOTEL + "/taxes";

    public static final List<Endpoint<Hotels>> ALL = Stream.concat(
                    reading().stream(), writing().stream().map(CONDITIONS::guard))
            .toList();

    private CatalogueEndpoints() {}

    private static List<Endpoint<Hotels>> reading() {
        return List.of(
                ListHotels.endpoint(),
                ArrivalsToday.endpoint(),
                get(613, HOTEL + "/room-types", READ, "Lists the room types of a hotel")
                        .asks(CatalogueQuestion.ListRoomTypes.class, CatalogueQuestion.RoomTypeList.class),
                get(614, TYPE, READ, "Reads a room type")
                        .asks(
                                RoomType.Id.class,
                                RoomType.Told.class,
                                (id, request) -> CatalogueQuestion.shown(
                                        new CatalogueCommand.DeleteRoomType(id), state -> state.missing(id))),
                get(615, TYPE + "/inventory", READ, "Lists the rates, rooms and restrictions of nights")
                        .asks(CatalogueQuestion.ListInventory.class, CatalogueQuestion.Inventory.class),
                get(616, PRICING, READ, "Reads the prices by occupancy")
                        .asks(
                                Hotel.Id.class,
                                OwnerEvent.Prices.class,
                                (id, request) -> ofHotel(new OwnerCommand.SetRoomPrices(id, List.of()))),
                get(617, TAXES, READ, "Reads the taxes and fees")
                        .asks(
                                Hotel.Id.class,
                                HotelTerms.Taxes.class,
                                (id, request) -> ofHotel(new CatalogueCommand.SetTaxes(id, List.of()))));
    }

    private static List<Endpoint<Hotels>> writing() {
        return List.of(
                put(618, TAXES, OPERATE, "Replaces the taxes and fees")
                        .submits(CatalogueCommand.SetTaxes.class, HotelTerms.Taxes.class),
                delete(619, TAXES, OPERATE, "Removes the taxes and fees")
                        .submits(
                                Hotel.Id.class,
                                HotelTerms.Taxes.class,
                                (id, request) ->
                                        Read.<Command<Hotels>>good(new CatalogueCommand.SetTaxes(id, List.of()))),
                delete(620, PRICING, OPERATE, "Removes the prices by occupancy")
                        .submits(
                                Hotel.Id.class,
                                OwnerEvent.Prices.class,
                                (id, request) ->
                                        Read.<Command<Hotels>>good(new OwnerCommand.SetRoomPrices(id, List.of()))),
                delete(640, TYPE, OPERATE, "Deletes a room type; its reservations stay")
                        .submits(CatalogueCommand.DeleteRoomType.class, RoomType.Told.class),
                delete(641, HOTEL, OPERATE, "Deletes a hotel; its reservations stay")
                        .submits(CatalogueCommand.DeleteHotel.class, Hotel.Told.class));
    }

    private static Question<Hotels> ofHotel(Edit<Hotels> edit) {
        return CatalogueQuestion.shown(edit, state -> HotelRejection.HOTEL_NOT_FOUND);
    }
}
