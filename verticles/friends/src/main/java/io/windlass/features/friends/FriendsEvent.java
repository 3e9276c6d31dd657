package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.RecordEvent;

/** The events of users and friendships. Numbers 0x0481 to 0x04FF, never reused. */
sealed interface FriendsEvent extends RecordEvent<Friends>
        permits UserPut,
                PutUser.OwnProfilePut,
                Befriended,
                Invited,
                Relate.LinkSet,
                Relate.LinkCopied,
                Unfriended,
                FriendshipCopied,
                FriendshipConfirmed,
                FriendshipForgotten,
                LocationsErased,
                ForgetErasure.ErasureForgotten,
                Expiry.ExpirySet,
                Expiry.OwnExpirySet,
                Expiry.PostponementSet,
                Expiry.ExpiriesCopied,
                Expiry.ExpiryAuthorsSet,
                Expiry.SharingExpired,
                UserDeletion.UserDeleted,
                UserDeletion.DeletionForgotten {
    /** The log format that introduced these events. */
    int FORMAT = 2;

    /** The empty answer to internal commands. */
    Answer NOTHING = Answer.done();
}
