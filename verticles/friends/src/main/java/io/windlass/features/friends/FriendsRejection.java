package io.windlass.features.friends;

import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.effect.Retry;

/** Why a request about users and friends is refused, in order of precedence. None is logged. */
enum FriendsRejection implements Rejection {
    /** The user has no profile. */
    USER_NOT_FOUND(1216, 404, "The user does not exist: PUT it first"),
    /** There is no friendship to end. */
    NOT_FRIENDS(1217, 404, "The two users are not friends"),
    /** The user has no recent location. */
    LOCATION_UNKNOWN(1218, 404, "The user has not sent a location recently"),
    /** One of the two has {@link FriendCount#MAX} friends. */
    TOO_MANY_FRIENDS(1219, 422, "One of the two users has 5,000 friends or invitations: end one first"),
    BLOCKED(1221, 409, "One of the two users has blocked the other"),
    NOT_INVITED(1225, 404, "The other user has sent no invitation");

    private final Terms terms;

    FriendsRejection(int number, int status, String title) {
        this.terms = new Terms(number, status, Retry.LATER, title);
    }

    @Override
    public Terms terms() {
        return terms;
    }
}
