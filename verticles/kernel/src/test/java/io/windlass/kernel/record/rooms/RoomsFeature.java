package io.windlass.kernel.record.rooms;

import static io.windlass.kernel.endpoint.Endpoint.Scope.OPERATE;
import static io.windlass.kernel.endpoint.Endpoint.Scope.READ;
import static io.windlass.kernel.endpoint.Endpoint.Scope.WRITE;
import static io.windlass.kernel.record.RecordEndpoint.delete;
import static io.windlass.kernel.record.RecordEndpoint.get;
import static io.windlass.kernel.record.RecordEndpoint.post;
import static io.windlass.kernel.record.RecordEndpoint.put;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;

/** Rooms of hotels and their reservations. */
public final class RoomsFeature implements ScheduledFeature<Rooms> {
    private static final int DUE_MAX = 1_000;
    private static final String ROOM = "/v1/hotels/{hotel_id}/rooms/{room_type}";
    private static final String RESERVATIONS = "/v1/hotels/{hotel_id}/reservations";
    private static final String RESERVATION = RESERVATIONS + "/{reservation_id}";

    private static final Endpoint<Rooms> RESERVE = post(9_004, RESERVATIONS, WRITE, "Reserves a room")
            .submits(RoomsCommand.Reserve.class, Reservation.class, Answer.Success.CREATED);

    private static final List<Endpoint<Rooms>> ENDPOINTS = List.of(
            put(9_001, ROOM, OPERATE, "Sets a type of room").submits(RoomsCommand.PutRoom.class, Room.class),
            get(9_002, ROOM, READ, "Shows a type of room").asks(RoomsQuestion.ShowRoom.class, Room.class),
            RESERVE,
            post(9_007, RESERVATIONS + "/batch", WRITE, "Reserves many rooms").batches("reservations", RESERVE),
            get(9_005, RESERVATION, READ, "Shows a reservation")
                    .asks(RoomsQuestion.ShowReservation.class, Reservation.class),
            delete(9_006, RESERVATION, WRITE, "Cancels a reservation")
                    .submits(RoomsCommand.Cancel.class, Reservation.class));

    @Override
    public String name() {
        return "rooms";
    }

    @Override
    public String group() {
        return "live";
    }

    @Override
    public List<RowType<?>> tables() {
        return List.of(Room.ROWS, Room.Night.ROWS, Reservation.ROWS, Rooms.IDS);
    }

    @Override
    public Rooms state(TableSource source) {
        return new Rooms(source);
    }

    @Override
    public List<MessageType<Command<Rooms>>> commands() {
        return MessageTypes.of(RoomsCommand.class);
    }

    @Override
    public List<MessageType<Event<Rooms>>> events() {
        return MessageTypes.of(RoomsEvent.class);
    }

    @Override
    public List<Endpoint<Rooms>> endpoints() {
        return ENDPOINTS;
    }

    @Override
    public List<? extends Rejection> rejections() {
        return List.of(RoomsRejection.values());
    }

    @Override
    public List<Command<Rooms>> due(Rooms committed, Deadlines deadlines) {
        return committed.byExpiry.due(deadlines, DUE_MAX).stream()
                .<Command<Rooms>>map(one -> new RoomsCommand.Expire(one.id()))
                .toList();
    }
}
